// Dialog for a required or voluntary password change. The change ends every session, so the dialog
// signs in again with the new password.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/forms/password_field.h"
#include "console/session/session.h"

namespace sb::console {

class ChangePasswordDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must be in state PasswordDue or SignedIn, and outlive the dialog.
    explicit ChangePasswordDialog(Session &session, QWidget *parent = nullptr);

    /// True when the server has accepted the new password, even if the login after it failed.
    [[nodiscard]] bool isChanged() const { return m_isChanged; }

    /// Returns advice on which password to use for the next sign-in, or an empty string if the old
    /// password still applies.
    [[nodiscard]] QString signInHint() const;

    /// Does nothing while the server changes the password.
    void reject() override;
    void done(int result) override;

protected:
    void send() override;

private:
    [[nodiscard]] QString problemOfInput() const;
    void fillCurrent();
    /// `wasUnclear` is the value of `m_isUnclear` before this attempt.
    void refused(const client::ApiError &error, bool wasUnclear);
    void signInAgain();
    void follow(Session::State state);
    void wipe();

    Session &m_session;
    PasswordField *m_currentField;
    PasswordField *m_wantedField;
    PasswordField *m_againField;
    core::SecretBytes m_current;
    core::SecretBytes m_wanted;
    bool m_isChanged = false;
    /// The server may have changed the password, but hasn't confirmed it.
    bool m_isUnclear = false;
};

} // namespace sb::console
