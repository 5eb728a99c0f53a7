// Workflows: who must approve a request, and the time limits for each step.
#pragma once

#include "shared/api/plain_value.h"
#include "shared/api/policy.h"
#include "shared/api/quorum.h"

namespace sb::api {

/// 31 days, which is longer than any login lasts.
inline constexpr std::int64_t maxFreshLoginSeconds = 2'678'400;
/// Lifetimes are at most 100 years.
inline constexpr std::int64_t maxTtlSeconds = 3'153'600'000;
inline constexpr std::int64_t usualApprovedTtlSeconds = 3'600;
/// Timed access lasts between one minute and 7 days.
inline constexpr std::int64_t minAccessSeconds = 60;
inline constexpr std::int64_t maxAccessSecondsLimit = 604'800;

struct Workflow
{
    QUuid id = {};
    QString name = {};
    QString description = {};
    /// If 0, a request is approved as soon as it's submitted, without votes.
    int minApprovers = 1;
    /// The role that voters must hold. If unset, secret.approve is enough.
    std::optional<QUuid> approverRoleId = {};
    /// Set only by the server.
    QString approverRoleName = {};
    /// Approver groups in addition to the first one, which the members above define. Each person
    /// counts toward only one group.
    ApproverGroups furtherGroups = {};
    /// How long to wait before reminding the people who can decide a request. 0 means never.
    std::int64_t remindAfterSeconds = 0;
    /// Holders of this role can approve a request without votes. If unset, nobody can. When
    /// changing a workflow, omitting the member keeps the role, and the null UUID removes it.
    std::optional<QUuid> emergencyRoleId = {};
    /// Set only by the server.
    QString emergencyRoleName = {};
    std::int64_t wrapTtlCreatedSeconds = 604'800;
    std::int64_t wrapTtlApprovedSeconds = usualApprovedTtlSeconds;
    std::int64_t wrapTtlClaimedSeconds = 300;
    /// How long the requester has to reveal a value that an agent has read. If unset, a default
    /// applies, see revealTtlOf.
    std::optional<std::int64_t> revealTtlSeconds = {};
    std::int64_t requestTtlSeconds = 1'209'600;
    bool requireJustification = true;
    /// A regular expression that must match somewhere in each justification. If empty, any text is
    /// accepted.
    QString justificationPattern = {};
    /// Tells requesters what the pattern asks for.
    QString justificationHint = {};
    bool allowSelfApproval = false;
    /// Voters, and a requester who reveals a value, must have proven their identity this recently.
    /// If 0, any login is enough.
    std::int64_t freshLoginSeconds = 0;
    /// The longest timed access that a read may ask for. If 0, an approval allows only one reveal.
    std::int64_t maxAccessSeconds = 0;
    /// The keys whose values are shown without an approval, in every secret whose reads follow this
    /// workflow.
    QStringList plainKeys = {};
    QStringList notificationChannels = {};
    bool isDefault = false;
    bool enabled = true;
    bool isSystem = false;
    /// Incremented on every edit, and sent as the ETag of responses.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// What the workflow requires, such as `2 approvals from team-leads`.
    QString needsText = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const Workflow &) const = default;

