#include "shared/api/later_text.h"

#include "shared/core/duration_text.h"
#include "shared/core/timestamp_text.h"

#include <QLocale>
#include <QRegularExpression>
#include <QTimeZone>

namespace sb::api {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::Timestamp;

namespace {

constexpr int daysOfWeek = 7;
constexpr int noon = 12;

/// Reads `in 2h`, `in 90 minutes` or `1d12h`.
std::optional<std::chrono::milliseconds> delayIn(QString text)
{
    static const QRegularExpression unitWord(
        uR"((?<=[\d ])(?:(d)ays?|(h)ours?|(m)in(?:ute)?s?)\b)"_s);
    if (text.startsWith("in "_L1))
        text.remove(0, 3);
    text.replace(unitWord, uR"(\1\2\3)"_s).remove(u' ');
    // Skip single characters, because a bare `0` would parse as a duration.
    return text.size() > 1 ? core::durationFromText(text) : std::nullopt;
}

QTime clockIn(const QRegularExpressionMatch &match)
{
    int hour = match.captured(u"hour").toInt();
    const QString half = match.captured(u"half");
    // Reject a bare number, because it could also be a day or a delay.
    if (half.isEmpty() ? match.captured(u"minute").isEmpty() : hour < 1 || hour > noon)
        return {};
    if (!half.isEmpty())
        hour = hour % noon + (half == "pm"_L1 ? noon : 0);
    // “Tonight 10:00” is in the evening, and “tonight 2:00” after midnight.
    else if (match.captured(u"day") == "tonight"_L1 && hour > noon / 2 && hour <= noon)
        hour = (hour + noon) % (2 * noon);
    return {hour, match.captured(u"minute").toInt(), match.captured(u"second").toInt()};
}

QDate dayOf(const QString &word, QTime clock, const QDateTime &now)
{
    const QDate today = now.date();
    const QDate next = clock > now.time() ? today : today.addDays(1);
    if (word.isEmpty() || (word == "tonight"_L1 && clock.hour() < noon))
        return next;
    if (word == "today"_L1 || word == "tonight"_L1)
        return today;
    if (word == "tomorrow"_L1)
        return today.addDays(1);
    for (int days = 0; days < daysOfWeek && word.size() >= 3; ++days) {
        const QDate day = next.addDays(days);
        if (QLocale::c().dayName(day.dayOfWeek()).startsWith(word, Qt::CaseInsensitive))
            return day;
    }
    return QDate::fromString(word, u"yyyy-MM-dd"_s);
}

QString localText(Timestamp time, const QString &format)
{
    return QLocale::c().toString(QDateTime::fromSecsSinceEpoch(time.seconds()), format);
}

} // namespace

std::optional<Timestamp> zonedTimeFromText(const QString &text)
{
    static const QRegularExpression form(
        uR"(^(\S{10})[T ](\d\d:\d\d)(:[\d.]+)? ?(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)$)"_s);
    const QRegularExpressionMatch match = form.match(text.trimmed());
    if (!match.hasMatch())
        return std::nullopt;
    const auto part = [&](int number, const QString &usual = {}) {
        return match.capturedLength(number) > 0 ? match.captured(number) : usual;
    };
    return core::timestampFromText(u"%1T%2%3%4:%5"_s.arg(part(1), part(2), part(3, u":00"_s),
                                                         part(4, u"+00"_s), part(5, u"00"_s)));
}

core::Result<Timestamp> laterFromText(const QString &text, const QDateTime &now)
{
    static const QRegularExpression form(
        uR"(^(?:(?<day>[a-z]+|\d{4}-\d\d-\d\d)(?:,? |(?<=\d)t))??(?:at )?)"
        R"((?<hour>\d\d?)(?::(?<minute>\d\d)(?::(?<second>\d\d))?)? ?(?<half>am|pm)?$)"_s);
    if (const auto exact = zonedTimeFromText(text))
        return *exact;
    const QString typed = text.simplified().toLower();
    if (const auto delay = delayIn(typed))
        return Timestamp::fromSeconds(now.addMSecs(delay->count()).toSecsSinceEpoch());
    const QRegularExpressionMatch match = form.match(typed);
    const QTime clock = match.hasMatch() ? clockIn(match) : QTime();
    const QDate day = clock.isValid() ? dayOf(match.captured(u"day"), clock, now) : QDate();
    if (!day.isValid())
        return core::failure(
            ErrorCode::InvalidValue,
            u"Enter a time such as “22:00”, “tomorrow 6:30”, “sat 10pm”, “%1 "
            "22:00” or “in 2h”."_s.arg(now.date().addDays(2).toString(Qt::ISODate)));
    const QDateTime time(day, clock, now.timeZone());
    if (!time.isValid() || time.toUTC().toTimeZone(now.timeZone()).time() != clock)
        return core::failure(ErrorCode::InvalidValue,
                             u"This time does not exist because the clocks go forward for daylight "
                             u"saving time. Enter a different time."_s);
    return Timestamp::fromSeconds(time.toSecsSinceEpoch());
}

QString laterText(Timestamp time)
{
    return localText(time, u"ddd yyyy-MM-dd HH:mm t"_s);
}

QString laterInput(Timestamp time)
{
    QString local = localText(time, time.seconds() % 60 == 0 ? u"yyyy-MM-dd HH:mm"_s
                                                             : u"yyyy-MM-dd HH:mm:ss"_s);
    // The local time is ambiguous during the hour that repeats when daylight saving time ends, so
    // check that it parses back correctly.
    const auto read = laterFromText(local, QDateTime::currentDateTime());
    return read && read->seconds() == time.seconds() ? local
                                                     : QString::fromLatin1(core::toTextTs(time));
}

std::optional<Timestamp> waitsUntil(const AccessRequest &request, Timestamp now)
{
    return request.notBefore > now ? request.notBefore : std::nullopt;
}

QString notBeforeText(const AccessRequest &request, Timestamp now)
{
    if (!request.notBefore)
        return {};
    const bool isLate = request.isPending() && !waitsUntil(request, now);
    return laterText(*request.notBefore) + (isLate
                                                ? u". This time has passed, so the change will be "
                                                  u"written immediately after the last approval."_s
                                                : QString());
}

} // namespace sb::api
