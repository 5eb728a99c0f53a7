// Helpers for the sentences that the server writes for all clients. Clients expand the placeholders
// in these sentences with api::withLocalTimes.
#pragma once

#include "shared/core/timestamp_text.h"

#include <QString>

namespace sb::domain {

/// Escapes braces. All user-supplied text must pass through here, so that no client mistakes it for
/// a placeholder.
inline QString withDoubledBraces(QString text)
{
    return text.replace(u'{', QLatin1StringView("{{"));
}

inline QString timePlaceholder(core::Timestamp time)
{
    return QStringLiteral("{time:%1}").arg(QString::fromLatin1(core::toTextTs(time)));
}

/// Returns `1 key` or `3 keys`.
inline QString countText(qint64 count, const QString &noun)
{
    return QString::number(count) + u' ' + noun + (count == 1 ? QString() : QStringLiteral("s"));
}

/// Describes the minimum age of a value that last changed at or before `changedAt`.
inline QString leastAgeSentence(core::Timestamp changedAt, core::Timestamp now)
{
    constexpr std::int64_t daySeconds = 24LL * 3600;
    const std::int64_t days = (now.seconds() - changedAt.seconds()) / daySeconds;
    return days < 1 ? QStringLiteral("The value's exact age is unknown.")
                    : QStringLiteral("The value is at least %1 old.")
                          .arg(countText(days, QStringLiteral("day")));
}

} // namespace sb::domain
