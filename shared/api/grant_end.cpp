#include "shared/api/grant_end.h"

#include "shared/api/later_text.h"

#include <QLocale>
#include <QRegularExpression>
#include <QTimeZone>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// Returns `14d` for `2w`, `2 weeks` or `for two weeks`, and any other text as it is.
QString withWeeksAsDays(const QString &text)
{
    static const QRegularExpression form(
        uR"(^(?:in |for )?([1-9]\d{0,2}|one|two|three|four) ?w(?:eeks?)?$)"_s);
    static const QStringList numbers{u"one"_s, u"two"_s, u"three"_s, u"four"_s};
    const QString number = form.match(text.simplified().toLower()).captured(1);
    const qsizetype weeks = numbers.contains(number) ? numbers.indexOf(number) + 1 : number.toInt();
    return weeks == 0 ? text : u"%1d"_s.arg(7 * weeks);
}

} // namespace

core::Result<core::Timestamp> grantEndFromText(const QString &text, const QDateTime &now)
{
    if (const QDate day = QDate::fromString(text.trimmed(), u"yyyy-MM-dd"_s); day.isValid())
        return core::Timestamp::fromSeconds(
            day.addDays(1).startOfDay(now.timeZone()).toSecsSinceEpoch());
    if (const auto time = laterFromText(withWeeksAsDays(text), now))
        return *time;
    return core::failure(
        core::ErrorCode::InvalidValue,
        u"Enter an end date such as “%1”, a time such as “%1 18:00”, or a duration such as “14d”."_s
            .arg(now.date().addDays(14).toString(Qt::ISODate)));
}

QString grantEndText(core::Timestamp end)
{
    const QDateTime lastSecond = QDateTime::fromSecsSinceEpoch(end.seconds() - 1);
    if (lastSecond.date() == lastSecond.addSecs(1).date())
        return laterText(end);
    return u"the end of "_s + QLocale::c().toString(lastSecond, u"ddd yyyy-MM-dd t"_s);
}

} // namespace sb::api
