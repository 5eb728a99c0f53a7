// Decides which stores an agent serves. Nothing else ties an agent to a store.
//
// An agent keeps the stores that it has served. The agent gets a further store only under a name
// that its scope allows, and only while it reports all stores of that type that it has ever served.
// Under any other name, the agent's machine may reach another store than the store whose rules
// apply.
#pragma once

#include "server/agents/agent_targeting.h"

#include <optional>
#include <vector>

#include <QJsonArray>

namespace sb::domain {

/// A store as an agent describes it.
struct ReportedStore
{
    QString providerType = {};
    /// Empty for a store without a name.
    QString name = {};
    /// If the agent's scope has a name that no store has, requests for that name go to this store.
    bool takesScope = false;
    /// False if the server only guesses that the agent has a store of this type. A guess creates no
    /// store.
    bool mayBeNew = true;
};

/// An agent that serves a store, or has served it.
struct StoreServer
{
    QUuid agentId = {};
    /// The name that the agent has last reported for the store.
    QString reportedName = {};
    /// Equals `reportedName`, unless the agent reports no name and its scope has exactly one name.
    /// Then this is the name in the scope.
    QString effectiveName = {};
    /// The agent still serves the store, and is not revoked.
    bool isServing = false;
};

struct KnownStore
{
    QUuid id = {};
    QString providerType = {};
    QString name = {};
    QStringList aliases = {};
    bool isForgotten = false;
    /// An agent serves the store now, and reports a name for the store.
    bool isReportedByName = false;
    /// For a store without a name: all its present and former agents. For a named store: at most
    /// the agent whose report is being taken.
    std::vector<StoreServer> servers = {};
};

struct ReportingAgent
{
    QUuid id = {};
    AgentScope scope = {};
    /// The store types for which the agent must report a name. For these types, the only name in
    /// the agent's scope no longer replaces a missing name.
    QStringList typesNeedingName = {};
    /// The agent sends `stores`. Otherwise `impliedStores` has guessed the agent's stores.
    bool sendsStores = false;
    /// The agent has sent `stores` in an earlier call.
    bool hasSentStores = false;
};

struct StoreLink
{
    ReportedStore reported = {};
    QString effectiveName = {};
    /// Unset for a new store.
    std::optional<QUuid> storeId = {};
    /// The store has no name and gets `effectiveName`, because all its agents now agree on that
    /// name.
    bool namesStore = false;
};

struct StoreLinks
{
    std::vector<StoreLink> links = {};
    /// Why the agent gets no jobs of a store that it reports, or which name the agent should
    /// report.
    QString note = {};
    QStringList typesNeedingName = {};
    /// False if the result depends on what other agents or an administrator do next.
    bool isSettled = true;
};

/// Reads the `stores` of a heartbeat or claim. Leaves out types that the server does not know.
[[nodiscard]] std::vector<ReportedStore> reportedStoresFrom(const QJsonArray &stores);

/// Guesses the stores of an agent that sends no `stores`. For each type, these are the stores that
/// the agent's scope names, else the stores that the agent serves or has just listed, else the
/// store without a name. `listed` is the store of a listing that has just arrived. `workedTypes`
/// are the types that the agent has just listed or is about to get a job for.
[[nodiscard]] std::vector<ReportedStore>
impliedStores(const QUuid &agentId, const AgentScope &scope, const std::vector<KnownStore> &known,
              const QStringList &workedTypes, const std::optional<ReportedStore> &listed);

[[nodiscard]] StoreLinks linkStores(ReportingAgent agent,
                                    const std::vector<ReportedStore> &reported,
                                    const std::vector<KnownStore> &known);

} // namespace sb::domain
