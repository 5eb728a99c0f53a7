// Decides which stores an agent serves. Nothing else ties an agent to a store.
//
// An agent keeps the stores that it has served. It gets an additional store only under a name that
// its scope allows, and only while it still reports every store of that type that it has ever
// served. Otherwise, the agent's machine might be connected to a different store than the one whose
// rules are applied.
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
    /// If the agent's scope contains a name that no store has, requests for that name go to this
    /// store.
    bool takesScope = false;
    /// False if the server is only guessing that the agent has a store of this type. A guess never
    /// creates a store.
    bool mayBeNew = true;
};

/// An agent that serves a store, or has served it.
struct StoreServer
{
    QUuid agentId = {};
    /// The name that the agent has last reported for the store.
    QString reportedName = {};
    /// Same as `reportedName`, unless the agent reports no name and its scope contains exactly one,
    /// in which case that name is used.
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
    /// For an unnamed store, all of its current and former agents. For a named store, at most the
    /// agent whose report is being processed.
    std::vector<StoreServer> servers = {};
};

struct ReportingAgent
{
    QUuid id = {};
    AgentScope scope = {};
    /// The store types for which the agent must report a name. For these types, a missing name no
    /// longer defaults to the only name in the agent's scope.
    QStringList typesNeedingName = {};
    /// True if the agent sends `stores`, false if `impliedStores` had to guess them.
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
    /// The store is unnamed and will be given `effectiveName`, because all of its agents now agree
    /// on that name.
    bool namesStore = false;
};

struct StoreLinks
{
    std::vector<StoreLink> links = {};
    /// Explains why the agent gets no jobs for a store that it reports, or which name it should
    /// report.
    QString note = {};
    QStringList typesNeedingName = {};
    /// False if the result depends on what other agents or an administrator do next.
    bool isSettled = true;
};

/// Reads the `stores` of a heartbeat or claim. Leaves out types that the server does not know.
[[nodiscard]] std::vector<ReportedStore> reportedStoresFrom(const QJsonArray &stores);

/// Guesses the stores of an agent that doesn't send `stores`. For each type, uses the first of
/// these that exists: the stores named in the agent's scope, the stores that it serves or has just
/// listed, or the unnamed store. `listed` is the store of a listing that has just arrived.
/// `workedTypes` are the types that the agent has just listed or is about to get a job for.
[[nodiscard]] std::vector<ReportedStore>
impliedStores(const QUuid &agentId, const AgentScope &scope, const std::vector<KnownStore> &known,
              const QStringList &workedTypes, const std::optional<ReportedStore> &listed);

[[nodiscard]] StoreLinks linkStores(ReportingAgent agent,
                                    const std::vector<ReportedStore> &reported,
                                    const std::vector<KnownStore> &known);

} // namespace sb::domain
