// Guides the user through signing in. This covers resuming a remembered login, the sign-in form, a
// required password change or second factor, and certificate prompts. Also asks the user to
// reauthenticate when an action needs a recent sign-in.
#pragma once

#include "console/app/cover.h"
#include "console/login/change_password_dialog.h"
#include "console/login/login_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/login/trust_certificate_dialog.h"

#include <functional>

#include <QPointer>
#include <QTimer>

namespace sb::console {

class LoginFlow : public QObject
{
    Q_OBJECT

public:
    /// Every parameter must outlive this object.
    LoginFlow(Session &session, ProfileStore &store, CredentialStore &credentials, Cover &cover);
    ~LoginFlow() override;

    /// Resumes a remembered login or shows the sign-in form. Call this first, at startup.
    void begin();
    /// Shows the sign-in form in place of the pages. If the session has expired, the form opens as
    /// a dialog on top of them instead.
    void ask(const QString &why = {});
    /// Signs out and deletes the stored session.
    void signOut(const QString &why = {});
    /// Opens the dialog for changing the password on top of the pages. Does nothing unless signed
    /// in.
    void changePassword();

    [[nodiscard]] LoginDialog *form() const { return m_form; }

    bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    void noticeRaised(const QString &text);

private:
    void follow(Session::State state);
    void fail(const client::ApiError &error);
    void askForNewPassword();
    [[nodiscard]] ChangePasswordDialog &makeNewPassword();
    void newPasswordAsked();
    void askForSecondFactor();
    void secondFactorAsked();
    void askForProof();
    void askAboutCertificate(const QByteArray &certificate);
    /// Signs in with the token from the keychain, if there is one.
    void resumeKept();
    void waitForServer(const client::ApiError &error);
    /// Deletes the token from the keychain.
    void forgetToken();
    /// Deletes the stored token after its session has ended, because the server would reject it at
    /// the next start.
    void forgetEndedLogin();
    /// Stores or deletes the token, depending on whether the profile remembers logins. A keychain
    /// error is shown to the user.
    void keepLogin();
    /// Calls `open` to open a dialog. If the window is hidden, this is deferred until it's shown.
    void openWhenVisible(std::function<void()> open);

    Session &m_session;
    ProfileStore &m_store;
    CredentialStore &m_credentials;
    Cover &m_cover;
    QPointer<LoginDialog> m_form;
    QPointer<ChangePasswordDialog> m_newPassword;
    QPointer<SecondFactorDialog> m_secondFactor;
    QPointer<TrustCertificateDialog> m_trust;
    /// The explanation to show in the sign-in form after the next sign-out.
    QString m_why;
    bool m_isResuming = false;
    /// Set after the user has set up the required second factor, while the session is being
    /// reloaded.
    bool m_isSetUp = false;
    QTimer m_resumeAgain;
    std::function<void()> m_due;
};

} // namespace sb::console
