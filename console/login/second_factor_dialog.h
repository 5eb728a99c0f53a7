// Shows, enables and disables the second factor of the signed-in user. As a part of the main
// window, it takes the place of the pages until a required second factor is enabled.
#pragma once

#include "console/forms/code_field.h"
#include "console/forms/once_dialog.h"
#include "console/login/app_key_view.h"
#include "console/login/security_key_offer.h"

namespace sb::console {

class SecondFactorDialog final : public OnceDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    explicit SecondFactorDialog(Session &session, QWidget *parent = nullptr);

    /// True after the second factor was enabled here.
    [[nodiscard]] bool isSetUp() const { return m_isSetUp; }

    void reject() override;

protected:
    void send() override;
    void done(int result) override;

private:
    enum class Step {
        /// Fetches the status.
        Status,
        /// Asks for the password, to create a key.
        Password,
        /// Shows the key and asks for the first code.
        Key,
        /// Shows the status, and asks for password and code to disable it.
        Disable,
    };

    void makeRows();
    void go(Step step, const QString &text);
    void fetch();
    void showStatus(const api::SecondFactor &factor);
    /// `before` says what has happened. It may be empty.
    void offerSetUp(const QString &before);
    void begin(const core::SecretBytes &password);
    void confirm();
    void showCodes(const client::RecoveryCodes &codes);
    /// The tokens work without a code, and somebody else may have created one of them.
    void offerRevocation(const std::vector<api::ApiToken> &tokens);
    void revokeTokens();
    void revokeTokensOf(const QUuid &userId);
    void disable();
    /// The server needs a code, and says where a security key gives one.
    void askForCode(const client::ApiError &error, const core::SecretBytes &password);
    void refused(const client::ApiError &error);
    void follow(Session::State state);

    Step m_step = Step::Status;
    QLabel *m_text;
    AppKeyView *m_key;
    PasswordField *m_password;
    CodeField *m_code;
    SecurityKeyOffer *m_securityKey;
    QLabel *m_tokens;
    QPushButton *m_revokeTokens;
    bool m_hasSecurityKeys = false;
    bool m_isRequired;
    bool m_isSetUp = false;
};

} // namespace sb::console
