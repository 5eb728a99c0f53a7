// Sets another user's password, which that user must change at the next login.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/forms/password_field.h"
#include "console/session/session.h"

namespace sb::console {

class SetPasswordDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive this dialog.
    SetPasswordDialog(Session &session, const api::User &user, QWidget *parent = nullptr);

    /// Doesn't close the dialog while the server is changing the password.
    void reject() override;

protected:
    void send() override;

private:
    Session &m_session;
    QUuid m_userId;
    PasswordField *m_password;
    PasswordField *m_again;
};

} // namespace sb::console
