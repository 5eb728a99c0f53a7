// The columns of sync_jobs that only discoveries have.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/platform/database/transaction.h"
#include "shared/api/job.h"
#include "shared/api/job_payload.h"
#include "shared/api/store.h"

#include <chrono>
#include <optional>

namespace sb::storage {

struct RunningDiscovery
{
    QUuid id = {};
    api::JobPayload payload = {};
    core::Timestamp claimedAt = {};
    /// Its agent is new enough to send `listed_only`.
    bool reportsFolders = false;
};

/// What the reports of one claim have said together.
struct Listing
{
    QUuid storeId = {};
    std::optional<QString> kvMount = {};
    /// The number of secrets in each report, by its first one. An agent may repeat a report.
    QJsonObject counts = {};
    int added = 0;
    QStringList notListed = {};
    std::optional<QStringList> listedOnly = {};
    /// When the claim has begun. `addListing` sets it.
    core::Timestamp startedAt = {};
};

/// A secret, and an online agent that can tell its keys.
struct Inspection
{
    QUuid storeId = {};
    api::Location location = {};
    QUuid agentId = {};
    /// The version whose keys are known. Empty if there is none.
    QString knownVersion = {};
};

namespace discovery_jobs {

/// Returns the discoveries that the agent holds and that its report about the store may belong to,
/// and locks them.
/// Only without `claimId` can there be several.
[[nodiscard]] std::vector<RunningDiscovery> lockRunning(Transaction &tx, const QUuid &agentId,
                                                        const std::optional<QUuid> &claimId,
                                                        const api::Store &store);
/// Returns the store that the agent of a job was to list, if that is certain.
[[nodiscard]] std::optional<QUuid> findStore(Transaction &tx, const QUuid &jobId);
/// Adds the listing's counts to those so far, and replaces `notListed` and `listedOnly`.
void addListing(Transaction &tx, const QUuid &jobId, const Listing &listing);
/// Returns nullopt if the last claim has posted no report.
[[nodiscard]] std::optional<Listing> findListing(Transaction &tx, const QUuid &jobId);
void setResult(Transaction &tx, const QUuid &jobId, const api::DiscoveryResult &result);

/// Returns nullopt if no agent can, or if one was asked or has told the keys within `recent`.
[[nodiscard]] std::optional<Inspection> findInspection(Transaction &tx, const QUuid &secretId,
                                                       std::chrono::milliseconds recent);
/// Returns the secrets of the store's pending requests, except those of undos.
[[nodiscard]] std::vector<QUuid> listRequestedSecrets(Transaction &tx, const QUuid &storeId);
/// Ends the automatic discoveries that have waited for so long. Returns their IDs.
[[nodiscard]] std::vector<QUuid> expireAutomatic(Transaction &tx, std::chrono::seconds maxWait);

} // namespace discovery_jobs

} // namespace sb::storage
