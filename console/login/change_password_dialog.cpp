#include "console/login/change_password_dialog.h"

#include "console/forms/password_limit.h"
#include "console/session/error_text.h"

#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;

ChangePasswordDialog::ChangePasswordDialog(Session &session, QWidget *parent)
    : FormDialog(tr("Change password"), tr("C&hange password"), Enter::Sends, parent),
      m_session(session), m_currentField(new PasswordField(this)),
      m_wantedField(new PasswordField(this)), m_againField(new PasswordField(this)),
      m_current(session.takePassword())
{
    setObjectName(u"changePasswordDialog"_s);
    m_currentField->setObjectName(u"current"_s);
    m_wantedField->setObjectName(u"wanted"_s);
    m_againField->setObjectName(u"again"_s);
    addRow(tr("C&urrent password"), m_currentField);
    m_currentField->setToolTip(tr("The password you use to sign in"));
    m_againField->setToolTip(tr("Enter it again to catch typos"));
    addRow(tr("&New password"), m_wantedField,
           tr("Must be at least %1 characters, hard to guess, and different from your current "
              "password.")
               .arg(minPasswordCharacters));
    addRow(tr("Confi&rm new password"), m_againField);
    addEffect(Tone::Info,
              session.isSignedIn()
                  ? tr("This will end all your other sessions and revoke your API tokens.")
                  : tr("Choose a new password for %1 to continue.").arg(session.profile().email));
    connect(&m_session, &Session::stateChanged, this, &ChangePasswordDialog::follow);
    connect(&m_session, &Session::signInFailed, this, [this] { done(Rejected); });
    (m_current.isEmpty() ? m_currentField : m_wantedField)->setFocus();
    fillCurrent();
}

void ChangePasswordDialog::fillCurrent()
{
    // The field shares this string's memory and wipes it in take(), so no copy is left behind.
    m_currentField->setText(
        QString::fromUtf8(m_current.view().data(), static_cast<qsizetype>(m_current.size())));
}

QString ChangePasswordDialog::signInHint() const
{
    if (m_isChanged)
        return tr("Your password was changed. Use the new one from now on.");
    if (m_isUnclear)
        return tr(
            "The server did not confirm whether your password was changed. Try the new one first.");
    return {};
}

QString ChangePasswordDialog::problemOfInput() const
{
    if (m_currentField->text().isEmpty())
        return tr("Enter your current password.");
    if (m_wantedField->text().size() < minPasswordCharacters)
        return tr("The new password must be at least %1 characters long.")
            .arg(minPasswordCharacters);
    if (m_wantedField->text() != m_againField->text())
        return tr("The new passwords do not match. Enter both again.");
    if (m_wantedField->text() == m_currentField->text())
        return tr("The new password must be different from your current one.");
    return {};
}

void ChangePasswordDialog::send()
{
    if (const QString problem = problemOfInput(); !problem.isEmpty()) {
        (m_currentField->text().isEmpty() ? m_currentField : m_wantedField)->setFocus();
        return showProblem(problem);
    }
    m_current = m_currentField->take();
    m_wanted = m_wantedField->take();
    Q_UNUSED(m_againField->take());
    const bool wasUnclear = std::exchange(m_isUnclear, true);
    QObject *context = call().start();
    m_session.expectEnd(context);
    m_session.broker().changePassword(
        m_current, m_wanted, context,
        call().ending<void>([this, wasUnclear](const client::ApiResult<void> &response) {
            if (!response)
                return refused(response.error(), wasUnclear);
            m_isUnclear = false;
            m_isChanged = true;
            m_current.clear();
            clearProblem();
            // Start the call slot only to show progress. Session sends the login request itself, as
            // in LoginDialog.
            Q_UNUSED(call().start());
            // Queued, because logging in closes the connection whose reply we're still handling.
            QMetaObject::invokeMethod(this, &ChangePasswordDialog::signInAgain,
                                      Qt::QueuedConnection);
        }));
}

void ChangePasswordDialog::refused(const client::ApiError &error, bool wasUnclear)
{
    m_wanted.clear();
    const bool hasEnded = error.error.code == core::ErrorCode::Unauthenticated;
    // If the response was lost, we can't tell whether the password changed. A successful change
    // also ends the session, so a retry settles it only if the server responds and the session is
    // still valid.
    const bool isLost =
        error.isServerAway() && error.codeName.isEmpty() && error.refusedCertificate.isEmpty();
    m_isUnclear = isLost || (wasUnclear && (hasEnded || error.isServerAway()));
    if (hasEnded && m_session.isSignedIn())
        return m_session.noticeEnd();
    if (hasEnded)
        return done(Rejected);
    if (error.error.code == core::ErrorCode::InvalidCredentials) {
        m_current.clear();
        m_currentField->setFocus();
        return showProblem(tr("Your current password is incorrect."));
    }
    fillCurrent();
    m_wantedField->setFocus();
    showProblem(m_isUnclear ? problemText(error) + u' ' +
                                  tr("Your password may have been changed. If you are asked to "
                                     "sign in, try the new one first.")
                            : problemText(error));
}

void ChangePasswordDialog::signInAgain()
{
    if (m_session.state() != Session::State::PasswordDue && !m_session.isSignedIn())
        return;
    const ConnectionProfile profile = m_session.profile();
    m_session.signIn(profile, profile.email, std::move(m_wanted));
}

void ChangePasswordDialog::follow(Session::State state)
{
    switch (state) {
    case Session::State::SigningIn:
        return;
    case Session::State::PasswordDue:
        // The server requires yet another password, e.g. because an administrator has reset it.
        m_isChanged = false;
        m_current = m_session.takePassword();
        call().cancel();
        fillCurrent();
        return;
    case Session::State::SignedIn:
        return accept();
    default:
        return done(Rejected);
    }
}

void ChangePasswordDialog::reject()
{
    // Cancelling the login changes the session's state, which then closes the dialog.
    if (m_session.state() == Session::State::SigningIn)
        return m_session.cancelSignIn();
    if (!asksToWait())
        FormDialog::reject();
}

void ChangePasswordDialog::done(int result)
{
    // Disconnect first, because signing out while closing would change the state and call this
    // again.
    m_session.disconnect(this);
    call().cancel();
    wipe();
    FormDialog::done(result);
}

void ChangePasswordDialog::wipe()
{
    for (PasswordField *field : {m_currentField, m_wantedField, m_againField})
        static_cast<void>(field->take());
    m_current.clear();
    m_wanted.clear();
}

} // namespace sb::console

#include "moc_change_password_dialog.cpp"
