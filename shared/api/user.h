// Users, service accounts and their API tokens.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

enum class UserKind { Person, Service };

constexpr EnumNames<UserKind, 2> enumNames(UserKind)
{
    return {{{UserKind::Person, u"person"}, {UserKind::Service, u"service"}}};
}

struct User
{
    QUuid id = {};
    /// In lower case, without white space around it.
    QString email = {};
    QString displayName = {};
    OpenEnum<UserKind> kind = UserKind::Person;
    bool mustChangePassword = false;
    bool enabled = true;
    /// True if a password login also requires a second factor.
    bool hasSecondFactor = false;
    /// Set while the email address is locked out after too many wrong passwords.
    std::optional<core::Timestamp> lockedUntil = {};
    std::optional<core::Timestamp> lastLoginAt = {};
    core::Timestamp createdAt = {};
    /// The raw response, which clients keep for display.
    QJsonObject source = {};

    bool operator==(const User &) const = default;

    [[nodiscard]] bool isService() const { return kind == UserKind::Service; }

    [[nodiscard]] QString name() const { return displayName.isEmpty() ? email : displayName; }

    /// The generated password, which appears only in the response to creating the user.
    static constexpr QLatin1StringView secretMember{"password"};

    static constexpr auto fields()
    {
        return FieldList{field("id", &User::id).readable(),
                         field("email", &User::email)
                             .readable()
                             .requiredToCreate()
                             .ofLength(3, 254)
                             .titled("e-mail"),
                         field("display_name", &User::displayName)
                             .readableIfSet()
                             .creatable()
                             .ofLength(0, 200)
                             .titled("name"),
                         field("kind", &User::kind).readable().creatable(),
                         field("must_change_password", &User::mustChangePassword),
                         field("enabled", &User::enabled).readable().refusedToCreate().changeable(),
                         field("has_second_factor", &User::hasSecondFactor).readable(),
                         field("locked_until", &User::lockedUntil)
                             .readableIfSet()
                             .writtenAs(codec::TimeFormat::Ts)
                             .computed(),
                         field("last_login_at", &User::lastLoginAt).readableIfSet(),
                         field("created_at", &User::createdAt).readable()};
    }
};

/// The request body for changing a user's email address or name. An omitted member is left
/// unchanged.
struct UserEdit
{
    std::optional<QString> email = {};
    /// If the name is empty, the email address is shown instead.
    std::optional<QString> displayName = {};

    static constexpr auto fields()
    {
        return FieldList{
            field("email", &UserEdit::email).optionalToChange().ofLength(3, 254),
            field("display_name", &UserEdit::displayName).optionalToChange().ofLength(0, 200)};
    }
};

/// The credential of a program.
struct ApiToken
{
    QUuid id = {};
    QUuid userId = {};
    QString name = {};
    /// Upper limit of what the token may do.
    QStringList permissions = {};
    /// The token has whatever permissions its owner has at the time of each call. Only servers up
    /// to version 0.2.0 created such tokens.
    bool hasAllPermissions = false;
    core::Timestamp createdAt = {};
    core::Timestamp expiresAt = {};
    std::optional<core::Timestamp> lastUsedAt = {};
    QJsonObject source = {};

    bool operator==(const ApiToken &) const = default;

    /// The token itself, which appears only in the response to creating it.
    static constexpr QLatin1StringView secretMember{"token"};

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &ApiToken::id).readable(),
            field("user_id", &ApiToken::userId),
            field("name", &ApiToken::name).readable(),
            field("permissions", &ApiToken::permissions).readable(),
            field("all_permissions", &ApiToken::hasAllPermissions).readable().titled("all"),
            field("created_at", &ApiToken::createdAt).readable(),
            field("expires_at", &ApiToken::expiresAt).readable().writtenAs(codec::TimeFormat::Ts),
            field("last_used_at", &ApiToken::lastUsedAt).readableIfSet()};
    }
};

/// The body that creates an API token.
struct NewApiToken
{
    QString name = {};
    /// 1 to 31,536,000 s, which is one year.
    std::int64_t lifetimeSeconds = 0;
    /// If unset, the token gets the permissions that its owner has at the time the token is
    /// created.
    std::optional<QStringList> permissions = {};

    static constexpr auto fields()
    {
        return FieldList{field("name", &NewApiToken::name).requiredToCreate().ofLength(1, 200),
                         field("expires_in_seconds", &NewApiToken::lifetimeSeconds)
                             .requiredToCreate()
                             .between(1, 31'536'000),
                         field("permissions", &NewApiToken::permissions).creatable()};
    }
};

/// The response to revoking all of a user's API tokens.
struct RevokedTokens
{
    int count = 0;

    static constexpr auto fields()
    {
        return FieldList{field("revoked", &RevokedTokens::count).readable()};
    }
};

} // namespace sb::api
