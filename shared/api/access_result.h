// The access that people have, as reported in lists and in responses to changes.
#pragma once

#include "shared/api/group_role.h"
#include "shared/api/role.h"

namespace sb::api {

/// A grant with all its sources.
struct HeldRole : UserRole
{
    /// The user's groups that give the role in this scope, whether or not it was also granted
    /// directly.
    QStringList fromGroups = {};
    /// Only in lists: true if no group gives it any more, but the last administrator has kept it.
    std::optional<bool> outlastsGroup = {};
    /// As in Role.
    QString workflowText = {};
    bool isEmergencyRole = false;

    static constexpr auto fields()
    {
        return UserRole::fields().with(
            field("from_groups", &HeldRole::fromGroups).readableIfSet(),
            field("outlasts_group", &HeldRole::outlastsGroup).readableIfSet().computed(),
            field("workflow_text", &HeldRole::workflowText)
                .readableIfSet()
                .computed()
                .titled("workflows"),
            field("is_emergency_role", &HeldRole::isEmergencyRole)
                .readableIfSet()
                .computed()
                .titled("emergency"));
    }
};

/// What holds after a change of access.
struct AccessResult
{
    static constexpr QLatin1StringView schemaName{"AccessResult"};

    /// Sentences for people. Show them with `withGrantEnds`.
    QString text = {};
    /// For a person's grant: one sentence with the name, about this grant alone. Shown like `text`.
    QString summary = {};
    /// Where the result may differ from what the caller wanted. They have no placeholders.
    QStringList warnings = {};
    /// Where it gives less than the caller may have wanted. `warnings` can repeat them.
    QStringList shortfalls = {};
    /// For a new grant without a scope: the scope that was probably meant.
    Scope probableScope = {};
    /// The role is meant for one folder, and the grant can cover more. `warnings` say so.
    bool isBeyondFolder = false;
    /// Only for a new grant, as in Role.
    QString workflowText = {};
    std::optional<bool> isEmergencyRole = {};

    bool operator==(const AccessResult &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("text", &AccessResult::text).readable(),
            field("summary", &AccessResult::summary).readableIfSet(),
            field("warnings", &AccessResult::warnings).readable(),
            field("shortfalls", &AccessResult::shortfalls).readableIfSet(),
            field("probable_scope", &AccessResult::probableScope).readableIfSet(),
            field("is_beyond_folder", &AccessResult::isBeyondFolder).readableIfSet(),
            field("workflow_text", &AccessResult::workflowText).readableIfSet(),
            field("is_emergency_role", &AccessResult::isEmergencyRole).readableIfSet()};
    }
};

/// Like `withLocalTimes`, but writes each time as the end of a grant.
[[nodiscard]] QString withGrantEnds(const QString &text);

template <HasFields Object> struct WithAccess : Object
{
    std::optional<AccessResult> access = {};

    static constexpr auto fields()
    {
        return Object::fields().with(field("access", &WithAccess::access).readableIfSet());
    }
};

/// The response to granting a role to a user.
struct GrantResponse : WithAccess<WrittenUserRole>
{
    /// As in HeldRole.
    QStringList fromGroups = {};

    static constexpr auto fields()
    {
        return WithAccess<WrittenUserRole>::fields().with(
            field("from_groups", &GrantResponse::fromGroups).readableIfSet());
    }
};

using GroupRoleResponse = WithAccess<WrittenGroupRole>;

/// The response to a change that has no object to return.
struct AccessResponse
{
    /// Unset within a series of changes, whose later calls can make it untrue.
    std::optional<AccessResult> access = {};

    static constexpr auto fields()
    {
        return FieldList{field("access", &AccessResponse::access).readable()};
    }
};

} // namespace sb::api
