// Texts of JSON values in tables and lists of fields.
#pragma once

#include "cli/core/object_names.h"
#include "shared/core/clock.h"

#include <QJsonValue>

namespace sb::cli {

/// `member` may be a path such as `location/kv_mount`, or several separated by `|`: the first one
/// with a value counts.
[[nodiscard]] QJsonValue memberOf(const QJsonValue &object, const QString &member);

/// Returns the first characters of an id. Commands accept them in place of the id.
[[nodiscard]] inline QString shortenedId(const QString &id)
{
    constexpr qsizetype length = 8;
    return id.first(std::min(length, id.size()));
}

/// The resource of an event about a store is `cluster:NAME`, and the name may be empty. Returns
/// words for that case, and any other resource as it is.
[[nodiscard]] QString withUnnamedStoreInWords(const QString &resource);

/// Returns the text for programs: times and ids as the server sent them.
[[nodiscard]] QString plainText(const QJsonValue &value);

/// Returns texts for people: local times, names instead of ids, and no JSON.
class ReadableText
{
public:
    enum class Layout {
        /// Short texts in one line.
        Table,
        Fields,
    };

    ReadableText(Session &session, Layout layout) : m_layout(layout), m_names(session) {}

    /// Makes shortened ids long enough to differ from each other.
    void disambiguate(const QStringList &ids);
    [[nodiscard]] QString of(const QString &member, const QJsonValue &value);

private:
    [[nodiscard]] QString ofText(const QString &name, const QString &text);
    [[nodiscard]] QString ofId(const QString &name, const QString &id);
    [[nodiscard]] QString ofTime(const QString &name, core::Timestamp time) const;

    Layout m_layout;
    ObjectNames m_names;
    core::Timestamp m_now = core::SystemClock().now();
    qsizetype m_idLength = 8;
};

} // namespace sb::cli
