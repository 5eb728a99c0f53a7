// Queries for the `store_agents` and `store_aliases` tables, and for the names in `stores`.
#pragma once

#include "server/agents/store_links.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// The stored data about an agent that `domain::linkStores` uses to determine its stores.
struct LinkedAgent
{
    domain::AgentScope scope = {};
    QStringList typesNeedingName = {};
    /// The `stores` that the agent last reported. Unset if it has never sent any.
    std::optional<QJsonArray> stores = {};
};

/// A store that an agent serves now.
struct ServedStore
{
    QUuid storeId = {};
    QString name = {};
    QString reportedName = {};
    /// The default mount as reported by the agent. May be empty.
    QString defaultMount = {};
};

/// A former name of a store.
struct StoreAlias
{
    QUuid storeId = {};
    QString providerType = {};
    QString alias = {};
    QString name = {};
};

/// An agent that still depends on an alias.
struct AliasUser
{
    QString agentName = {};
    /// The agent's scope contains the alias but not the store's current name, so configuring the
    /// agent to report the current name wouldn't help.
    bool mustBeReplaced = false;
};

namespace store_links {

/// Returns true if applying the agent's report wouldn't change any of its links to stores. The
/// entries must not contain `trouble` or `paused`, so pass them through `services::withoutHealth`
/// first.
[[nodiscard]] bool isSettled(Transaction &tx, const QUuid &agentId,
                             const std::optional<QJsonArray> &stores);
/// Locks the agent's row, and then calls `lockNames`. Returns nullopt if the agent is revoked or
/// unknown.
[[nodiscard]] std::optional<LinkedAgent> lockAgent(Transaction &tx, const QUuid &agentId);
/// Locks the names of all stores. Call this first in any transaction that adds, renames or forgets
/// a store, or links an agent to one.
void lockNames(Transaction &tx);
/// Takes the `lockNames` lock in shared mode: waits for transactions that have called `lockNames`,
/// and blocks further calls to it until this transaction ends. Calls to `holdNames` don't block
/// each other.
void holdNames(Transaction &tx);
[[nodiscard]] std::vector<domain::KnownStore> listKnown(Transaction &tx, const QUuid &agentId);
/// Adds a store for its first agent, or puts one into use that was forgotten or awaited an agent. A
/// new store adopts the secrets that match its type and name but have no store yet.
[[nodiscard]] api::Store addStore(Transaction &tx, const QString &providerType, const QString &name,
                                  bool autoDiscover);
/// Adds a store for a request, before any agent serves it, and returns its ID. The caller must have
/// called `holdNames`, and found that no store has the name.
[[nodiscard]] QUuid addAwaitingStore(Transaction &tx, const QString &providerType,
                                     const QString &name);
/// Saves the agent's report and links. Each link must have a `storeId`. The agent's links to other
/// stores stay in the table, marked as ended.
void save(Transaction &tx, const QUuid &agentId, const std::optional<QJsonArray> &stores,
          const domain::StoreLinks &links);
[[nodiscard]] std::vector<ServedStore> listServed(Transaction &tx, const QUuid &agentId,
                                                  const QString &providerType);

/// Renames the store and keeps its former name as an alias. Its secrets and open requests get the
/// new name, except for signed requests.
void rename(Transaction &tx, const QUuid &storeId, const QString &name);
/// Returns those of `names` that are aliases, for any store type.
[[nodiscard]] std::vector<StoreAlias> listAliases(Transaction &tx, const QStringList &names);
void dropAlias(Transaction &tx, const QUuid &storeId, const QString &alias);
/// Returns an agent that serves the store under `name`, either because the agent reports that name
/// or because its scope refers to the store by that name.
[[nodiscard]] std::optional<AliasUser> findAgentUsing(Transaction &tx, const QUuid &storeId,
                                                      const QString &name);
/// Returns the store that has `name` as its name or alias, even if it is forgotten.
[[nodiscard]] std::optional<QUuid> findHolder(Transaction &tx, const QString &providerType,
                                              const QString &name);
/// Returns the kinds of rules, such as `policy` and `grant`, that use any of the names.
[[nodiscard]] QStringList kindsOfRules(Transaction &tx, const QString &providerType,
                                       const QStringList &names);

} // namespace store_links

} // namespace sb::storage
