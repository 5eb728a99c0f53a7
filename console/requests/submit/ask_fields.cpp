#include "console/requests/submit/ask_fields.h"

#include "console/style/text_style.h"

#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

AskFields::AskFields(QWidget *parent)
    : QWidget(parent), m_email(new QLineEdit(this)), m_note(new QLineEdit(this))
{
    m_email->setObjectName(u"askEmail"_s);
    m_email->setPlaceholderText(tr("Colleague's e-mail, or empty for a link"));
    m_email->setAccessibleName(tr("Colleague who enters the value"));
    m_email->setToolTip(tr("With a link, somebody without an account can enter the value, once"));
    m_note->setObjectName(u"askNote"_s);
    m_note->setMaxLength(api::maxAskNoteLength);
    m_note->setPlaceholderText(tr("Optional. What to enter, for that person."));
    m_note->setAccessibleName(tr("Note for the person who enters the value"));
    m_note->setToolTip(tr("That person does not see the reason"));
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
