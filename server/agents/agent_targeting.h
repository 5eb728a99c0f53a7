// Matches jobs to agents: the scope of an agent against the target of a job.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

/// An agent's scope, whichever spelling its keys have, such as `cluster` or `clusters`. A member is
/// nullopt if the scope does not limit that member.
struct AgentScope
{
    std::optional<QStringList> providers = {};
    std::optional<QStringList> clusters = {};

    bool operator==(const AgentScope &) const = default;
};

/// What a job requires of its agent. A member that is nullopt allows any agent.
struct JobTarget
{
    std::optional<QString> provider = {};
    std::optional<QString> cluster = {};
    std::optional<QUuid> agentId = {};

    bool operator==(const JobTarget &) const = default;
};

/// Reads the scope of a new agent. Keys are `provider`, `provider_type` or `providers`, and
/// `cluster`, `cluster_name` or `clusters`. Each holds a text or a list of texts; only one alias of
/// a key may be present.
/// Fails with 422 invalid_value and one detail per error below `/scope`. Unknown keys are errors:
/// ignoring a misspelled limit would leave the agent unlimited.
core::Result<AgentScope> normaliseAgentScope(const QJsonObject &scope);

/// Reads a stored scope. A known key with a damaged value matches no job.
AgentScope agentScopeFromStored(const QJsonObject &scope);

/// Reads the `agent_scope` of a new job: `provider` (or `provider_type`), `cluster_name` (or
/// `cluster`) and `agent_id`, each a text. Fails with 422 invalid_value below `/agent_scope`.
core::Result<JobTarget> jobTargetFrom(const QJsonObject &agentScope);

bool mayServe(const AgentScope &scope, const QUuid &agentId, const JobTarget &target);

} // namespace sb::domain
