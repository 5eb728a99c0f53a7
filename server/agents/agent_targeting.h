// Matches jobs to agents by comparing an agent's scope with a job's target.
#pragma once

#include "shared/core/result.h"

#include <optional>

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::domain {

/// An agent's scope, regardless of how its keys are spelled (such as `cluster` or `clusters`). A
/// member is nullopt if the scope doesn't restrict it.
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

/// Parses the scope of a new agent. The keys are `provider`, `provider_type` or `providers`, and
/// `cluster`, `cluster_name` or `clusters`. Each value is a string or a list of strings, and only
/// one spelling of each key may be present.
/// Fails with 422 invalid_value and one detail per error under `/scope`. Unknown keys are errors,
/// because ignoring a misspelled restriction would leave the agent unrestricted.
core::Result<AgentScope> normaliseAgentScope(const QJsonObject &scope);

/// Parses a stored scope. If a known key has a corrupt value, the scope matches no job.
AgentScope agentScopeFromStored(const QJsonObject &scope);

/// Parses the `agent_scope` of a new job: `provider` (or `provider_type`), `cluster_name` (or
/// `cluster`) and `agent_id`, all strings. Fails with 422 invalid_value and details under
/// `/agent_scope`.
core::Result<JobTarget> jobTargetFrom(const QJsonObject &agentScope);

bool mayServe(const AgentScope &scope, const QUuid &agentId, const JobTarget &target);

} // namespace sb::domain
