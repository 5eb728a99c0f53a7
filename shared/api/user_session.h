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

/// A login of a user that has not ended.
struct UserSession
{
    QUuid id = {};
    /// The program that logged in, such as `sbctl`, and its machine. Both are as the program says,
    /// and may be empty.
    QString program = {};
    QString host = {};
    /// The client's address at the login.
    QString address = {};
    /// Empty for sessions that an older version of the server has opened.
    std::optional<OpenEnum<LoginMethod>> method = {};
    /// Whether the caller uses this session.
    bool isCurrent = false;
    core::Timestamp createdAt = {};
    /// Up to 5 minutes old.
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

/// The answer to a call that ends several sessions.
struct EndedSessions
{
    int count = 0;

    static constexpr auto fields()
    {
        return FieldList{field("ended", &EndedSessions::count).readable()};
    }
};

} // namespace sb::api
