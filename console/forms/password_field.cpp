#include "console/forms/password_field.h"

#include "console/style/icon.h"

#include <QAction>

namespace sb::console {

using namespace Qt::StringLiterals;

PasswordField::PasswordField(QWidget *parent)
    : QLineEdit(parent), m_toggle(addAction(icon(u"reveal"_s, Tone::Muted), TrailingPosition))
{
    setEchoMode(Password);
    setInputMethodHints(Qt::ImhHiddenText | Qt::ImhNoPredictiveText | Qt::ImhNoAutoUppercase);
    m_toggle->setText(tr("Show typed text"));
    m_toggle->setToolTip(m_toggle->text());
    m_toggle->setCheckable(true);
    connect(m_toggle, &QAction::toggled, this, [this](bool isShown) {
        setEchoMode(isShown ? Normal : Password);
        m_toggle->setIcon(icon(isShown ? u"conceal"_s : u"reveal"_s, Tone::Muted));
        Q_EMIT shownChanged(isShown);
    });
}

core::SecretBytes PasswordField::take()
{
    QString typed = text();
    QByteArray utf8 = typed.toUtf8();
    // After setText() the field no longer shares the buffer, so it can be overwritten. clear()
    // would keep the text for undo.
    setText({});
    core::wipe(typed);
    return core::SecretBytes::takeFrom(utf8);
}

void PasswordField::conceal()
{
    m_toggle->setChecked(false);
}

void PasswordField::forget()
{
    const core::SecretBytes typed = take();
}

} // namespace sb::console

#include "moc_password_field.cpp"
