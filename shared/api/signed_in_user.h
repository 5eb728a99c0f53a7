// The caller of the API and their permissions.
#pragma once

#include "shared/api/user.h"

namespace sb::api {

/// A role assignment, along with the role's current permissions.
struct Grant
{
    QUuid id = {};
    QUuid roleId = {};
    QString roleName = {};
    QStringList permissions = {};
    Scope scope = {};
    std::optional<core::Timestamp> endsAt = {};

    bool operator==(const Grant &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("role_id", &Grant::roleId).readable(),
                         field("role_name", &Grant::roleName).readable(),
                         field("permissions", &Grant::permissions).readable(),
                         field("scope", &Grant::scope).readable(),
                         field("ends_at", &Grant::endsAt).readableIfSet()};
    }
};

struct SignedInUser
{
    QUuid id = {};
    QString email = {};
    QString displayName = {};
    OpenEnum<UserKind> kind = UserKind::Person;
    bool mustChangePassword = false;
    /// The server requires a second factor, and this user has none.
    bool mustSetUpSecondFactor = false;
    /// Permissions that the user has in some scope.
    QStringList permissions = {};
    std::vector<Grant> grants = {};
    /// Absent for an API token.
    std::optional<core::Timestamp> sessionExpiresAt = {};
    /// The caller logged in with a password, and can prove their identity again with it.
    bool hasPasswordLogin = false;
    /// Sentences to show after a login, such as why roles are suspended.
    QStringList warnings = {};

    bool operator==(const SignedInUser &) const = default;

    [[nodiscard]] bool may(const QString &permission) const
    {
        return permissions.contains(permission);
    }

    [[nodiscard]] QString name() const { return displayName.isEmpty() ? email : displayName; }

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &SignedInUser::id).readable(),
            field("email", &SignedInUser::email).readable(),
            field("display_name", &SignedInUser::displayName).readable(),
            field("kind", &SignedInUser::kind).readable(),
            field("must_change_password", &SignedInUser::mustChangePassword).readable(),
            field("must_set_up_second_factor", &SignedInUser::mustSetUpSecondFactor).readable(),
            field("permissions", &SignedInUser::permissions).readable(),
            field("grants", &SignedInUser::grants).readable(),
            field("session_expires_at", &SignedInUser::sessionExpiresAt)
                .readableIfSet()
                .writtenAs(codec::TimeFormat::Ts),
            field("password_login", &SignedInUser::hasPasswordLogin).readable(),
            field("warnings", &SignedInUser::warnings).readableIfSet()};
    }
};

} // namespace sb::api
