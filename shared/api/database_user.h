// Temporary database users (docs/database-users.md).
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// An agent with this ability creates and removes temporary database users.
inline constexpr QStringView databaseUsersAbility = u"database_users";

/// The keys of every read in a store with ProviderType::createsDatabaseUsers.
[[nodiscard]] inline QStringList databaseUserKeys()
{
    return {QStringLiteral("username"), QStringLiteral("password")};
}

/// `NotRemoved`: the user should be gone, but Vault hasn't confirmed that.
enum class DatabaseUserState { Active, Removed, NotRemoved };

constexpr EnumNames<DatabaseUserState, 3> enumNames(DatabaseUserState)
{
    return {{{DatabaseUserState::Active, u"active"},
             {DatabaseUserState::Removed, u"removed"},
             {DatabaseUserState::NotRemoved, u"not_removed"}}};
}

struct DatabaseUser
{
    static constexpr QLatin1StringView schemaName{"DatabaseUser"};

    QString username = {};
    /// The read that created the user: the first request of the access, or a repeat reveal.
    QUuid requestId = {};
    OpenEnum<DatabaseUserState> state = DatabaseUserState::Active;
    /// The user's lease has expired by this time.
    core::Timestamp endsAt = {};
    std::optional<core::Timestamp> removedAt = {};
    /// Says all of this, and why a removal is unconfirmed. It has times, see `withLocalTimes`.
    QString text = {};

    bool operator==(const DatabaseUser &) const = default;

    static constexpr auto fields()
    {
        using U = DatabaseUser;
        return FieldList{field("username", &U::username).readable(),
                         field("request_id", &U::requestId).readable(),
                         field("state", &U::state).readable().computed(),
                         field("ends_at", &U::endsAt).readable(),
                         field("removed_at", &U::removedAt).readableIfSet(),
                         field("text", &U::text).readable().computed()};
    }
};

} // namespace sb::api
