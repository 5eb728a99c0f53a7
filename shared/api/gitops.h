// Applications that use a secret, and their rollout after the secret changes.
#pragma once

#include "shared/api/policy.h"

namespace sb::api {

/// Maps secrets to the ArgoCD application that uses them.
struct GitopsAppMapping
{
    QUuid id = {};
    QUuid endpointId = {};
    QString applicationName = {};
    /// If empty, ArgoCD's own namespace is used.
    QString applicationNamespace = {};
    /// The ArgoCD project that the application must belong to. If empty, any project is accepted.
    QString projectName = {};
    // The conditions that a request must match. An unset condition matches everything.
    std::optional<QString> providerType = {};
    std::optional<QString> secretRefPrefix = {};
    std::optional<QString> clusterName = {};
    std::optional<QUuid> projectId = {};
    std::optional<QString> environment = {};
    // Ids of other systems. They are stored and returned, but never matched.
    std::optional<QUuid> secretMappingId = {};
    std::optional<QUuid> providerConnectionId = {};
    bool enabled = true;
    core::Timestamp createdAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const GitopsAppMapping &) const = default;

    static constexpr auto fields()
    {
        using Self = GitopsAppMapping;
        return FieldList{
            field("id", &Self::id).readable(),
            field("argocd_endpoint_id", &Self::endpointId)
                .readable()
                .requiredToCreate()
                .titled("endpoint"),
            field("application_name", &Self::applicationName)
                .readable()
                .requiredToCreate()
                .titled("application"),
            field("application_namespace", &Self::applicationNamespace)
                .readableIfSet()
                .creatable()
                .titled("namespace"),
            field("project_name", &Self::projectName).readableIfSet().creatable(),
            field("provider_type", &Self::providerType)
                .readableIfSet()
                .creatable()
                .titled("provider"),
            field("secret_ref_prefix", &Self::secretRefPrefix)
                .readableIfSet()
                .creatable()
                .titled("prefix"),
            field("cluster_name", &Self::clusterName).readableIfSet().creatable().titled("cluster"),
            field("project_id", &Self::projectId).readableIfSet().creatable(),
            field("environment", &Self::environment).readableIfSet().creatable(),
            field("secret_mapping_id", &Self::secretMappingId).readableIfSet().creatable(),
            field("provider_connection_id", &Self::providerConnectionId)
                .readableIfSet()
                .creatable(),
            field("enabled", &Self::enabled).readable().refusedToCreate(),
            field("created_at", &Self::createdAt)};
    }
};

/// The response to creating a mapping.
struct WrittenGitopsAppMapping : GitopsAppMapping
{
    /// Lint findings about the mapping's conditions.
    std::vector<LintFinding> warnings = {};

    static constexpr auto fields()
    {
        return GitopsAppMapping::fields().with(
            field("warnings", &WrittenGitopsAppMapping::warnings).readable());
    }
};

/// Returns the conditions that are present.
[[nodiscard]] Scope rulesOf(const GitopsAppMapping &mapping);

enum class PollingState { Queued, Active, Applied, Failed, AppliedUnverified };

constexpr EnumNames<PollingState, 5> enumNames(PollingState)
{
    return {{{PollingState::Queued, u"queued"},
             {PollingState::Active, u"active"},
             {PollingState::Applied, u"applied"},
             {PollingState::Failed, u"failed"},
             {PollingState::AppliedUnverified, u"applied_unverified"}}};
}

/// The reason why a change counts as applied.
enum class RolloutEvidence { OperationFinished, NewRevision, WorkloadCreated, StablePolls };

constexpr EnumNames<RolloutEvidence, 4> enumNames(RolloutEvidence)
{
    return {{{RolloutEvidence::OperationFinished, u"operation_finished"},
             {RolloutEvidence::NewRevision, u"new_revision"},
             {RolloutEvidence::WorkloadCreated, u"workload_created"},
             {RolloutEvidence::StablePolls, u"stable_polls"}}};
}

/// The rollout of an executed patch in one application.
struct GitopsObservation
{
    QUuid id = {};
    QUuid requestId = {};
    QUuid endpointId = {};
    QString applicationName = {};
    QString applicationNamespace = {};
    QString projectName = {};
    OpenEnum<PollingState> state = PollingState::Queued;
    /// The state in ArgoCD. Empty before the first poll and after a failed one.
    QJsonObject observedState = {};
    core::Timestamp executedAt = {};
    // What the next verdict on the rollout needs to know from earlier polls (see
    // domain::RolloutProgress).
    QString baselineRevision = {};
    bool movedOn = false;
    int stablePolls = 0;
    std::optional<OpenEnum<RolloutEvidence>> evidence = {};
    std::optional<core::Timestamp> lastPolledAt = {};
    int pollsCount = 0;
    QString lastError = {};
    core::Timestamp timeoutAt = {};
    std::optional<core::Timestamp> terminalAt = {};
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const GitopsObservation &) const = default;

    static constexpr auto fields()
    {
        using Self = GitopsObservation;
        constexpr auto seconds = codec::TimeFormat::Ts;
        return FieldList{
            field("id", &Self::id).readable(), field("request_id", &Self::requestId).readable(),
            field("argocd_endpoint_id", &Self::endpointId).readable(),
            field("application_name", &Self::applicationName).readable().titled("application"),
            field("application_namespace", &Self::applicationNamespace).readableIfSet(),
            field("project_name", &Self::projectName),
            // The state is sent under two names, because clients use both.
            field("polling_state", &Self::state).readable().titled("state"),
            field("status", &Self::state).readable().computed(),
            field("observed_state", &Self::observedState).readable(),
            field("executed_at", &Self::executedAt),
            field("baseline_revision", &Self::baselineRevision), field("moved_on", &Self::movedOn),
            field("stable_polls", &Self::stablePolls),
            field("evidence", &Self::evidence).readableIfSet(),
            field("last_polled_at", &Self::lastPolledAt)
                .readableIfSet()
                .writtenAs(seconds)
                .titled("last"),
            field("polls_count", &Self::pollsCount).readable().titled("polls"),
            field("last_error", &Self::lastError).readableIfSet().titled("trouble"),
            field("timeout_at", &Self::timeoutAt).readable().writtenAs(seconds),
            field("terminal_at", &Self::terminalAt).readableIfSet().writtenAs(seconds),
            field("created_at", &Self::createdAt).readable(),
            field("updated_at", &Self::updatedAt).readable()};
    }
};

} // namespace sb::api
