#include "console/requests/fields/ask_fields.h"

#include "console/style/text_style.h"

#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

AskFields::AskFields(QWidget *parent)
    : QWidget(parent), m_email(new QLineEdit(this)), m_note(new QLineEdit(this))
{
    m_email->setObjectName(u"askEmail"_s);
    m_email->setPlaceholderText(tr("Colleague's email, or leave empty to use a link"));
    m_email->setAccessibleName(tr("Colleague who will enter the value"));
    m_email->setToolTip(tr("A link lets someone without an account enter the value once"));
    m_note->setObjectName(u"askNote"_s);
    m_note->setMaxLength(api::maxAskNoteLength);
    m_note->setPlaceholderText(tr("Optional. Tell them what to enter."));
    m_note->setAccessibleName(tr("Note for the person entering the value"));
    m_note->setToolTip(tr("They will not see your reason"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::half);
    for (QLineEdit *field : {m_email, m_note}) {
        column->addWidget(field);
        connect(field, &QLineEdit::textChanged, this, &AskFields::edited);
    }
    setFocusProxy(m_email);
}

void AskFields::setAsk(const api::ValueAsk &ask)
{
    m_email->setText(ask.email);
    m_note->setText(ask.note);
}

api::ValueAsk AskFields::ask() const
{
    return {.email = m_email->text().trimmed(), .note = m_note->text().trimmed()};
}

} // namespace sb::console

#include "moc_ask_fields.cpp"