    // NOLINTNEXTLINE(readability-function-size): a table with one line for each member
    static constexpr auto fields()
    {
        const auto ttl = [](const char *name, std::int64_t Workflow::*member) {
            return field(name, member)
                .readable()
                .creatable()
                .changeable()
                .between(1, maxTtlSeconds);
        };
        const auto text = [](const char *name, QString Workflow::*member) {
            return field(name, member)
                .readableIfSet()
                .creatable()
                .optionalToChange()
                .ofLength(0, 200);
        };
        return FieldList{
            field("id", &Workflow::id).readable(),
            field("name", &Workflow::name).readable().requiredToCreate().ofLength(1, 200),
            field("description", &Workflow::description)
                .readableIfSet()
                .creatable()
                .optionalToChange()
                .ofLength(0, 4000),
            field("min_approvers", &Workflow::minApprovers)
                .readable()
                .creatable()
                .changeable()
                .between(0, maxApprovers)
                .titled("votes"),
            field("approver_role_id", &Workflow::approverRoleId)
                .readableIfSet()
                .creatable()
                .optionalToChange(),
            field("further_groups", &Workflow::furtherGroups)
                .readable()
                .creatable()
                .optionalToChange(),
            field("remind_after_seconds", &Workflow::remindAfterSeconds)
                .readable()
                .creatable()
                .optionalToChange()
                .between(0, maxTtlSeconds),
            field("emergency_role_id", &Workflow::emergencyRoleId)
                .readableIfSet()
                .creatable()
                .optionalToChange(),
            ttl("wrap_ttl_created_seconds", &Workflow::wrapTtlCreatedSeconds),
            ttl("wrap_ttl_approved_seconds", &Workflow::wrapTtlApprovedSeconds),
            ttl("wrap_ttl_claimed_seconds", &Workflow::wrapTtlClaimedSeconds),
            field("reveal_ttl_seconds", &Workflow::revealTtlSeconds)
                .readableIfSet()
                .creatable()
                .optionalToChange()
                .between(1, maxTtlSeconds),
            ttl("request_ttl_seconds", &Workflow::requestTtlSeconds),
            field("require_justification", &Workflow::requireJustification)
                .readable()
                .creatable()
                .changeable(),
            text("justification_pattern", &Workflow::justificationPattern),
            text("justification_hint", &Workflow::justificationHint),
            field("allow_self_approval", &Workflow::allowSelfApproval)
                .readable()
                .creatable()
                .changeable(),
            field("fresh_login_seconds", &Workflow::freshLoginSeconds)
                .readable()
                .creatable()
                .optionalToChange()
                .between(0, maxFreshLoginSeconds),
            field("max_access_seconds", &Workflow::maxAccessSeconds)
                .readable()
                .creatable()
                .optionalToChange()
                .between(0, maxAccessSecondsLimit),
            field("plain_keys", &Workflow::plainKeys)
                .readable()
                .creatable()
                .optionalToChange()
                .ofLength(0, maxPlainKeys),
            field("notification_channels", &Workflow::notificationChannels)
                .readable()
                .creatable()
                .changeable()
                .ofLength(0, 20),
            field("is_default", &Workflow::isDefault).readable().creatable().optionalToChange(),
            field("enabled", &Workflow::enabled).readable().creatable().changeable(),
            field("is_system", &Workflow::isSystem).readable(),
            field("revision", &Workflow::revision),
            field("created_at", &Workflow::createdAt).readable(),
            field("updated_at", &Workflow::updatedAt).readable(),
            field("needs_text", &Workflow::needsText).readableIfSet().computed()};
    }
};

/// Returns the default time limit for revealing values, which is one day. Versions up to 0.2.0 used
/// `wrapTtlApprovedSeconds` for this, so a customized value of that setting still applies.
constexpr std::int64_t defaultRevealTtl(std::int64_t wrapTtlApprovedSeconds)
{
    constexpr std::int64_t day = 86'400;
    return wrapTtlApprovedSeconds == usualApprovedTtlSeconds ? day : wrapTtlApprovedSeconds;
}

[[nodiscard]] inline std::int64_t revealTtlOf(const Workflow &workflow)
{
    return workflow.revealTtlSeconds.value_or(defaultRevealTtl(workflow.wrapTtlApprovedSeconds));
}

/// The response to creating or replacing a workflow.
struct WrittenWorkflow : Workflow
{
    /// Lint findings about the workflow's policies, and about channels that can't be notified.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};
    /// Remarks on things that aren't necessarily mistakes, such as production lacking a requirement
    /// that the default rule has.
    QStringList notes = {};

    static constexpr auto fields()
    {
        return Workflow::fields().with(field("warnings", &WrittenWorkflow::warnings).readable(),
                                       field("effect", &WrittenWorkflow::effect).readableIfSet(),
                                       field("notes", &WrittenWorkflow::notes).readableIfSet());
    }
};

} // namespace sb::api
