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
    /// Each default mount once. The empty text stands for agents that report none.
    QStringList agentMounts = {};
    /// It has a name, or an agent that can list a store without one.
    bool canBeDiscovered = true;
    /// The rows of sb_store_locks, by agent. Empty if none has a lock file.
    QJsonObject locks = {};
    /// Secrets that its last automatic discovery has found. 0 if that has failed.
    int lastFound = 0;
    domain::NamingFacts naming = {};
};

/// A store with automatic discoveries, of which none waits or runs.
struct IdleStore
{
    QUuid id = {};
    std::optional<int> ownIntervalSeconds = {};
    /// As in StoreRow.
    int lastFound = 0;
    /// Since the last one was queued. Unset if there was none for its default mount, or if no agent
    /// has taken it.
    std::optional<std::chrono::milliseconds> idleFor = {};
};

/// A store whose discovery is due.
struct DueStore
{
    api::Store store = {};
    /// An online agent that can list it.
    QUuid agentId = {};
};

namespace stores {

/// Returns the stores for which the agent reports another default mount than the one that counts.
/// Each has the agent's as `reportedMount`.
[[nodiscard]] std::vector<api::Store> listOtherMountsOf(Transaction &tx, const QUuid &agentId);
/// Gives each store without a default mount the one that all its agents report. Returns them.
[[nodiscard]] std::vector<api::Store> acceptFirstMounts(Transaction &tx);

/// Whoever changes many secrets of a store locks it first, so that two of them cannot deadlock.
[[nodiscard]] std::optional<api::Store> lock(Transaction &tx, const QUuid &id);

/// Also finds a forgotten store.
[[nodiscard]] std::optional<StoreRow> find(Transaction &tx, const QUuid &id);
/// Oldest first, keyset (created_at, id).
[[nodiscard]] domain::Page<StoreRow> list(Transaction &tx, const domain::PageRequest &page,
                                          bool withForgotten = false);
/// Oldest first, without forgotten ones.
[[nodiscard]] std::vector<StoreRow> listAll(Transaction &tx);
/// By the word of the health, without forgotten stores. Unlike `listAll`, it counts no secrets.
[[nodiscard]] QMap<QString, int> countByHealth(Transaction &tx);
[[nodiscard]] std::vector<IdleStore> listIdle(Transaction &tx);
/// Returns those of the stores `ids` that an agent can list now, at most one for each agent.
[[nodiscard]] std::vector<DueStore> listDue(Transaction &tx, const QStringList &ids);

void setDiscovery(Transaction &tx, const QUuid &id, bool isOn, std::optional<int> intervalSeconds);
/// Also removes the note of the last discovery, which was about another mount.
void setDefaultMount(Transaction &tx, const QUuid &id, const QString &mount);
/// Records the end of a discovery.
void noteDiscovery(Transaction &tx, const QUuid &id, bool hasSucceeded, const QString &note);
/// Hides the store. It keeps its names.
void forget(Transaction &tx, const QUuid &id);

} // namespace stores

} // namespace sb::storage
