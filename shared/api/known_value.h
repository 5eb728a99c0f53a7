// The report of who knows a value, and whether that value is still in use.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/reports.h"

namespace sb::api {

/// `Entered`: for the request of a colleague. `Link`: the user has asked for the value with a link,
/// which anybody can use.
enum class KnownBy { Revealed, Typed, Entered, Link };

constexpr EnumNames<KnownBy, 4> enumNames(KnownBy)
{
    return {{{KnownBy::Revealed, u"revealed"},
             {KnownBy::Typed, u"typed"},
             {KnownBy::Entered, u"entered"},
             {KnownBy::Link, u"link"}}};
}

/// From the least urgent to the most.
enum class KnownValueState { Replaced, Unclear, Current };

constexpr EnumNames<KnownValueState, 3> enumNames(KnownValueState)
{
    return {{{KnownValueState::Replaced, u"replaced"},
             {KnownValueState::Unclear, u"unclear"},
             {KnownValueState::Current, u"current"}}};
}

/// What one user knows of one key. Of several values, the row has the one with the most urgent
/// state, and of those the latest.
struct KnownValue
{
    /// The e-mail address.
    QString user = {};
    /// The name that searches, forms and commands accept.
    QString secret = {};
    QString key = {};
    /// The key is `value`, and stands for the whole secret.
    bool allKeys = false;
    OpenEnum<KnownBy> knownBy = KnownBy::Revealed;
    core::Timestamp knownAt = {};
    OpenEnum<KnownValueState> state = KnownValueState::Current;
    /// Why the state is unclear, such as `changed outside`.
    QString note = {};
    /// A pending or approved change that gives the key a value which the user does not know.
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
    /// Follows from the user, the secret and the key.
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

/// About all pages of the report. A key that several users know counts once.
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
    /// Only the first page has it.
    std::optional<KnownValueSummary> summary = {};

    static constexpr auto fields()
    {
        return Report<KnownValue>::fields().with(
            field("summary", &KnownValueReport::summary).readableIfSet());
    }
};

} // namespace sb::api
