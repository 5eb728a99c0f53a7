// Tables store_agents and store_aliases, and the names in the table stores.
#pragma once

#include "server/agents/store_links.h"
#include "server/platform/database/transaction.h"
#include "shared/api/store.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// What the stores of an agent follow from.
struct LinkedAgent
{
    domain::AgentScope scope = {};
    QStringList typesNeedingName = {};
    /// Unset if it has never sent any.
    std::optional<QJsonArray> stores = {};
    /// The types of approved requests that wait for a first store, which could be this agent's.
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

struct LinkState
{
    /// A report with these stores would change nothing.
    bool isSettled = false;
    /// Any approved request waits for its store.
    bool hasRequestWithoutStore = false;
};

namespace store_links {

/// The stores must lack `trouble` and `paused`.
[[nodiscard]] LinkState check(Transaction &tx, const QUuid &agentId,
                              const std::optional<QJsonArray> &stores);
/// Locks the agent, and then the names. Returns nullopt if it is revoked.
[[nodiscard]] std::optional<LinkedAgent> lockAgent(Transaction &tx, const QUuid &agentId);
/// Whoever adds, renames or forgets a store, or ties an agent to one, calls this first.
void lockNames(Transaction &tx);
/// Waits for those who have called `lockNames`, and keeps them out until the transaction ends.
void holdNames(Transaction &tx);
[[nodiscard]] std::vector<domain::KnownStore> listKnown(Transaction &tx, const QUuid &agentId);
/// Adds a store, or brings back a forgotten one. It gets the secrets that have waited for its name.
[[nodiscard]] api::Store addStore(Transaction &tx, const QString &providerType, const QString &name,
                                  bool autoDiscover);
/// Each link must have its store. The agent's other stores become former ones.
void save(Transaction &tx, const QUuid &agentId, const std::optional<QJsonArray> &stores,
          const domain::StoreLinks &links);
[[nodiscard]] std::vector<ServedStore> listServed(Transaction &tx, const QUuid &agentId,
                                                  const QString &providerType);

/// The former name becomes an alias. Secrets and open requests get the new one.
void rename(Transaction &tx, const QUuid &storeId, const QString &name);
/// Returns the aliases among these names, in all types.
[[nodiscard]] std::vector<StoreAlias> listAliases(Transaction &tx, const QStringList &names);
void dropAlias(Transaction &tx, const QUuid &storeId, const QString &alias);
/// Returns the name of an agent that is tied to the store by this name, if there is one.
[[nodiscard]] std::optional<QString> findAgentUsing(Transaction &tx, const QUuid &storeId,
                                                    const QString &name);
/// Returns the store that a name means, or the forgotten one that has it.
[[nodiscard]] std::optional<QUuid> findHolder(Transaction &tx, const QString &providerType,
                                              const QString &name);
/// Returns e.g. `policy` and `grant` if such rules use one of the names.
[[nodiscard]] QStringList kindsOfRules(Transaction &tx, const QString &providerType,
                                       const QStringList &names);

} // namespace store_links

} // namespace sb::storage
