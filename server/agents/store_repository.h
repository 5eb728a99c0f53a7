// Table stores, and the view served_stores.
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

/// A store with what all its agents report.
struct StoreRow : api::Store
{
    /// The default mounts that the store's agents report, each once. The empty text stands for
    /// agents that report none.
    QStringList agentMounts = {};
    /// The store has a name, or has an agent that can list a store without a name.
    bool canBeDiscovered = true;
    /// The rows of sb_store_locks, by agent. Empty if no agent of the store has a lock file.
    QJsonObject locks = {};
    /// How many secrets the store's last automatic discovery has found. 0 if that discovery has
    /// failed.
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
    /// As in StoreRow.
    int lastFound = 0;
    /// Time since the last automatic discovery was queued. Unset if there was none, if that
    /// discovery was for another default mount, or if it has expired before any agent tried it.
    std::optional<std::chrono::milliseconds> idleFor = {};
};

/// The folders that are discovered instead of a store's default mount, because its root is denied.
struct FolderDiscoveries
{
    std::int64_t total = 0;
    /// Those whose last discovery failed.
    std::int64_t failed = 0;
    /// What their last successful discoveries left out.
    QStringList notListed = {};
};

/// A store whose discovery is due.
struct DueStore
{
    api::Store store = {};
    /// An online agent that can list the store.
    QUuid agentId = {};
};

/// The temporary database users of a store that are not confirmed as removed.
struct UnremovedUsers
{
    QStringList names = {};
    /// When the last lease expires, including those of users confirmed by hand. Unset if all have.
    std::optional<core::Timestamp> lastEnd = {};
};

namespace stores {

/// Returns the stores for which the agent reports another default mount than the server has stored.
/// `reportedMount` of each store is the mount that the agent reports.
[[nodiscard]] std::vector<api::Store> listOtherMountsOf(Transaction &tx, const QUuid &agentId);
/// Gives each store without a default mount the mount that all its agents report. Returns the
/// stores that have got a mount.
[[nodiscard]] std::vector<api::Store> acceptFirstMounts(Transaction &tx);
/// Returns whether all agents of the store report `mount`, and nothing depends on its default yet:
/// the store has no secret or request, and no policy, target or grant names either mount. Hold
/// store_links::lockNames, for which submissions wait.
[[nodiscard]] bool mayCorrectMount(Transaction &tx, const QUuid &id, const QString &mount);

/// Locks the store's row. A transaction that changes many secrets of a store calls this first, so
/// that two such transactions cannot deadlock.
[[nodiscard]] std::optional<api::Store> lock(Transaction &tx, const QUuid &id);

/// Also finds a forgotten store.
[[nodiscard]] std::optional<StoreRow> find(Transaction &tx, const QUuid &id);
/// Oldest first, keyset (created_at, id).
[[nodiscard]] domain::Page<StoreRow> list(Transaction &tx, const domain::PageRequest &page,
                                          bool withForgotten = false);
/// Oldest first, without forgotten ones.
[[nodiscard]] std::vector<StoreRow> listAll(Transaction &tx);
/// Counts the stores for each word of api::StoreHealth, without forgotten stores. Unlike `listAll`,
/// this function counts no secrets.
[[nodiscard]] QMap<QString, int> countByHealth(Transaction &tx);
/// Least recently queued first.
[[nodiscard]] std::vector<IdleDiscovery> listIdle(Transaction &tx);
[[nodiscard]] FolderDiscoveries countFolderDiscoveries(Transaction &tx, const QUuid &id);
/// Returns those of the stores `ids` that an agent can list now.
[[nodiscard]] std::vector<DueStore> listDue(Transaction &tx, const QStringList &ids);

void setDiscovery(Transaction &tx, const QUuid &id, bool isOn, std::optional<int> intervalSeconds);
/// Also removes the note of the last discovery, which was about another mount.
void setDefaultMount(Transaction &tx, const QUuid &id, const QString &mount);
/// Records the end of a discovery.
void noteDiscovery(Transaction &tx, const QUuid &id, bool hasSucceeded, const QString &note);
/// Marks the store as forgotten, which hides the store from lists. The store keeps its name and
/// aliases.
void forget(Transaction &tx, const QUuid &id);
[[nodiscard]] UnremovedUsers unremovedUsers(Transaction &tx, const QUuid &id);

} // namespace stores

} // namespace sb::storage
