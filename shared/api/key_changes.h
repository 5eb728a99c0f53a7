// What a request does to the keys of its secret. It has no values except plain ones.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/plain_value.h"

namespace sb::api {

/// `Present` is used for reads. `Absent` means that a key to read or remove doesn't exist, or that
/// the secret is a single value and can't have that key. `Restored` means that an undo resets the
/// key to its earlier value. `Set` means `Replaced` or `New`, for a caller who can't be told which.
enum class KeyState { Replaced, New, Removed, Present, Absent, Restored, Set };

constexpr EnumNames<KeyState, 7> enumNames(KeyState)
{
    return {{{KeyState::Replaced, u"replaced"},
             {KeyState::New, u"new"},
             {KeyState::Removed, u"removed"},
             {KeyState::Present, u"present"},
             {KeyState::Absent, u"absent"},
             {KeyState::Restored, u"restored"},
             {KeyState::Set, u"set"}}};
}

struct KeyChange
{
    static constexpr QLatin1StringView schemaName{"KeyChange"};

    QString keyName = {};
    OpenEnum<KeyState> state = KeyState::New;
    /// When a request last set the key.
    std::optional<core::Timestamp> lastSetAt = {};
    /// The existing key that this one resembles. Only for callers who may list the secret.
    QString similarKey = {};
    /// True if the key is probably not the one that the requester intended.
    bool isSuspicious = false;
    /// Plain text, such as `one letter from “DB_PASSWORD”`.
    QString note = {};
    /// The remaining members are set only for a plain key of a pending change, and never stored.
    /// `before` is unset if the key is new, or its current value is hidden or unknown.
    std::optional<PlainValue> before = {};
    /// Unset if the key is removed, or its new value is hidden.
    std::optional<PlainValue> after = {};
    /// What to show instead of the state, such as `3000 → 5000`. Never shorten it in a
    /// confirmation.
    QString valueText = {};
    /// True if the key keeps its value, and otherwise unset. The summary names such keys, so they
    /// need no row.
    std::optional<bool> isUnchanged = {};

    bool operator==(const KeyChange &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("key_name", &KeyChange::keyName).readable(),
                         field("state", &KeyChange::state).readable(),
                         field("last_set_at", &KeyChange::lastSetAt).readableIfSet(),
                         field("similar_key", &KeyChange::similarKey).readableIfSet(),
                         field("is_suspicious", &KeyChange::isSuspicious).readable(),
                         field("note", &KeyChange::note).readableIfSet(),
                         field("before", &KeyChange::before).readableIfSet(),
                         field("after", &KeyChange::after).readableIfSet(),
                         field("value_text", &KeyChange::valueText).readableIfSet(),
                         field("is_unchanged", &KeyChange::isUnchanged).readableIfSet()};
    }
};

struct KeyChanges
{
    static constexpr QLatin1StringView schemaName{"KeyChanges"};

    /// The request's keys, in the order that the request lists them. Empty if nothing is known.
    std::vector<KeyChange> keys = {};
    /// The number of keys that the request doesn't name. Set only for callers who may list the
    /// secret.
    std::optional<int> otherKeyCount = {};
    /// When an agent saw the keys. Unset if nothing is known.
    std::optional<core::Timestamp> knownAt = {};
    /// True if this describes what an agent did, and false if it describes what the request would
    /// do.
    bool isResult = false;
    /// True while an agent is being asked for the keys. Fetch the request again in a few seconds.
    bool isRefreshing = false;
    /// The text to show below the keys, such as `3 keys unchanged.` It has placeholders, like a
    /// request's `progress_text`.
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
