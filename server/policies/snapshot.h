// The rules that a request keeps from the time it's submitted.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// The policy and workflow at the time of submission. Later edits don't affect it. The IDs may
/// refer to deleted rows.
struct Snapshot
{
    std::optional<QUuid> policyId = {};
    QString policyName = {};
    QUuid workflowId = {};
    QString workflowName = {};
    /// If 0, the request is approved on submission, without any votes.
    int minApprovers = 1;
    std::optional<QUuid> approverRoleId = {};
    QString approverRoleName = {};
    api::ApproverGroups furtherGroups = {};
    qint64 remindAfterSeconds = 0;
    std::optional<QUuid> emergencyRoleId = {};
    QString emergencyRoleName = {};
    bool allowSelfApproval = false;
    /// Always true if there's a pattern.
    bool requireJustification = true;
    QString justificationPattern = {};
    QString justificationHint = {};
    qint64 freshLoginSeconds = 0;
    qint64 maxAccessSeconds = 0;
    qint64 wrapTtlCreatedSeconds = 604800;
    qint64 wrapTtlApprovedSeconds = 3600;
    qint64 wrapTtlClaimedSeconds = 300;
    /// Unset if the request was stored by server version 0.2.0 or older.
    std::optional<qint64> revealTtlSeconds = {};
    qint64 requestTtlSeconds = 1209600;
    QStringList notificationChannels = {};

    bool operator==(const Snapshot &) const = default;

    static constexpr auto fields()
    {
        using api::field;
        using S = Snapshot;
        return api::FieldList{field("policy_id", &S::policyId),
                              field("policy_name", &S::policyName),
                              field("workflow_id", &S::workflowId),
                              field("workflow_name", &S::workflowName),
                              field("min_approvers", &S::minApprovers),
                              field("approver_role_id", &S::approverRoleId),
                              field("approver_role_name", &S::approverRoleName),
                              field("further_groups", &S::furtherGroups),
                              field("remind_after_seconds", &S::remindAfterSeconds),
                              field("emergency_role_id", &S::emergencyRoleId),
                              field("emergency_role_name", &S::emergencyRoleName),
                              field("allow_self_approval", &S::allowSelfApproval),
                              field("require_justification", &S::requireJustification),
                              field("justification_pattern", &S::justificationPattern),
                              field("justification_hint", &S::justificationHint),
                              field("fresh_login_seconds", &S::freshLoginSeconds),
                              field("max_access_seconds", &S::maxAccessSeconds),
                              field("wrap_ttl_created_seconds", &S::wrapTtlCreatedSeconds),
                              field("wrap_ttl_approved_seconds", &S::wrapTtlApprovedSeconds),
                              field("wrap_ttl_claimed_seconds", &S::wrapTtlClaimedSeconds),
                              field("reveal_ttl_seconds", &S::revealTtlSeconds),
                              field("request_ttl_seconds", &S::requestTtlSeconds),
                              field("notification_channels", &S::notificationChannels)};
    }
};

} // namespace sb::domain
