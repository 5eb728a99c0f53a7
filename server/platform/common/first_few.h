#pragma once

#include <QStringList>

namespace sb::domain {

/// Returns at most `limit` names, followed by a count of the rest, such as `3 more`.
[[nodiscard]] inline QStringList firstFew(const QStringList &names, qsizetype limit)
{
    if (names.size() <= limit)
        return names;
    return names.first(limit) << QStringLiteral("%1 more").arg(names.size() - limit);
}

} // namespace sb::domain
