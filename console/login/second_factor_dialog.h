// Shows, enables and disables the signed-in user's second factor. When embedded in the main window,
// it replaces the pages until a required second factor is enabled.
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
        /// Shows the status, and asks for the password and a code to disable the second factor.
        Disable,
    };

    void makeRows();
    void go(Step step, const QString &text);
    void fetch();
    void showStatus(const api::SecondFactor &factor);
    /// Starts the setup. `before` is an optional sentence that explains what just happened.
    void offerSetUp(const QString &before);
    void begin(const core::SecretBytes &password);
    void confirm();
    void showCodes(const client::RecoveryCodes &codes);
    void disable();
    /// Handles the server's request for a code, which may name the page where a security key can
    /// generate one.
    void askForCode(const client::ApiError &error, const core::SecretBytes &password);
    void refused(const client::ApiError &error);
    void follow(Session::State state);

    Step m_step = Step::Status;
    QLabel *m_text;
    AppKeyView *m_key;
    PasswordField *m_password;
    CodeField *m_code;
    SecurityKeyOffer *m_securityKey;
    bool m_hasSecurityKeys = false;
    bool m_isRequired;
    bool m_isSetUp = false;
};

} // namespace sb::console
