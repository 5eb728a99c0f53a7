// The report of who knows a value, and whether that value is still in use.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/reports.h"

namespace sb::api {

/// `Entered` means that the user entered the value for a colleague's request. `Link` means that the
/// user asked for the value by link, which anyone can use.
enum class KnownBy { Revealed, Typed, Entered, Link };

constexpr EnumNames<KnownBy, 4> enumNames(KnownBy)
{
    return {{{KnownBy::Revealed, u"revealed"},
             {KnownBy::Typed, u"typed"},
             {KnownBy::Entered, u"entered"},
             {KnownBy::Link, u"link"}}};
}

/// Ordered from least to most urgent.
enum class KnownValueState { Replaced, Unclear, Current };

constexpr EnumNames<KnownValueState, 3> enumNames(KnownValueState)
{
    return {{{KnownValueState::Replaced, u"replaced"},
             {KnownValueState::Unclear, u"unclear"},
             {KnownValueState::Current, u"current"}}};
}

/// What one user knows about one key. If they know several of its values, the row describes the one
/// with the most urgent state, and the latest one in case of a tie.
struct KnownValue
{
    /// The user's email address.
    QString user = {};
    /// The name that searches, forms and commands accept.
    QString secret = {};
    QString key = {};
    /// True if the key is `value` and represents the whole secret.
    bool allKeys = false;
    OpenEnum<KnownBy> knownBy = KnownBy::Revealed;
    core::Timestamp knownAt = {};
    OpenEnum<KnownValueState> state = KnownValueState::Current;
    /// Why the state is unclear, such as `changed outside`.
    QString note = {};
    /// A pending or approved change that would give the key a value that the user doesn't know.
    std::optional<QUuid> openChangeId = {};
    /// The request through which the user knows the value, with its project and environment.
    QUuid requestId = {};
    std::optional<QUuid> projectId = {};
    QString environment = {};
    QString provider = {};
    QString store = {};
    QString kvMount = {};
    QString path = {};
    QUuid secretId = {};
    QUuid userId = {};
    /// Derived from the user, the secret and the key.
    QUuid id = {};

    bool operator==(const KnownValue &) const = default;

    [[nodiscard]] bool mayBeInUse() const { return state != KnownValueState::Replaced; }

    static constexpr QLatin1StringView schemaName{"KnownValue"};

    static constexpr auto fields()
    {
        using K = KnownValue;
        return FieldList{field("user", &K::user).readable(),
                         field("secret", &K::secret).readable(),
                         field("key", &K::key).readable(),
                         field("all_keys", &K::allKeys).readable(),
                         field("known_by", &K::knownBy).readable(),
                         reportedTime("known_at", &K::knownAt).readable(),
                         field("state", &K::state).readable(),
                         field("note", &K::note).readableIfSet(),
                         field("open_change_id", &K::openChangeId).readableIfSet(),
                         field("request_id", &K::requestId).readable(),
                         field("project_id", &K::projectId).readableIfSet(),
                         field("environment", &K::environment).readableIfSet(),
                         field("provider", &K::provider).readable(),
                         field("store", &K::store).readableIfSet(),
                         field("kv_mount", &K::kvMount).readableIfSet(),
                         field("path", &K::path).readable(),
                         field("secret_id", &K::secretId).readable(),
                         field("user_id", &K::userId).readable(),
                         field("id", &K::id).readable()};
    }
};

/// Totals across all pages of the report. A key that several users know is counted once.
struct KnownValueSummary
{
    int current = 0;
    int unclear = 0;
    /// Such as `ada@example.org knows 3 values that are in use, and 1 that may be.`
    QString text = {};

    bool operator==(const KnownValueSummary &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("current", &KnownValueSummary::current).readable(),
                         field("unclear", &KnownValueSummary::unclear).readable(),
                         field("text", &KnownValueSummary::text).readable()};
    }
};

struct KnownValueReport : Report<KnownValue>
{
    /// Set only on the first page.
    std::optional<KnownValueSummary> summary = {};

    static constexpr auto fields()
    {
        return Report<KnownValue>::fields().with(
            field("summary", &KnownValueReport::summary).readableIfSet());
    }
};

} // namespace sb::api
