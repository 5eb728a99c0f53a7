// Tables store_agents and store_aliases, and the names in the table stores.
#pragma once

#include "server/agents/store_links.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// The stored facts about an agent from which `domain::linkStores` decides the agent's stores.
struct LinkedAgent
{
    domain::AgentScope scope = {};
    QStringList typesNeedingName = {};
    /// The `stores` that the agent has last reported. Unset if the agent has never sent `stores`.
    std::optional<QJsonArray> stores = {};
    /// The store types of approved requests that have no store, and that this agent might serve.
    /// Filled only if neither the agent's scope nor a report gives the agent's types.
    QStringList waitingTypes = {};
};

/// A store that an agent serves now.
struct ServedStore
{
    QUuid storeId = {};
    QString name = {};
    QString reportedName = {};
    bool takesScope = false;
    /// As the agent reports it. May be empty.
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
    /// Its scope has the alias but not the current name, so reporting that name would not help.
    bool mustBeReplaced = false;
};

struct LinkState
{
    /// Taking the agent's report would change none of the agent's links to stores.
    bool isSettled = false;
    /// At least one approved request, for whatever agent, has no store yet.
    bool hasRequestWithoutStore = false;
};

namespace store_links {

/// Compares `stores` with the agent's last report. The entries of `stores` must lack `trouble` and
/// `paused`, as after `services::withoutHealth`.
[[nodiscard]] LinkState check(Transaction &tx, const QUuid &agentId,
                              const std::optional<QJsonArray> &stores);
/// Locks the agent's row, and then calls `lockNames`. Returns nullopt if the agent is revoked or
/// unknown.
[[nodiscard]] std::optional<LinkedAgent> lockAgent(Transaction &tx, const QUuid &agentId);
/// Locks the names of all stores. A transaction calls this first if it adds, renames or forgets a
/// store, or links an agent to a store.
void lockNames(Transaction &tx);
/// Waits for transactions that have called `lockNames`, and blocks `lockNames` until this
/// transaction ends. Calls of `holdNames` do not block each other.
void holdNames(Transaction &tx);
[[nodiscard]] std::vector<domain::KnownStore> listKnown(Transaction &tx, const QUuid &agentId);
/// Adds a store, or brings back a forgotten store. A new store gets the secrets that have its type
/// and name, but no store yet.
[[nodiscard]] api::Store addStore(Transaction &tx, const QString &providerType, const QString &name,
                                  bool autoDiscover);
/// Saves the agent's report and links. Each link must have a `storeId`. The agent's links to other
/// stores stay in the table, marked as ended.
void save(Transaction &tx, const QUuid &agentId, const std::optional<QJsonArray> &stores,
          const domain::StoreLinks &links);
[[nodiscard]] std::vector<ServedStore> listServed(Transaction &tx, const QUuid &agentId,
                                                  const QString &providerType);

/// The former name becomes an alias. The store's secrets and open requests get the new name, except
/// signed requests.
void rename(Transaction &tx, const QUuid &storeId, const QString &name);
/// Returns the aliases among these names, in all types.
[[nodiscard]] std::vector<StoreAlias> listAliases(Transaction &tx, const QStringList &names);
void dropAlias(Transaction &tx, const QUuid &storeId, const QString &alias);
/// Returns an agent that serves the store under `name`: the agent reports that name, or
/// has the store through that name in its scope.
[[nodiscard]] std::optional<AliasUser> findAgentUsing(Transaction &tx, const QUuid &storeId,
                                                      const QString &name);
/// Returns the store that has `name` as its name or alias, even a forgotten store. Otherwise
/// returns the store that the name means (sb_store_called).
[[nodiscard]] std::optional<QUuid> findHolder(Transaction &tx, const QString &providerType,
                                              const QString &name);
/// Returns e.g. `policy` and `grant` if such rules use one of the names.
[[nodiscard]] QStringList kindsOfRules(Transaction &tx, const QString &providerType,
                                       const QStringList &names);

} // namespace store_links

} // namespace sb::storage
