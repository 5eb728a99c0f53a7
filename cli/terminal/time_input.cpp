#include "cli/terminal/time_input.h"

#include "cli/terminal/output.h"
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
    // A part of a second is a mistake, because no setting is that short.
    if (!duration || *duration % seconds(1) != std::chrono::milliseconds(0))
        return std::nullopt;
    return std::chrono::duration_cast<seconds>(*duration);
}

std::optional<seconds> durationOfOption(const QString &option, const QString &text)
{
    constexpr qint64 usualSeconds = 300;
    if (const qint64 number = text.toLongLong(); number > 0 && number < usualSeconds)
        printError(u"Warning: %1 %2 means %2 seconds. For hours or days, write %2h or %2d."_s.arg(
            option, QString::number(number)));
    return durationFromInput(text);
}

std::optional<core::Timestamp> timeFromInput(const QString &text, core::Timestamp now)
{
    constexpr qint64 microsecondsPerMillisecond = 1000;
    if (const auto time = core::timestampFromText(text))
        return time;
    // A number alone could be a year.
    const auto before =
        text.endsWith(u's') || text.endsWith(u'm') || text.endsWith(u'h') || text.endsWith(u'd')
            ? durationFromInput(text)
            : std::nullopt;
    if (before)
        return now.plusSeconds(-before->count());
    // Also with a T or a time zone.
    const QDateTime time = QDateTime::fromString(text, Qt::ISODate);
    if (!time.isValid())
        return std::nullopt;
    return core::Timestamp{time.toMSecsSinceEpoch() * microsecondsPerMillisecond};
}

} // namespace sb::cli
