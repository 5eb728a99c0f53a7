// Queries for the `gitops_observations` table. The database's clock determines when an observation
// is due or has timed out.
#pragma once

#include "server/gitops/rollout_verdict.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

/// Observation that one poller holds until its claim lapses.
struct ClaimedObservation
{
    api::GitopsObservation observation = {};
    /// Time of the claim.
    core::Timestamp now = {};
};

/// Size and duration of a claim. `restMillis` is the minimum time between two polls of one
/// observation.
struct PollClaim
{
    QUuid claimId = {};
    int limit = 20;
    int leaseSeconds = 120;
    qint64 restMillis = 12'000;
};

/// Result of one poll.
struct PollOutcome
{
    api::PollingState state = api::PollingState::Active;
    QJsonObject observedState = {};
    domain::RolloutProgress progress = {};
    std::optional<api::RolloutEvidence> evidence = {};
    QString error = {};
};

namespace observations {

/// Queues an observation that ends `timeoutSeconds` from now. Returns nullopt if the request
/// already has one for this application.
[[nodiscard]] std::optional<api::GitopsObservation> insert(Transaction &tx, const QUuid &requestId,
                                                           const api::GitopsAppMapping &mapping,
                                                           qint64 timeoutSeconds);
/// Lists a request's observations, sorted by application name and then newest first.
[[nodiscard]] std::vector<api::GitopsObservation> listByRequest(Transaction &tx,
                                                                const QUuid &requestId);

/// Claims due observations and marks them active. Endpoints take turns, each starting with its
/// least recently polled observation, so that an endpoint with many observations can't crowd out
/// the others. Skips observations that another poller is claiming.
[[nodiscard]] std::vector<ClaimedObservation> claim(Transaction &tx, const PollClaim &wanted);
/// Stores the result, increments the poll count and releases the claim. For a terminal state, also
/// records when it was reached. Returns false if the claim was lost or the observation has already
/// ended.
[[nodiscard]] bool store(Transaction &tx, const QUuid &id, const QUuid &claimId,
                         const PollOutcome &outcome);
/// Ends the claim without a poll.
void release(Transaction &tx, const QUuid &id, const QUuid &claimId);
/// Ends up to `limit` timed-out observations with the state `applied_unverified`, and returns them.
[[nodiscard]] std::vector<api::GitopsObservation> endOverdue(Transaction &tx, int limit);

} // namespace observations

} // namespace sb::storage
