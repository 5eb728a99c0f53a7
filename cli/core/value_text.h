// Formats JSON values for tables and field lists.
#pragma once

#include "cli/core/object_names.h"
#include "shared/core/clock.h"

#include <QJsonValue>

namespace sb::cli {

/// Returns a member of `object`. `member` may be a path such as `location/kv_mount`, or several
/// paths separated by `|`, in which case the first with a value is used.
[[nodiscard]] QJsonValue memberOf(const QJsonValue &object, const QString &member);

/// Returns the first characters of an id. Commands accept them in place of the id.
[[nodiscard]] inline QString shortenedId(const QString &id)
{
    constexpr qsizetype length = 8;
    return id.first(std::min(length, id.size()));
}

/// Returns “store without a name” for the event resource `cluster:`, which is `cluster:NAME` with
/// an empty name. Returns any other resource unchanged.
[[nodiscard]] QString withUnnamedStoreInWords(const QString &resource);

/// Formats a value for scripts, leaving times and IDs as the server sent them.
[[nodiscard]] QString plainText(const QJsonValue &value);

/// Formats values for people, with local times, names instead of IDs, and no JSON.
class ReadableText
{
public:
    enum class Layout {
        /// Short, single-line text.
        Table,
        Fields,
    };

    ReadableText(Session &session, Layout layout) : m_layout(layout), m_names(session) {}

    /// Lengthens shortened IDs until all of `ids` can be distinguished.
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
