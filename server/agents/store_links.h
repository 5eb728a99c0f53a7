// Decides which stores an agent serves. Nothing else ties an agent to a store.
//
// An agent keeps its stores. It gets a further store only by a name in its scope, and only while it
// reports all stores of that type that it has ever had. Under any other name, the machine may reach
// another store than the one whose rules apply.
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
    /// A name in the agent's scope that no store has means this store.
    bool takesScope = false;
    /// False if it is only a guess that the agent has a store of this type.
    bool mayBeNew = true;
};

/// An agent that serves a store, or has served it.
struct StoreServer
{
    QUuid agentId = {};
    /// The name under which it has last served the store.
    QString reportedName = {};
    /// The same, unless the store has got its name from the agent's scope.
    QString meantName = {};
    /// It reports the store, and is not revoked.
    bool isServing = false;
};

struct KnownStore
{
    QUuid id = {};
    QString providerType = {};
    QString name = {};
    QStringList aliases = {};
    bool isForgotten = false;
    /// An agent serves it now, and reports a name for it.
    bool isReportedByName = false;
    /// For a store with a name, only the agent in question.
    std::vector<StoreServer> servers = {};
};

struct ReportingAgent
{
    QUuid id = {};
    AgentScope scope = {};
    /// The types for which its scope no longer stands in for a missing name.
    QStringList typesNeedingName = {};
    /// Otherwise its stores are only implied.
    bool sendsStores = false;
    /// It has sent `stores` in an earlier call.
    bool hasSentStores = false;
};

struct StoreLink
{
    ReportedStore reported = {};
    QString meantName = {};
    /// Unset for a new store.
    std::optional<QUuid> storeId = {};
    /// The store has had no name, and all its agents now agree on `meantName`.
    bool namesStore = false;
};

struct StoreLinks
{
    std::vector<StoreLink> links = {};
    /// Why the agent gets no jobs of a store that it reports, or which name it should report.
    QString note = {};
    QStringList typesNeedingName = {};
    /// False if the result depends on what other agents or an administrator do next.
    bool isSettled = true;
};

/// Reads the `stores` of a heartbeat or claim. Leaves out types that the server does not know.
[[nodiscard]] std::vector<ReportedStore> reportedStoresFrom(const QJsonArray &stores);

/// Returns what an agent that sends no `stores` counts as reporting: the stores that its scope
/// names, else those that it has listed, else the one without a name. `listed` may have the store
/// of a new listing. `workedTypes` are the types that it has listed or is about to get a job for.
[[nodiscard]] std::vector<ReportedStore>
impliedStores(const QUuid &agentId, const AgentScope &scope, const std::vector<KnownStore> &known,
              const QStringList &workedTypes, const std::optional<ReportedStore> &listed);

[[nodiscard]] StoreLinks linkStores(ReportingAgent agent,
                                    const std::vector<ReportedStore> &reported,
                                    const std::vector<KnownStore> &known);

} // namespace sb::domain
