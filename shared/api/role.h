// Roles, and their assignment to users.
#pragma once

#include "shared/api/policy.h"
#include "shared/api/user.h"

namespace sb::api {

struct Role
{
    QUuid id = {};
    QString name = {};
    QString description = {};
    QStringList permissions = {};
    /// Came with the product: its permissions may change, but it cannot be deleted.
    bool isSystem = false;
    /// Counts edits. Answers have it as their ETag.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// Enabled users who have the role in any scope. Only for callers who may see all grants.
    std::optional<int> holderCount = {};
    /// Sentences about what workflows let the role do, in addition to its permissions.
    QString workflowText = {};
    /// A workflow lets people with this role approve alone in an emergency.
    bool isEmergencyRole = false;
    /// The answer that a client read, for display.
    QJsonObject source = {};

    bool operator==(const Role &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Role::id).readable(),
            field("name", &Role::name).readable().requiredToCreate().ofLength(1, 200),
            field("description", &Role::description).readableIfSet().creatable(),
            field("permissions", &Role::permissions).readable().creatable().changeable(),
            field("is_system", &Role::isSystem).readable(),
            field("revision", &Role::revision),
            field("created_at", &Role::createdAt).readable(),
            field("updated_at", &Role::updatedAt).readable(),
            field("holder_count", &Role::holderCount).readableIfSet().computed().titled("holders"),
            field("workflow_text", &Role::workflowText)
                .readableIfSet()
                .computed()
                .titled("workflows"),
            field("is_emergency_role", &Role::isEmergencyRole)
                .readableIfSet()
                .computed()
                .titled("emergency")};
    }
};

/// A role that a user holds within a scope.
struct UserRole
{
    QUuid id = {};
    QUuid userId = {};
    QUuid roleId = {};
    Scope scope = {};
    /// `user:<id>` or `system`.
    QString grantedBy = {};
    core::Timestamp grantedAt = {};
    /// The role comes from a group of the identity provider (GroupRole) and ends with it.
    bool fromGroup = false;
    /// From this time on, the user does not have the role. Granting again without it keeps the end.
    std::optional<core::Timestamp> endsAt = {};
    /// Only for granting again: true removes the end.
    std::optional<bool> neverEnds = {};
    /// Only the list of one role has these members of the user.
    QString userEmail = {};
    QString userDisplayName = {};
    std::optional<OpenEnum<UserKind>> userKind = {};
    std::optional<bool> userEnabled = {};
    QJsonObject source = {};

    bool operator==(const UserRole &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &UserRole::id).readable(),
            field("user_id", &UserRole::userId).readable().requiredToCreate(),
            field("role_id", &UserRole::roleId).readable().requiredToCreate(),
            field("scope", &UserRole::scope).readable().creatable(),
            field("granted_by", &UserRole::grantedBy).readableIfSet().creatable().titled("by"),
            field("granted_at", &UserRole::grantedAt).readable(),
            field("from_group", &UserRole::fromGroup).readable(),
            field("ends_at", &UserRole::endsAt).readableIfSet().creatable().titled("until"),
            field("never_ends", &UserRole::neverEnds).creatable().computed(),
            field("user_email", &UserRole::userEmail).readableIfSet().computed(),
            field("user_display_name", &UserRole::userDisplayName).readableIfSet().computed(),
            field("user_kind", &UserRole::userKind).readableIfSet().computed(),
            field("user_enabled", &UserRole::userEnabled).readableIfSet().computed()};
    }
};

/// The answer to a client that grants a role.
struct WrittenUserRole : UserRole
{
    /// The findings that concern the scope.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return UserRole::fields().with(field("warnings", &WrittenUserRole::warnings).readable(),
                                       field("effect", &WrittenUserRole::effect).readableIfSet());
    }
};

} // namespace sb::api
