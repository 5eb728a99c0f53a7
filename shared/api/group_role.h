#pragma once

#include "shared/api/policy.h"

namespace sb::api {

/// A role that is granted to every member of a group at the identity provider.
struct GroupRole
{
    QUuid id = {};
    /// The group's name as the identity provider spells it. Compared byte by byte.
    QString group = {};
    QUuid roleId = {};
    Scope scope = {};
    /// `user:<id>`.
    QString createdBy = {};
    core::Timestamp createdAt = {};
    /// These two mean the same as in Role, and are set only in lists.
    QString workflowText = {};
    bool isEmergencyRole = false;
    QJsonObject source = {};

    bool operator==(const GroupRole &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("id", &GroupRole::id).readable(),
                         field("group_name", &GroupRole::group)
                             .readable()
                             .requiredToCreate()
                             .ofLength(1, 500)
                             .titled("group"),
                         field("role_id", &GroupRole::roleId).readable().requiredToCreate(),
                         field("scope", &GroupRole::scope).readable().creatable(),
                         field("created_by", &GroupRole::createdBy).readableIfSet().titled("by"),
                         field("created_at", &GroupRole::createdAt).readable(),
                         field("workflow_text", &GroupRole::workflowText)
                             .readableIfSet()
                             .computed()
                             .titled("workflows"),
                         field("is_emergency_role", &GroupRole::isEmergencyRole)
                             .readableIfSet()
                             .computed()
                             .titled("emergency")};
    }
};

/// The response to granting a role to a group.
struct WrittenGroupRole : GroupRole
{
    /// Lint findings about the scope.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return GroupRole::fields().with(field("warnings", &WrittenGroupRole::warnings).readable(),
                                        field("effect", &WrittenGroupRole::effect).readableIfSet());
    }
};

} // namespace sb::api
