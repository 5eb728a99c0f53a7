// Policies select the workflow for a request. Lint finds those that probably do not work as
// intended.
#pragma once

#include "shared/api/effect.h"
#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// The requests that a policy is for. Besides the keys of a scope, it may name the `type`.
using Selector = Scope;

struct Policy
{
    QUuid id = {};
    QString name = {};
    Selector selector = {};
    QUuid workflowId = {};
    /// The highest that matches decides. Among equal ones, the oldest decides.
    int priority = 100;
    bool enabled = true;
    bool isSystem = false;
    /// Counts edits. Answers have it as their ETag.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// For people: `Folder crm/prod/`, `Every production environment`. Empty from servers before
    /// 0.6.0, like the next one.
    QString whereText = {};
    /// For people: `2 approvals from team-leads`.
    QString needsText = {};
    /// Protecting a folder has made it. Only the list of policies tells this.
    bool isProtection = false;
    /// The answer that a client read, for display.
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
    /// Rules of higher rank match everything that this rule matches, or a weaker one matches a part
    /// of production.
    Shadowed,
    /// The workflow needs more votes than there are eligible users, depends on one person, or has
    /// an emergency role without holders.
    QuorumTooLarge,
    /// A prefix without a trailing slash also matches other names that begin with it.
    PrefixWithoutSlash,
    /// The rule is weaker than another one and limited only by environment or project. Requesters
    /// choose those themselves.
    LaxByEnvironment,
    /// Requests that leave out the mount or the environment match a weaker rule.
    LaxWhenLeftOut,
    /// Concerns a workflow, not a policy: the server is not configured for one of its channels.
    ChannelNotServed,
    /// A rule for `shop/` misses known secrets under `/shop/`.
    MissingLeadingSlash,
};

constexpr EnumNames<LintCode, 8> enumNames(LintCode)
{
    return {{{LintCode::NeverMatches, u"never_matches"},
             {LintCode::Shadowed, u"shadowed"},
             {LintCode::QuorumTooLarge, u"quorum_too_large"},
             {LintCode::PrefixWithoutSlash, u"prefix_without_slash"},
             {LintCode::LaxByEnvironment, u"lax_by_environment"},
             {LintCode::LaxWhenLeftOut, u"lax_when_left_out"},
             {LintCode::ChannelNotServed, u"channel_not_served"},
             {LintCode::MissingLeadingSlash, u"missing_leading_slash"}}};
}

struct LintFinding
{
    static constexpr QLatin1StringView schemaName{"LintFinding"};

    OpenEnum<LintCode> code = LintCode::NeverMatches;
    /// Null if the finding concerns a workflow.
    QUuid policyId = {};
    QString policyName = {};
    /// The rule that shadows this one, is stricter, or matches the requests instead.
    std::optional<QUuid> otherPolicyId = {};
    /// Text for users.
    QString detail = {};
    /// Where `detail` names priorities or keys of selectors: the finding without them.
    QString summary = {};
    /// The other rule comes first, and is less strict.
    bool isOtherWeaker = false;
    /// Adding this to the other rule's selector marks it as an intended exception, which resolves
    /// the finding.
    Selector suggestedCondition = {};

    bool operator==(const LintFinding &) const = default;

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

/// The answer to a client that creates or replaces a policy.
struct WrittenPolicy : Policy
{
    /// The findings that concern the policy.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return Policy::fields().with(field("warnings", &WrittenPolicy::warnings).readable(),
                                     field("effect", &WrittenPolicy::effect).readableIfSet());
    }
};

} // namespace sb::api
