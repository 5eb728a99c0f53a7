// What a request does to the keys of its secret. Names only, never values.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

namespace sb::api {

/// `Present` is for reads. `Absent`: the secret lacks a key that is read or removed, or that it
/// cannot take because it is one value. `Restored`: an undo sets the key to its earlier value.
enum class KeyState { Replaced, New, Removed, Present, Absent, Restored };

constexpr EnumNames<KeyState, 6> enumNames(KeyState)
{
    return {{{KeyState::Replaced, u"replaced"},
             {KeyState::New, u"new"},
             {KeyState::Removed, u"removed"},
             {KeyState::Present, u"present"},
             {KeyState::Absent, u"absent"},
             {KeyState::Restored, u"restored"}}};
}

struct KeyChange
{
    static constexpr QLatin1StringView schemaName{"KeyChange"};

    QString keyName = {};
    OpenEnum<KeyState> state = KeyState::New;
    /// When a request has last set the key.
    std::optional<core::Timestamp> lastSetAt = {};
    /// The existing key that this one resembles. Only for callers who may list the secret.
    QString similarKey = {};
    /// The key is probably not the one that the requester means.
    bool isSuspicious = false;
    /// Plain text, such as `one letter from “DB_PASSWORD”`.
    QString note = {};

    bool operator==(const KeyChange &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("key_name", &KeyChange::keyName).readable(),
                         field("state", &KeyChange::state).readable(),
                         field("last_set_at", &KeyChange::lastSetAt).readableIfSet(),
                         field("similar_key", &KeyChange::similarKey).readableIfSet(),
                         field("is_suspicious", &KeyChange::isSuspicious).readable(),
                         field("note", &KeyChange::note).readableIfSet()};
    }
};

struct KeyChanges
{
    static constexpr QLatin1StringView schemaName{"KeyChanges"};

    /// The keys of the request, in its order. Empty if nothing is known.
    std::vector<KeyChange> keys = {};
    /// The keys that the request does not name. Only for callers who may list the secret.
    std::optional<int> otherKeyCount = {};
    /// When an agent has seen the keys. Unset if nothing is known.
    std::optional<core::Timestamp> knownAt = {};
    /// An agent has done this. Otherwise it is what the request would do.
    bool isResult = false;
    /// An agent is asked for the keys. Read again in a few seconds.
    bool isRefreshing = false;
    /// Stands below the keys, such as `3 other keys stay.` It has placeholders like
    /// the `progress_text` of a request.
    QString summaryText = {};

    bool operator==(const KeyChanges &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("keys", &KeyChanges::keys).readable(),
                         field("other_key_count", &KeyChanges::otherKeyCount).readableIfSet(),
                         field("known_at", &KeyChanges::knownAt).readableIfSet(),
                         field("is_result", &KeyChanges::isResult).readable(),
                         field("is_refreshing", &KeyChanges::isRefreshing).readable(),
                         field("summary_text", &KeyChanges::summaryText).readable()};
    }
};

} // namespace sb::api
