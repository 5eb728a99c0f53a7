// The sign-in form. On first launch, it asks for the server's address, and then for email and
// password. The main window either embeds it, or shows it as a dialog over the pages of an ended
// session.
#pragma once

#include "console/forms/code_field.h"
#include "console/forms/form_dialog.h"
#include "console/login/certificate_question.h"
#include "console/login/connection_fields.h"
#include "console/login/security_key_offer.h"
#include "console/session/credential_store.h"
#include "console/session/profile_store.h"
#include "console/session/provider_sign_in.h"
#include "console/session/session.h"

#include <QCheckBox>
#include <QComboBox>

namespace sb::console {

class LoginDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `why` explains above the form why the user must sign in, and is empty for an ordinary login.
    /// `session`, `store` and `credentials` must outlive the dialog.
    LoginDialog(Session &session, ProfileStore &store, CredentialStore &credentials,
                const QString &why, QWidget *parent = nullptr);

    void reject() override;

protected:
    void send() override;
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    enum class Step {
        /// Asks for the address of a new server.
        Server,
        /// Asks whether the server's certificate may be used.
        Certificate,
        SignIn,
        /// Asks for the second factor, once the password has been accepted.
        Code,
        /// Waits until the user has signed in with the browser.
        Browser,
    };

    void makeRows();
    void makeButtons();
    void go(Step step);
    void showButtons();
    void showRows();
    /// True if the email and password fields are hidden under “Advanced”. That's the case when the
    /// server only accepts passwords from emergency accounts, so that nobody types their company
    /// password here.
    [[nodiscard]] bool hidesPassword() const;
    void fillServers(const QString &selected);
    void serverChosen();
    void removeServer();
    [[nodiscard]] ConnectionProfile chosenProfile() const;

    void readServer();
    void searchServer(bool hasScheme);
    void serverFound(const QUrl &server);
    void signIn();
    void askForCode(const client::ApiError &error);
    void signInWithCode();
    void signInWithProvider();
    void openBrowserAgain();
    /// Continues with a session from the identity provider, or shows why there is none.
    void handleProviderResponse(const client::ApiResult<client::LoginSession> &response);
    void refused(const client::ApiError &error);
    void askAboutCertificate(const QByteArray &certificate);
    void showFieldFault(const FieldFault &fault);
    void focusSignIn();
    void askKeychain();
    void follow(Session::State state);

    Session &m_session;
    ProfileStore &m_store;
    CredentialStore &m_credentials;
    Step m_step = Step::SignIn;
    QLabel *m_intro;
    QComboBox *m_servers;
    QLineEdit *m_email;
    PasswordField *m_password;
    CodeField *m_code;
    SecurityKeyOffer *m_securityKey;
    /// Keeps the password while the dialog asks for the code.
    core::SecretBytes m_typed;
    QCheckBox *m_remember;
    /// Explains why the session can't be remembered.
    QLabel *m_notKept;
    ConnectionFields m_connection;
    QPushButton *m_remove;
    QPushButton *m_advanced;
    /// Visible if the server has an identity provider.
    QPushButton *m_withProvider;
    ProviderSignIn m_provider{this};
    CertificateQuestion *m_question;
    /// The server that is being contacted, or whose certificate the user is being asked about.
    ConnectionProfile m_candidate;
    QSslCertificate m_refused;
    /// Runs while the user may still be typing text intended for the dialog that this one replaced.
    QTimer m_typing;
};

/// Returns the keychain entry of the profile's token.
[[nodiscard]] QString keychainKeyOf(const ConnectionProfile &profile);

} // namespace sb::console
