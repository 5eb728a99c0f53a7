// Temporary database users (docs/database-users.md).
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// An agent with this ability creates and removes temporary database users.
inline constexpr QStringView databaseUsersAbility = u"database_users";

/// Returns the keys that every read has in a store with ProviderType::createsDatabaseUsers.
[[nodiscard]] inline QStringList databaseUserKeys()
{
    return {QStringLiteral("username"), QStringLiteral("password")};
}

/// `NotRemoved`: the user should be gone, but neither Vault nor a person has confirmed that.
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
    /// A time by which the user's lease will have expired.
    core::Timestamp endsAt = {};
    /// When the user's removal starts, unless the access ends earlier.
    std::optional<core::Timestamp> worksUntil = {};
    std::optional<core::Timestamp> removedAt = {};
    /// The email address of the person who confirmed the removal. Empty if Vault did.
    QString confirmedBy = {};
    /// True if the user's lease had already expired when an agent first looked it up.
    bool isExpiredUnconfirmed = false;
    bool mayConfirmRemoval = false;
    /// True if short lists omit this user, and only count it in AccessRequest::foldedUsersText.
    bool isFolded = false;
    /// A human-readable description, including why a removal is unconfirmed. It contains times, see
    /// `withLocalTimes`.
    QString text = {};

    bool operator==(const DatabaseUser &) const = default;

    static constexpr auto fields()
    {
        using U = DatabaseUser;
        return FieldList{
            field("username", &U::username).readable(),
            field("request_id", &U::requestId).readable(),
            field("state", &U::state).readable().computed(),
            field("ends_at", &U::endsAt).readable(),
            field("works_until", &U::worksUntil).readableIfSet().computed(),
            field("removed_at", &U::removedAt).readableIfSet(),
            field("confirmed_by", &U::confirmedBy).readableIfSet().computed(),
            field("is_expired_unconfirmed", &U::isExpiredUnconfirmed).readableIfSet().computed(),
            field("may_confirm_removal", &U::mayConfirmRemoval).readableIfSet().computed(),
            field("is_folded", &U::isFolded).readableIfSet().computed(),
            field("text", &U::text).readable().computed()};
    }
};

} // namespace sb::api
