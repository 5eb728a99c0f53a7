// Table gitops_observations. The database's clock decides which observations are due or over.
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
/// Sorted by application name, newest first.
[[nodiscard]] std::vector<api::GitopsObservation> listByRequest(Transaction &tx,
                                                                const QUuid &requestId);

/// Claims due observations and makes them active. Endpoints take turns, each with its least
/// recently polled observation first. An endpoint with many observations therefore leaves room
/// for others. Skips observations that another poller is claiming.
[[nodiscard]] std::vector<ClaimedObservation> claim(Transaction &tx, const PollClaim &wanted);
/// Stores the result, counts the poll and ends the claim. Sets the time of a terminal state.
/// Returns false if the claim was lost or the observation is over.
[[nodiscard]] bool store(Transaction &tx, const QUuid &id, const QUuid &claimId,
                         const PollOutcome &outcome);
/// Ends the claim without a poll.
void release(Transaction &tx, const QUuid &id, const QUuid &claimId);
/// Ends observations past their timeout with the state `applied_unverified`. Returns them, at
/// most `limit`.
[[nodiscard]] std::vector<api::GitopsObservation> endOverdue(Transaction &tx, int limit);

} // namespace observations

} // namespace sb::storage
