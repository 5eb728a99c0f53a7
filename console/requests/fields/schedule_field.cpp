#include "console/requests/fields/schedule_field.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "shared/api/later_text.h"

#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

ScheduleField::ScheduleField(QWidget *parent)
    : QWidget(parent), m_input(new QLineEdit(this)), m_meaning(makeLabel(TextRole::Muted, {}, this))
{
    m_input->setObjectName(u"notBefore"_s);
    m_input->setAccessibleName(tr("Not before"));
    m_input->setPlaceholderText(tr("22:00, sat 6am, in 2h"));
    m_input->setToolTip(tr("Nothing will be written before this time (your local time)"));
    m_meaning->setObjectName(u"notBeforeMeaning"_s);
    m_meaning->setWordWrap(true);
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(spacing::one);
    line->addWidget(m_input, 2);
    line->addWidget(m_meaning, 3);
    setFocusProxy(m_input);
    connect(m_input, &QLineEdit::textChanged, this, &ScheduleField::read);
    read();
}

void ScheduleField::setTime(const std::optional<core::Timestamp> &time)
{
    m_input->setText(time ? api::laterInput(*time) : QString());
}

QString ScheduleField::summary() const
{
    if (!m_time)
        return tr("invalid time");
    return *m_time ? tr("not before %1").arg(m_meaning->text()) : tr("right after approval");
}

void ScheduleField::read()
{
    const QString text = m_input->text().trimmed();
    // Don't use currentTime(). The server controls it, and could use that to postpone a signed
    // order for years.
    const auto time = api::laterFromText(text, QDateTime::currentDateTime());
    if (text.isEmpty()) {
        m_time = std::optional<core::Timestamp>();
        m_meaning->setText(
            tr("Optional. Leave empty to write the values as soon as the request is approved."));
    } else if (time) {
        m_time = std::optional(*time);
        m_meaning->setText(api::laterText(*time));
    } else {
        m_time = core::failure(time);
        m_meaning->clear();
    }
    m_input->setAccessibleDescription(m_meaning->text());
}

} // namespace sb::console

#include "moc_schedule_field.cpp"
