// Decides which stores an agent serves. Nothing else ties an agent to a store.
//
// An agent keeps the stores that it has served. It gets an additional store only under a name that
// its scope allows, and only while it still reports every store of that type that it has ever
// served. Otherwise, the agent's machine might be connected to a different store than the one whose
// rules are applied. For the same reason, an agent whose scope has no names must report every store
// of the type that exists.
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
    /// Empty if the agent has no name for the store.
    QString name = {};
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
    /// A request has added the store, and no agent has served it yet.
    bool awaitsAgent = false;
    /// An agent serves the store now, and reports a name for the store.
    bool isReportedByName = false;
    /// For the store `default`, all of its current and former agents. For any other store, at most
    /// the agent whose report is being processed.
    std::vector<StoreServer> servers = {};

    [[nodiscard]] bool isInUse() const { return !isForgotten && !awaitsAgent; }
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
    /// The store will be renamed to `effectiveName`. It was only called `default` because the
    /// server had to guess the stores of its only agent.
    bool namesStore = false;

    /// The name that the link asks for, which is `default` if the agent has none.
    [[nodiscard]] QString storeName() const;
    /// The agent reports no name, and only its scope makes the store something other than
    /// `default`.
    [[nodiscard]] bool isNamedByScope() const;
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
/// listed, or the store `default`. `listed` is the store of a listing that has just arrived.
[[nodiscard]] std::vector<ReportedStore> impliedStores(const QUuid &agentId,
                                                       const AgentScope &scope,
                                                       const std::vector<KnownStore> &known,
                                                       const std::optional<ReportedStore> &listed);

[[nodiscard]] StoreLinks linkStores(ReportingAgent agent,
                                    const std::vector<ReportedStore> &reported,
                                    const std::vector<KnownStore> &known);

} // namespace sb::domain
