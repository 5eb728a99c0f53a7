// The columns of sync_jobs that only discoveries have.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/platform/database/transaction.h"
#include "shared/api/job.h"
#include "shared/api/job_payload.h"
#include "shared/api/store.h"

#include <chrono>
#include <optional>

#include <QSet>

namespace sb::storage {

struct RunningDiscovery
{
    QUuid id = {};
    api::JobPayload payload = {};
    core::Timestamp claimedAt = {};
    /// True if the job's agent is recent enough to send `listed_only`.
    bool reportsFolders = false;
};

/// The combined result of all reports posted under one claim.
struct Listing
{
    QUuid storeId = {};
    std::optional<QString> kvMount = {};
    /// The number of secrets in each report. The key is the report's first secret, so that a report
    /// isn't counted twice if the agent sends it again.
    QJsonObject counts = {};
    int added = 0;
    QStringList notListed = {};
    std::optional<QStringList> listedOnly = {};
    /// When the job was claimed. Set by `addListing`.
    core::Timestamp startedAt = {};
};

/// A secret, and an online agent that can report its keys.
struct Inspection
{
    QUuid secretId = {};
    QUuid storeId = {};
    api::Location location = {};
    QUuid agentId = {};
    /// The version whose keys are known. Empty if there is none.
    QString knownVersion = {};
    /// False if no agent has a lock file.
    bool mayBeLocked = true;
    /// True if an inspection of the secret is already queued or claimed.
    bool isOpen = false;
};

namespace discovery_jobs {

/// SQL condition: the job `j` is an inspection of the secret `s`. A target has only one open job at
/// a time, so a second inspection has its own.
inline constexpr QStringView inspectsSecret =
    u"j.discover_target IN ('secret:' || s.id, 'secret:' || s.id || '/again')";

/// Locks and returns the discoveries that the agent has claimed and that its report about `store`
/// may belong to. There can only be more than one if `claimId` is unset.
[[nodiscard]] std::vector<RunningDiscovery> lockRunning(Transaction &tx, const QUuid &agentId,
                                                        const std::optional<QUuid> &claimId,
                                                        const api::Store &store);
/// Returns the store that the job's agent was supposed to list, or nullopt if that isn't certain.
[[nodiscard]] std::optional<QUuid> findStore(Transaction &tx, const QUuid &jobId);
/// Adds the listing's counts to the job's running totals, and replaces `notListed` and
/// `listedOnly`.
void addListing(Transaction &tx, const QUuid &jobId, const Listing &listing);
/// Returns nullopt if no report was posted under the job's latest claim.
[[nodiscard]] std::optional<Listing> findListing(Transaction &tx, const QUuid &jobId);
void setResult(Transaction &tx, const QUuid &jobId, const api::DiscoveryResult &result);

/// Finds an agent to inspect each secret, and sorts the result by ID. Omits a secret if no agent
/// can, if it has a second inspection in the queue, or if its keys were already requested or
/// reported within `recent`. With `lacksValues`, neither a recent report counts, nor a request from
/// before a list of plain keys was changed.
[[nodiscard]] std::vector<Inspection> findInspections(Transaction &tx, const QSet<QUuid> &secretIds,
                                                      std::chrono::milliseconds recent,
                                                      bool lacksValues);

struct NewInspection
{
    api::Job job = {};
    QString target = {};
    QString requiredAbility = {};
};

/// Like jobs::insertScheduled(), in one statement. Returns the IDs of the inserted jobs.
[[nodiscard]] QSet<QUuid> insertInspections(Transaction &tx,
                                            const std::vector<NewInspection> &inspections);
/// Returns the store's secrets that have a pending request, not counting undos.
[[nodiscard]] std::vector<QUuid> listRequestedSecrets(Transaction &tx, const QUuid &storeId);
/// Expires the automatic discoveries that have been queued for longer than `maxWait`, and returns
/// their IDs.
[[nodiscard]] std::vector<QUuid> expireAutomatic(Transaction &tx, std::chrono::seconds maxWait);

} // namespace discovery_jobs

} // namespace sb::storage
