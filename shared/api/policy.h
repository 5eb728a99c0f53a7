// Policies select the workflow for a request. Lint finds those that probably do not work as
// intended.
#pragma once

#include "shared/api/effect.h"
#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// Selects the requests that a policy applies to. It has the same keys as a scope, plus `type`.
using Selector = Scope;

struct Policy
{
    QUuid id = {};
    QString name = {};
    Selector selector = {};
    QUuid workflowId = {};
    /// The matching policy with the highest priority wins. In a tie, the oldest one wins.
    int priority = 100;
    bool enabled = true;
    bool isSystem = false;
    /// Incremented on every edit, and sent as the ETag of responses.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// Where the policy applies, such as `Folder crm/prod/` or `Every production environment`.
    QString whereText = {};
    /// What the policy's workflow requires, such as `2 approvals from team-leads`.
    QString needsText = {};
    /// True if the policy was created by protecting a folder. Set only in the policy list.
    bool isProtection = false;
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Policy &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Policy::id).readable(),
            field("name", &Policy::name)
                .readable()
                .requiredToCreate()
                .changeable()
                .ofLength(1, 200),
            field("selector", &Policy::selector).readable().creatable().changeable(),
            field("workflow_id", &Policy::workflowId).readable().requiredToCreate().changeable(),
            field("priority", &Policy::priority).readable().creatable().changeable(),
            field("enabled", &Policy::enabled).readable().creatable().changeable(),
            field("is_system", &Policy::isSystem).readable(),
            field("revision", &Policy::revision),
            field("created_at", &Policy::createdAt).readable(),
            field("updated_at", &Policy::updatedAt).readable(),
            field("where_text", &Policy::whereText).readableIfSet().computed(),
            field("needs_text", &Policy::needsText).readableIfSet().computed(),
            field("is_protection", &Policy::isProtection).readableIfSet().computed()};
    }
};

enum class LintCode {
    /// No possible request matches the rule.
    NeverMatches,
    /// Higher-ranked rules match everything that this rule matches, or a higher-ranked but weaker
    /// rule takes precedence in part of production.
    Shadowed,
    /// The workflow needs more votes than there are eligible users.
    QuorumTooLarge,
    /// The prefix has no trailing slash, so it also matches other names that start with it.
    PrefixWithoutSlash,
    /// A production environment has no rule of its own, or one that lacks a requirement of the
    /// default rule. Or a protected folder lacks a setting of the rule that it overrides.
    LaxByEnvironment,
    /// A request that omits the mount would match a weaker rule.
    LaxWhenLeftOut,
    /// The server isn't configured for one of a workflow's notification channels. This finding is
    /// about a workflow, not a policy.
    ChannelNotServed,
    /// A rule for `shop/` misses known secrets under `/shop/`.
    MissingLeadingSlash,
    /// A rule, grant or GitOps mapping uses a project or environment that has no targets.
    NoTargets,
    /// An environment's monitoring doesn't cover one of its locations.
    MonitoringGap,
    /// A rule for database roles has a workflow that doesn't allow timed access.
    NoTimedAccess,
    /// A rule or path covers no known secret, although it could cover a new one.
    NoKnownSecrets,
    /// A rule loses to an overlapping rule with the same priority.
    PriorityTie,
    /// Only one person can give an approval that the rule requires.
    SingleApprover,
    /// A workflow notifies nobody about new requests.
    NoChannels,
    /// A policy, target or grant covers more requests since a store's default mount was set.
    WidenedByDefaultMount,
    /// A grant gives more or less access than it appears to.
    MisleadingGrant,
    /// Nobody holds the workflow's emergency role for the rule's requests.
    NoEmergencyApprover,
    /// Saving resumed a channel that was paused because its receiver was gone.
    ChannelResumed,
};

constexpr EnumNames<LintCode, 19> enumNames(LintCode)
{
    return {{{LintCode::NeverMatches, u"never_matches"},
             {LintCode::Shadowed, u"shadowed"},
             {LintCode::QuorumTooLarge, u"quorum_too_large"},
             {LintCode::PrefixWithoutSlash, u"prefix_without_slash"},
             {LintCode::LaxByEnvironment, u"lax_by_environment"},
             {LintCode::LaxWhenLeftOut, u"lax_when_left_out"},
             {LintCode::ChannelNotServed, u"channel_not_served"},
             {LintCode::MissingLeadingSlash, u"missing_leading_slash"},
             {LintCode::NoTargets, u"no_targets"},
             {LintCode::MonitoringGap, u"monitoring_gap"},
             {LintCode::NoTimedAccess, u"no_timed_access"},
             {LintCode::NoKnownSecrets, u"no_known_secrets"},
             {LintCode::PriorityTie, u"priority_tie"},
             {LintCode::SingleApprover, u"single_approver"},
             {LintCode::NoChannels, u"no_channels"},
             {LintCode::WidenedByDefaultMount, u"widened_by_default_mount"},
             {LintCode::MisleadingGrant, u"misleading_grant"},
             {LintCode::NoEmergencyApprover, u"no_emergency_approver"},
             {LintCode::ChannelResumed, u"channel_resumed"}}};
}

struct LintFinding
{
    static constexpr QLatin1StringView schemaName{"LintFinding"};

    OpenEnum<LintCode> code = LintCode::NeverMatches;
    /// Null if the finding concerns a workflow.
    QUuid policyId = {};
    QString policyName = {};
    /// The other rule involved: the one that shadows this rule, is stricter, or matches the
    /// requests instead.
    std::optional<QUuid> otherPolicyId = {};
    /// Text for users.
    QString detail = {};
    /// A version of the finding without priorities or selector keys. Set if `detail` mentions them.
    QString summary = {};
    /// True if the other rule takes precedence and is less strict.
    bool isOtherWeaker = false;
    /// A condition that can be added to the other rule's selector. It marks that rule as an
    /// intended exception, which resolves the finding.
    Selector suggestedCondition = {};

    bool operator==(const LintFinding &) const = default;

    /// True if too few people can approve, either by voting or in an emergency.
    [[nodiscard]] bool isShortage() const
    {
        return code == LintCode::QuorumTooLarge || code == LintCode::NoEmergencyApprover;
    }

    static constexpr auto fields()
    {
        return FieldList{
            field("code", &LintFinding::code).readable(),
            field("policy_id", &LintFinding::policyId).readableIfSet(),
            field("policy_name", &LintFinding::policyName).readableIfSet(),
            field("other_policy_id", &LintFinding::otherPolicyId).readableIfSet(),
            field("detail", &LintFinding::detail).readable(),
            field("summary", &LintFinding::summary).readableIfSet(),
            field("is_other_weaker", &LintFinding::isOtherWeaker).readableIfSet(),
            field("suggested_condition", &LintFinding::suggestedCondition).readableIfSet()};
    }
};

/// The response to creating or replacing a policy.
struct WrittenPolicy : Policy
{
    /// Lint findings about the policy.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return Policy::fields().with(field("warnings", &WrittenPolicy::warnings).readable(),
                                     field("effect", &WrittenPolicy::effect).readableIfSet());
    }
};

} // namespace sb::api
