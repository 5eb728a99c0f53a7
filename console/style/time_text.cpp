#include "console/style/time_text.h"

#include "console/style/tr.h"

#include <cstdlib>

#include <QDateTime>
#include <QLocale>
#include <QTimer>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Clock differences up to this many microseconds are ignored, because the server reports whole
/// seconds and its response takes time to arrive.
constexpr std::int64_t clockTolerance = 2'000'000;

/// Offset of the server's clock from the local clock, in microseconds.
std::int64_t serverAhead = 0;

std::int64_t localMicros()
{
    return QDateTime::currentMSecsSinceEpoch() * 1000;
}

QDateTime localTime(core::Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time.micros / 1000).toLocalTime();
}

/// Rounds to the nearest day, so that a one-week period doesn't show “in 6 days” a minute after it
/// starts.
QString daysText(std::int64_t seconds)
{
    return tr("%1 days").arg((seconds + 43'200) / 86'400);
}

QString distance(std::int64_t seconds)
{
    if (seconds < 3600)
        return tr("%1 min").arg(std::max<std::int64_t>(1, seconds / 60));
    if (seconds < 48 * 3600)
        return tr("%1 h").arg(seconds / 3600);
    return daysText(seconds);
}

} // namespace

core::Timestamp currentTime()
{
    return {localMicros() + serverAhead};
}

void setServerTime(core::Timestamp time)
{
    const std::int64_t ahead = time.micros - localMicros();
    if (std::abs(ahead) <= clockTolerance)
        serverAhead = 0;
    else if (std::abs(ahead - serverAhead) > clockTolerance)
        serverAhead = ahead;
}

QString relativeText(core::Timestamp time, core::Timestamp now)
{
    const std::int64_t past = (now.micros - time.micros) / 1'000'000;
    if (past > -45 && past < 45)
        return tr("just now");
    if (past < 0)
        return tr("in %1").arg(distance(-past));
    if (past < 8 * 3600)
        return tr("%1 ago").arg(distance(past));
    const QDateTime then = localTime(time);
    const qint64 days = then.date().daysTo(localTime(now).date());
    const QString clock = then.toString(u"HH:mm"_s);
    if (days == 0)
        return tr("today %1").arg(clock);
    if (days == 1)
        return tr("yesterday %1").arg(clock);
    const bool isThisYear = then.date().year() == localTime(now).date().year();
    return then.toString(isThisYear ? u"d MMM HH:mm"_s : u"d MMM yyyy"_s);
}

QString spanText(std::chrono::seconds span)
{
    return distance(span.count());
}

QString exactText(core::Timestamp time)
{
    return localTime(time).toString(u"yyyy-MM-dd HH:mm:ss t"_s);
}

QString remainingText(std::chrono::seconds left)
{
    const auto seconds = left.count();
    if (seconds <= 0)
        return tr("now");
    if (seconds < 60)
        return tr("%1 s").arg(seconds);
    if (seconds >= 48 * 3600)
        return daysText(seconds);
    const auto two = [](long long number) {
        return QString::number(number).rightJustified(2, u'0');
    };
    if (seconds < 3600)
        return u"%1:%2"_s.arg(seconds / 60).arg(two(seconds % 60));
    return u"%1:%2:%3"_s.arg(seconds / 3600).arg(two(seconds / 60 % 60), two(seconds % 60));
}

void renewEachMinute(QObject *context, const std::function<void()> &renew)
{
    auto *timer = new QTimer(context);
    timer->setTimerType(Qt::VeryCoarseTimer);
    QObject::connect(timer, &QTimer::timeout, context, renew);
    timer->start(std::chrono::minutes(1));
}

} // namespace sb::console
