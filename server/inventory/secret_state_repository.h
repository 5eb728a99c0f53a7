// What agents tell about secrets: the columns of their state in the table secrets, and the tables
// discoveries and outside_changes. domain::afterReport decides what a report changes.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_state.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <map>
#include <vector>

namespace sb::storage {

/// A discovery that has ended well.
struct FinishedDiscovery
{
    api::Store store = {};
    std::optional<QString> kvMount = {};
    domain::DiscoveredPlace place = {};
    QStringList notListed = {};
    /// Unset: now.
    std::optional<core::Timestamp> startedAt = {};
};

struct TakenListing
{
    /// By reference.
    std::map<QString, QUuid> ids = {};
    std::vector<domain::SecretDifference> differences = {};
};

/// Number of secrets that became missing, by store.
struct GoneMissing
{
    QString clusterName = {};
    QString providerType = {};
    int count = 0;
};

struct TakenWrite
{
    std::vector<domain::SecretDifference> differences = {};
    /// For the column replaced_dates of the request. The caller stores it with the request's end,
    /// because a second update of that row would check all its foreign keys again.
    QString replacedDates = {};
};

namespace secret_states {

/// Adds or updates the listed secrets. `sightings` must contain each reference once. `startedAt` is
/// when the agent began to look. Unset: now.
[[nodiscard]] TakenListing takeListing(Transaction &tx, const QUuid &storeId,
                                       const domain::DiscoveryReport &report,
                                       const std::vector<domain::SecretSighting> &sightings,
                                       const std::optional<core::Timestamp> &startedAt);
/// Records that an agent has no access to the secrets and folders in `notListed`. Known secrets
/// there do not become missing.
void excuse(Transaction &tx, const QUuid &storeId, const domain::DiscoveryReport &report);
/// Takes what a job has seen of one secret without changing it.
[[nodiscard]] std::vector<domain::SecretDifference>
takeReport(Transaction &tx, const QUuid &secretId, const domain::SecretReport &report);
/// Takes the state that an executed patch has left. Fills in what the request tells of `patch`.
[[nodiscard]] TakenWrite takeWrite(Transaction &tx, const QUuid &requestId,
                                   const domain::SecretState &after, domain::DonePatch patch);

/// Marks the secrets of the place as missing that the discovery has neither listed nor excused.
[[nodiscard]] std::vector<domain::SecretDifference> markUnlisted(Transaction &tx,
                                                                 const FinishedDiscovery &finished);
void recordDiscovery(Transaction &tx, const FinishedDiscovery &finished);
/// Marks at most `limit` secrets as missing that nobody has seen or excused for `seconds`, although
/// a later discovery could have listed them.
[[nodiscard]] std::vector<GoneMissing> markStale(Transaction &tx, std::int64_t seconds, int limit);

/// Records those differences as changes outside that are watched, and that no request but
/// `ownRequestId` can explain. Returns their secrets and kinds.
[[nodiscard]] std::vector<domain::SecretDifference>
recordOutsideChanges(Transaction &tx, const std::vector<domain::SecretDifference> &differences,
                     const QUuid &jobId, const std::optional<QUuid> &ownRequestId);

/// Drops all that agents have told about the secrets of the store.
void forget(Transaction &tx, const api::Store &store);

} // namespace secret_states

} // namespace sb::storage
