// Queries for the `stores` table and the `served_stores` view.
#pragma once

#include "server/agents/store_naming.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QJsonObject>
#include <QMap>

namespace sb::storage {

/// A store, combined with what its agents report.
struct StoreRow : api::Store
{
    /// The distinct default mounts that the store's agents report. An empty string stands for
    /// agents that report none.
    QStringList agentMounts = {};
    /// One of the store's agents reports a name for it, or can list a store without one.
    bool canBeDiscovered = true;
    /// A request has added the store, and no agent has served it yet.
    bool awaitsAgent = false;
    /// The rows of sb_store_locks, by agent. Empty if no agent of the store has a lock file.
    QJsonObject locks = {};
    /// The number of secrets that the store's last automatic discovery found, or 0 if it failed.
    int lastFound = 0;
    domain::NamingFacts naming = {};
    /// The errors of the last automatic discoveries of additional mounts and folders, by mount
    /// name.
    QJsonObject mountErrors = {};
};

/// An automatic discovery that is turned on and has no job queued or running. A store has one for
/// its default mount, and one for each additional mount that an environment's target names. If the
/// agent may not list a mount's root, there is also one for each folder with a target.
struct IdleDiscovery
{
    QUuid storeId = {};
    /// Unset if the store has no mounts, or its default mount is not known yet.
    std::optional<QString> mount = {};
    /// Set if only this part of the mount is discovered.
    std::optional<QString> prefix = {};
    /// The `discover_target` of its jobs: `store:ID`, `store:ID/MOUNT` for an additional mount, or
    /// `store:ID/MOUNT//HASH` for a prefix.
    QString target = {};
    std::optional<int> ownIntervalSeconds = {};
    /// See `StoreRow::lastFound`.
    int lastFound = 0;
    /// Time since the last automatic discovery was queued. Unset if there was none, if it was for a
    /// different default mount, or if it expired before any agent tried it.
    std::optional<std::chrono::milliseconds> idleFor = {};
};

/// The folders that are discovered instead of a store's default mount when the agent isn't allowed
/// to list the mount's root.
struct FolderDiscoveries
{
    std::int64_t total = 0;
    /// The number of folders whose last discovery failed.
    std::int64_t failed = 0;
    /// What the folders' last successful discoveries left out.
    QStringList notListed = {};
};

/// A store whose discovery is due.
struct DueStore
{
    api::Store store = {};
    /// An online agent that can list the store.
    QUuid agentId = {};
};

/// A store's temporary database users whose removal hasn't been confirmed.
struct UnremovedUsers
{
    QStringList names = {};
    /// When the last lease expires, including the leases of users whose removal was confirmed
    /// manually. Unset if all leases have expired.
    std::optional<core::Timestamp> lastEnd = {};
};

namespace stores {

/// Returns the stores for which the agent reports a different default mount than the server has
/// stored. Each store's `reportedMount` is set to the mount that the agent reports.
[[nodiscard]] std::vector<api::Store> listOtherMountsOf(Transaction &tx, const QUuid &agentId);
/// For each store that has no default mount, adopts the mount that all of its agents report.
/// Returns the stores that were changed.
[[nodiscard]] std::vector<api::Store> acceptFirstMounts(Transaction &tx);
/// Returns whether all of the store's agents report `mount` and nothing depends on the default
/// mount yet: the store has no secrets or requests, and no policy, target or grant refers to either
/// mount. The caller must hold store_links::lockNames, which blocks new submissions.
[[nodiscard]] bool mayCorrectMount(Transaction &tx, const QUuid &id, const QString &mount);

/// Locks the store's row. A transaction that changes many secrets of a store calls this first, so
/// that two such transactions cannot deadlock.
[[nodiscard]] std::optional<api::Store> lock(Transaction &tx, const QUuid &id);

/// Returns the store, even if it is forgotten.
[[nodiscard]] std::optional<StoreRow> find(Transaction &tx, const QUuid &id);
/// Lists stores, oldest first, with keyset pagination on (created_at, id). `withForgotten` also
/// includes the stores that await their first agent.
[[nodiscard]] domain::Page<StoreRow> list(Transaction &tx, const domain::PageRequest &page,
                                          bool withForgotten = false);
/// Lists the stores that are in use, oldest first.
[[nodiscard]] std::vector<StoreRow> listAll(Transaction &tx);
/// Counts the stores in use for each api::StoreHealth value. Unlike `listAll`,
/// this doesn't count their secrets.
[[nodiscard]] QMap<QString, int> countByHealth(Transaction &tx);
/// Lists the idle discoveries, least recently queued first.
[[nodiscard]] std::vector<IdleDiscovery> listIdle(Transaction &tx);
[[nodiscard]] FolderDiscoveries countFolderDiscoveries(Transaction &tx, const QUuid &id);
/// Returns the stores among `ids` that an agent can list right now.
[[nodiscard]] std::vector<DueStore> listDue(Transaction &tx, const QStringList &ids);

void setDiscovery(Transaction &tx, const QUuid &id, bool isOn, std::optional<int> intervalSeconds);
/// Sets the default mount and clears the last discovery's note, which referred to a different
/// mount.
void setDefaultMount(Transaction &tx, const QUuid &id, const QString &mount);
/// Records the end of a discovery.
void noteDiscovery(Transaction &tx, const QUuid &id, bool hasSucceeded, const QString &note);
/// Marks the store as forgotten, which hides the store from lists. The store keeps its name and
/// aliases.
void forget(Transaction &tx, const QUuid &id);
[[nodiscard]] UnremovedUsers unremovedUsers(Transaction &tx, const QUuid &id);

} // namespace stores

} // namespace sb::storage
