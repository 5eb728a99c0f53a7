// Leads the user to a session: remembered login, sign-in form, password change, required second
// factor, and questions about certificates. Also asks for a recent sign-in.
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

    /// First call after start. Resumes a remembered login or shows the sign-in form.
    void begin();
    /// Shows the sign-in form in place of the pages. After an ended session it is a dialog over
    /// them.
    void ask(const QString &why = {});
    /// Also deletes the stored session.
    void signOut(const QString &why = {});
    /// Opens a dialog over the pages. Does nothing without a session.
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
    /// Deletes a token that has ended, because the server would reject it at the next start.
    void forgetEndedLogin();
    /// Stores or deletes the token as the profile says. A keychain error is shown to the user.
    void keepLogin();
    /// Opens a dialog now, or when the user opens the hidden window.
    void openWhenVisible(std::function<void()> open);

    Session &m_session;
    ProfileStore &m_store;
    CredentialStore &m_credentials;
    Cover &m_cover;
    QPointer<LoginDialog> m_form;
    QPointer<ChangePasswordDialog> m_newPassword;
    QPointer<SecondFactorDialog> m_secondFactor;
    QPointer<TrustCertificateDialog> m_trust;
    /// Reason of the next sign-out.
    QString m_why;
    bool m_isResuming = false;
    /// The user has set up the required second factor. The session is fetched again.
    bool m_isSetUp = false;
    QTimer m_resumeAgain;
    std::function<void()> m_due;
};

} // namespace sb::console
