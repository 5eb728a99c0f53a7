#include "cli/terminal/time_input.h"

#include "cli/terminal/output.h"
#include "cli/terminal/stop.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/clock.h"
#include "shared/core/duration_text.h"
#include "shared/core/timestamp_text.h"

#include <QDateTime>

namespace sb::cli {

using namespace Qt::StringLiterals;
using std::chrono::seconds;

std::optional<seconds> durationFromInput(const QString &text)
{
    bool isNumber = false;
    if (const qint64 number = text.toLongLong(&isNumber); isNumber)
        return number >= 0 ? std::optional(seconds(number)) : std::nullopt;
    const auto duration = core::durationFromText(text);
    // Reject fractions of a second, because no setting is that short.
    if (!duration || *duration % seconds(1) != std::chrono::milliseconds(0))
        return std::nullopt;
    return std::chrono::duration_cast<seconds>(*duration);
}

std::optional<seconds> durationOfOption(const QString &option, const QString &text)
{
    constexpr qint64 usualSeconds = 300;
    if (const qint64 number = text.toLongLong(); number > 0 && number < usualSeconds)
        printError(u"Warning: %1 %2 means %2 seconds. For hours or days, use %2h or %2d."_s.arg(
            option, QString::number(number)));
    return durationFromInput(text);
}

std::optional<core::Timestamp> timeFromInput(const QString &text, core::Timestamp now, Tense tense)
{
    constexpr qint64 microsecondsPerMillisecond = 1000;
    if (const auto time = core::timestampFromText(text))
        return time;
    // Require a unit, because a bare number could be a year.
    const auto distance =
        text.endsWith(u's') || text.endsWith(u'm') || text.endsWith(u'h') || text.endsWith(u'd')
            ? durationFromInput(text)
            : std::nullopt;
    if (distance)
        return now.plusSeconds(tense == Tense::Past ? -distance->count() : distance->count());
    // This also accepts a `T` separator and a time zone.
    const QDateTime time = QDateTime::fromString(text, Qt::ISODate);
    if (!time.isValid())
        return std::nullopt;
    return core::Timestamp{time.toMSecsSinceEpoch() * microsecondsPerMillisecond};
}

core::Timestamp timeOfOption(const QString &text, Tense tense)
{
    const auto time = timeFromInput(text, core::SystemClock().now(), tense);
    if (!time)
        stop(u"“%1” is not a valid time. Use %2."_s.arg(
            terminalSafe(text), tense == Tense::Past
                                    ? u"2h, 7d, 2026-03-31 or \"2026-03-31 08:00\""_s
                                    : u"a duration such as 30d, or a date such as 2029-05-01"_s));
    return *time;
}

QString timeTextOfOption(const QString &text, Tense tense)
{
    return QString::fromLatin1(core::toTextTn(timeOfOption(text, tense)));
}

} // namespace sb::cli
