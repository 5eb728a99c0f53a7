#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// How a person has logged in.
enum class LoginMethod { Password, IdentityProvider };

constexpr EnumNames<LoginMethod, 2> enumNames(LoginMethod)
{
    return {{{LoginMethod::Password, u"password"},
             {LoginMethod::IdentityProvider, u"identity_provider"}}};
}

/// One of a user's active login sessions.
struct UserSession
{
    QUuid id = {};
    /// The program that logged in, such as `sbctl`, and its host. Both are reported by the program
    /// itself, and may be empty.
    QString program = {};
    QString host = {};
    /// The client's address at the login.
    QString address = {};
    /// Unset for sessions that were opened by an older server version.
    std::optional<OpenEnum<LoginMethod>> method = {};
    /// True if this is the session that the caller is using.
    bool isCurrent = false;
    core::Timestamp createdAt = {};
    /// Can be up to 5 minutes out of date.
    std::optional<core::Timestamp> lastUsedAt = {};
    core::Timestamp expiresAt = {};
    QJsonObject source = {};

    bool operator==(const UserSession &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &UserSession::id).readable(),
            field("program", &UserSession::program).readableIfSet(),
            field("host", &UserSession::host).readableIfSet(),
            field("address", &UserSession::address).readableIfSet(),
            field("method", &UserSession::method).readableIfSet(),
            field("is_current", &UserSession::isCurrent).readable().computed().titled("this one"),
            field("created_at", &UserSession::createdAt).readable().titled("began"),
            field("last_used_at", &UserSession::lastUsedAt).readableIfSet(),
            field("expires_at", &UserSession::expiresAt).readable()};
    }
};

/// The response to ending several sessions.
struct EndedSessions
{
    int count = 0;

    static constexpr auto fields()
    {
        return FieldList{field("ended", &EndedSessions::count).readable()};
    }
};

} // namespace sb::api
