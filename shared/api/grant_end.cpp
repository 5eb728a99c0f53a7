#include "shared/api/grant_end.h"

#include "shared/api/later_text.h"

#include <QLocale>
#include <QTimeZone>

namespace sb::api {

using namespace Qt::StringLiterals;

core::Result<core::Timestamp> grantEndFromText(const QString &text, const QDateTime &now)
{
    if (const QDate day = QDate::fromString(text.trimmed(), u"yyyy-MM-dd"_s); day.isValid())
        return core::Timestamp::fromSeconds(
            day.addDays(1).startOfDay(now.timeZone()).toSecsSinceEpoch());
    if (const auto time = laterFromText(text, now))
        return *time;
    return core::failure(
        core::ErrorCode::InvalidValue,
        u"Enter the last day, such as “%1”, a time such as “%1 18:00”, or a "
        "duration such as “14d”."_s.arg(now.date().addDays(14).toString(Qt::ISODate)));
}

QString grantEndText(core::Timestamp end)
{
    const QDateTime lastSecond = QDateTime::fromSecsSinceEpoch(end.seconds() - 1);
    if (lastSecond.date() == lastSecond.addSecs(1).date())
        return laterText(end);
    return u"the end of "_s + QLocale::c().toString(lastSecond, u"ddd yyyy-MM-dd t"_s);
}

} // namespace sb::api
