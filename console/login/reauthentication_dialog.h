// Asks the signed-in user to reauthenticate, because an action needs a recent sign-in. The action
// then resumes automatically. If the user cancels, they stay signed in.
#pragma once

#include "console/forms/code_field.h"
#include "console/forms/form_dialog.h"
#include "console/login/security_key_offer.h"
#include "console/session/provider_proof.h"

namespace sb::console {

class ReauthenticationDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    explicit ReauthenticationDialog(Session &session, QWidget *parent = nullptr);
    ~ReauthenticationDialog() override;

protected:
    void send() override;
    void done(int result) override;

private:
    void makePasswordRows();
    void proveWithPassword();
    void proveWithBrowser();
    void handleResponse(const client::ApiResult<void> &response);
    /// Switches between the code field and the password field.
    void askForCode(bool asksForCode);

    Session &m_session;
    PasswordField *m_password;
    CodeField *m_code;
    SecurityKeyOffer *m_securityKey;
    /// Keeps the password while the dialog asks for the code.
    core::SecretBytes m_typed;
    bool m_asksForCode = false;
    bool m_isDone = false;
    ProviderProof m_provider;
};

} // namespace sb::console
