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
    /// True for a built-in role. Its permissions can be changed, but it can't be deleted.
    bool isSystem = false;
    /// Incremented on every edit, and sent as the ETag of responses.
    std::int64_t revision = 1;
    core::Timestamp createdAt = {};
    core::Timestamp updatedAt = {};
    /// The number of enabled users who have the role in any scope. Set only for callers who may see
    /// all grants.
    std::optional<int> holderCount = {};
    /// Describes what workflows allow holders of this role to do, beyond the role's permissions.
    QString workflowText = {};
    /// True if a workflow lets holders of this role approve alone in an emergency.
    bool isEmergencyRole = false;
    /// The raw response, which clients keep for display.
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
    /// True if the role comes from a group at the identity provider (see GroupRole) instead of a
    /// direct grant. It ends when the group no longer provides it.
    bool fromGroup = false;
    /// When the user loses the role. Granting the role again without this member keeps the existing
    /// end time.
    std::optional<core::Timestamp> endsAt = {};
    /// When granting the role again, set this to true to remove the end time.
    std::optional<bool> neverEnds = {};
    /// These details of the user are set only when listing a single role's grants.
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

/// The response to granting a role.
struct WrittenUserRole : UserRole
{
    /// Lint findings about the scope.
    std::vector<LintFinding> warnings = {};
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return UserRole::fields().with(field("warnings", &WrittenUserRole::warnings).readable(),
                                       field("effect", &WrittenUserRole::effect).readableIfSet());
    }
};

} // namespace sb::api
