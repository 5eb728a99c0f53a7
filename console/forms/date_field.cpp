#include "console/forms/date_field.h"

#include <QDateTime>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString dayFormat = u"yyyy-MM-dd"_s;

QDate localDayOf(core::Timestamp time)
{
    return QDateTime::fromSecsSinceEpoch(time.seconds()).date();
}

} // namespace

DateField::DateField(QWidget *parent) : QLineEdit(parent)
{
    setPlaceholderText(tr("YYYY-MM-DD"));
}

void DateField::setDate(const std::optional<core::Timestamp> &time)
{
    m_given = time;
    setText(time ? localDayOf(*time).toString(dayFormat) : QString());
}

std::optional<core::Timestamp> DateField::date() const
{
    const QDate day = QDate::fromString(text().trimmed(), dayFormat);
    if (!day.isValid())
        return std::nullopt;
    if (m_given && localDayOf(*m_given) == day)
        return m_given;
    return core::Timestamp::fromSeconds(day.startOfDay().toSecsSinceEpoch());
}

QString DateField::problem() const
{
    return date() || text().trimmed().isEmpty() ? QString() : tr("Enter a date like 2029-05-01.");
}

} // namespace sb::console
