// Why a workflow applies to a request, and who can approve and execute it.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/location.h"
#include "shared/api/quorum.h"

namespace sb::api {

enum class PolicyOutcome {
    /// The policy that decides.
    Matched,
    Mismatch,
    Disabled,
    /// The policy matches, but its workflow is disabled.
    WorkflowDisabled,
    /// The policy matches, but a higher-ranked policy matched first.
    Lower,
};

constexpr EnumNames<PolicyOutcome, 5> enumNames(PolicyOutcome)
{
    return {{{PolicyOutcome::Matched, u"matched"},
             {PolicyOutcome::Mismatch, u"mismatch"},
             {PolicyOutcome::Disabled, u"disabled"},
             {PolicyOutcome::WorkflowDisabled, u"workflow_disabled"},
             {PolicyOutcome::Lower, u"lower"}}};
}

struct SelectorMismatch
{
    QString key = {};
    QString rule = {};
    /// The request's value for this key, or std::nullopt if it has none.
    std::optional<QString> request = {};

    bool operator==(const SelectorMismatch &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("key", &SelectorMismatch::key).readable(),
                         field("rule", &SelectorMismatch::rule).readable(),
                         field("request", &SelectorMismatch::request).readableIfSet()};
    }
};

struct ConsideredPolicy
{
    QUuid policyId = {};
    QString name = {};
    int priority = 0;
    OpenEnum<PolicyOutcome> outcome = PolicyOutcome::Mismatch;
    /// The selector conditions that don't match, sorted by key. Also filled in for disabled
    /// policies.
    std::vector<SelectorMismatch> mismatches = {};

    bool operator==(const ConsideredPolicy &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("policy_id", &ConsideredPolicy::policyId).readable(),
                         field("name", &ConsideredPolicy::name).readable(),
                         field("priority", &ConsideredPolicy::priority).readable(),
                         field("outcome", &ConsideredPolicy::outcome).readable(),
                         field("mismatches", &ConsideredPolicy::mismatches).readable()};
    }
};

struct AppliedPolicy
{
    QUuid id = {};
    QString name = {};

    bool operator==(const AppliedPolicy &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("id", &AppliedPolicy::id).readable(),
                         field("name", &AppliedPolicy::name).readable()};
    }
};

struct AppliedWorkflow
{
    QUuid id = {};
    QString name = {};
    int minApprovers = 0;
    std::optional<QUuid> approverRoleId = {};
    QString approverRoleName = {};
    ApproverGroups furtherGroups = {};
    std::int64_t remindAfterSeconds = 0;
    QString emergencyRoleName = {};
    bool allowSelfApproval = false;
    bool requireJustification = false;
    QString justificationPattern = {};
    QString justificationHint = {};
    /// How long the requester has to reveal the values of a read.
    std::int64_t revealTtlSeconds = 0;
    std::int64_t maxAccessSeconds = 0;

    bool operator==(const AppliedWorkflow &) const = default;

    static constexpr auto fields()
    {
        using W = AppliedWorkflow;
        return FieldList{field("id", &W::id).readable(),
                         field("name", &W::name).readable(),
                         field("min_approvers", &W::minApprovers).readable(),
                         field("approver_role_id", &W::approverRoleId).readableIfSet(),
                         field("approver_role_name", &W::approverRoleName).readableIfSet(),
                         field("further_groups", &W::furtherGroups).readableIfSet(),
                         field("remind_after_seconds", &W::remindAfterSeconds).readableIfSet(),
                         field("emergency_role_name", &W::emergencyRoleName).readableIfSet(),
                         field("allow_self_approval", &W::allowSelfApproval).readable(),
                         field("require_justification", &W::requireJustification).readable(),
                         field("justification_pattern", &W::justificationPattern).readableIfSet(),
                         field("justification_hint", &W::justificationHint).readableIfSet(),
                         field("max_access_seconds", &W::maxAccessSeconds).readable(),
                         field("reveal_ttl_seconds", &W::revealTtlSeconds).readable()};
    }
};

struct VoteCount
{
    int required = 0;
    /// Votes that currently count.
    int approve = 0;
    int reject = 0;

    bool operator==(const VoteCount &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("required", &VoteCount::required).readable(),
                         field("approve", &VoteCount::approve).readable(),
                         field("reject", &VoteCount::reject).readable()};
    }
};

/// Number of agents that could run the job.
struct AgentCount
{
    int matching = 0;
    /// Matching agents with a heartbeat in the last five minutes.
    int live = 0;

    bool operator==(const AgentCount &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("matching", &AgentCount::matching).readable(),
                         field("live", &AgentCount::live).readable()};
    }
};

struct Explanation
{
    Location location = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    ProjectEnvironment targetScope = {};
    /// Unset if the default workflow applies.
    std::optional<AppliedPolicy> policy = {};
    /// Unset if no workflow applies, in which case the server would reject the request.
    std::optional<AppliedWorkflow> workflow = {};
    /// All current policies, in the order of their evaluation.
    std::vector<ConsideredPolicy> considered = {};
    VoteCount votes = {};
    /// Set only if the workflow has several approver groups.
    std::optional<Quorum> quorum = {};
    /// Excludes users who have already voted.
    std::vector<EligibleApprover> eligibleApprovers = {};
    /// The names of some people who can approve the request in an emergency.
    QStringList emergencyApprovers = {};
    AgentCount agents = {};
    /// Warning codes. Their texts are in shared/model/request_warning.h.
    QStringList warnings = {};
    QJsonObject source = {};

    bool operator==(const Explanation &) const = default;

    static constexpr auto fields()
    {
        using E = Explanation;
        return FieldList{field("location", &E::location).readable(),
                         field("secret_name", &E::secretName).readableIfSet(),
                         field("target_scope", &E::targetScope).readable(),
                         field("policy", &E::policy).readableIfSet(),
                         field("workflow", &E::workflow).readableIfSet(),
                         field("considered", &E::considered).readable(),
                         field("votes", &E::votes).readable(),
                         field("quorum", &E::quorum).readableIfSet(),
                         field("eligible_approvers", &E::eligibleApprovers).readable(),
                         field("emergency_approvers", &E::emergencyApprovers).readableIfSet(),
                         field("agents", &E::agents).readable(),
                         field("warnings", &E::warnings).readable()};
    }
};

} // namespace sb::api
