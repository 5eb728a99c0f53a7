// The access that people have, as reported in lists and in responses to changes.
#pragma once

#include "shared/api/group_role.h"
#include "shared/api/role.h"

namespace sb::api {

/// A grant with all its sources.
struct HeldRole : UserRole
{
    /// The user's groups that give them the role in this scope. They are listed even if the role
    /// was also granted directly.
    QStringList fromGroups = {};
    /// True if no group gives the role any more, but the user keeps it because they are the last
    /// administrator. Set only in lists.
    std::optional<bool> outlastsGroup = {};
    /// These two mean the same as in Role.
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

/// Describes the access that results from a change.
struct AccessResult
{
    static constexpr QLatin1StringView schemaName{"AccessResult"};

    /// Human-readable sentences. Format them with `withGrantEnds`.
    QString text = {};
    /// For a grant to a person: a single sentence that names them and describes only this grant.
    /// Format it like `text`.
    QString summary = {};
    /// Ways in which the result may differ from what the caller intended. They contain no
    /// placeholders.
    QStringList warnings = {};
    /// Ways in which the result grants less than the caller may have intended. They can also appear
    /// in `warnings`.
    QStringList shortfalls = {};
    /// For a new grant without a scope: the scope that the caller probably intended.
    Scope probableScope = {};
    /// True if the role is intended for one folder, but the grant can cover more. `warnings` also
    /// mentions this.
    bool isBeyondFolder = false;
    /// These two mean the same as in Role, and are set only for a new grant.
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

/// Like `withLocalTimes`, but formats each time as the end of a grant.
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
    /// See HeldRole::fromGroups.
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
    /// Unset within a series of changes, because later calls could invalidate it.
    std::optional<AccessResult> access = {};

    static constexpr auto fields()
    {
        return FieldList{field("access", &AccessResponse::access).readable()};
    }
};

} // namespace sb::api
