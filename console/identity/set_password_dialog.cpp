#include "console/identity/set_password_dialog.h"

#include "console/forms/password_limit.h"
#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

SetPasswordDialog::SetPasswordDialog(Session &session, const api::User &user, QWidget *parent)
    : FormDialog(tr("Set password for %1").arg(oneLine(user.email)), tr("&Set password"),
                 Enter::DoesNothing, parent),
      m_session(session), m_userId(user.id), m_password(new PasswordField(this)),
      m_again(new PasswordField(this))
{
    setObjectName(u"setPasswordDialog"_s);
    m_password->setObjectName(u"password"_s);
    m_again->setObjectName(u"again"_s);
    addField(u"/password"_s, tr("&Password"), m_password,
             tr("Must be at least %1 characters and cannot be the user's email address.")
                 .arg(minPasswordCharacters));
    addField(u"/again"_s, tr("Confi&rm password"), m_again);
    m_again->setToolTip(tr("Enter it again to catch typos"));
    addEffect(Tone::Warning,
              tr("This will end all of the user's sessions and revoke their API tokens. They will "
                 "have to choose a new password at their next sign-in."));
    setTone(sendButton(), u"danger"_s);
    m_password->setFocus();
}

void SetPasswordDialog::send()
{
    // A password that is too short stays in the field, so that the user can complete it.
    if (m_password->text().size() < minPasswordCharacters)
        return showFault(u"/password"_s,
                         tr("Enter at least %1 characters.").arg(minPasswordCharacters));
    const core::SecretBytes password = m_password->take();
    const core::SecretBytes again = m_again->take();
    if (password.view() != again.view())
        return showFault(u"/again"_s, tr("The passwords do not match. Enter both again."));
    QObject *context = call().start();
    m_session.apis().users.setPassword(m_userId, password, context, closing<void>());
}

void SetPasswordDialog::reject()
{
    if (!asksToWait())
        FormDialog::reject();
}

} // namespace sb::console

#include "moc_set_password_dialog.cpp"
