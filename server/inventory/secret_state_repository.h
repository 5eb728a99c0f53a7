// Stores what agents report about secrets, in the state columns of the table secrets and in the
// tables discoveries and outside_changes. domain::afterReport decides what a report changes.
#pragma once

#include "server/inventory/discovered_secret.h"
#include "server/inventory/secret_state.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <map>
#include <vector>

namespace sb::storage {

/// A discovery that finished successfully.
struct FinishedDiscovery
{
    api::Store store = {};
    std::optional<QString> kvMount = {};
    domain::DiscoveredPlace place = {};
    QStringList notListed = {};
    /// When the discovery started. Unset means now.
    std::optional<core::Timestamp> startedAt = {};
};

struct TakenListing
{
    /// The secrets' IDs, keyed by reference.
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
    /// The value for the request's replaced_dates column. The caller stores it in the update that
    /// finishes the request, because a second update of that row would check all its foreign keys
    /// again.
    QString replacedDates = {};
};

namespace secret_states {

/// Adds or updates the listed secrets. `sightings` must not repeat a reference. `startedAt` is when
/// the agent started listing, and defaults to now.
[[nodiscard]] TakenListing takeListing(Transaction &tx, const QUuid &storeId,
                                       const domain::DiscoveryReport &report,
                                       const std::vector<domain::SecretSighting> &sightings,
                                       const std::optional<core::Timestamp> &startedAt);
/// Records that an agent has no access to the secrets and folders in `notListed`. Known secrets
/// there do not become missing.
void excuse(Transaction &tx, const QUuid &storeId, const domain::DiscoveryReport &report);
/// Records what a job saw of one secret that it didn't change.
[[nodiscard]] std::vector<domain::SecretDifference>
takeReport(Transaction &tx, const QUuid &secretId, const domain::SecretReport &report);
/// Records the secret's state after an executed patch. The members of `patch` that come from the
/// request are filled in here.
[[nodiscard]] TakenWrite takeWrite(Transaction &tx, const QUuid &requestId,
                                   const domain::SecretState &after, domain::DonePatch patch);

/// Marks secrets in the discovery's place as missing if the discovery neither listed nor excused
/// them.
[[nodiscard]] std::vector<domain::SecretDifference> markUnlisted(Transaction &tx,
                                                                 const FinishedDiscovery &finished);
void recordDiscovery(Transaction &tx, const FinishedDiscovery &finished);
/// Marks up to `limit` secrets as missing if they haven't been seen or excused for `seconds`, even
/// though a later discovery could have listed them.
[[nodiscard]] std::vector<GoneMissing> markStale(Transaction &tx, std::int64_t seconds, int limit);

/// Records each difference as an outside change if its secret is monitored and no request other
/// than `ownRequestId` explains it. Returns the secret and kind of each recorded change.
[[nodiscard]] std::vector<domain::SecretDifference>
recordOutsideChanges(Transaction &tx, const std::vector<domain::SecretDifference> &differences,
                     const QUuid &jobId, const std::optional<QUuid> &ownRequestId);

/// Discards everything that agents have reported about the store's secrets.
void forget(Transaction &tx, const api::Store &store);

} // namespace secret_states

} // namespace sb::storage
