// Dialogs that show the secret of an agent once, and can save it as the agent's identity file.
#pragma once

#include "console/forms/once_dialog.h"
#include "shared/api/agent.h"

namespace sb::console {

class AgentSecretDialog : public OnceDialog
{
protected:
    AgentSecretDialog(Session &session, const QString &title, const QString &sendText,
                      QWidget *parent);

    /// Belongs into a layout.
    [[nodiscard]] QPushButton &identityButton() { return *m_save; }

    /// `what` describes the use of the secret.
    void showAgentSecret(const QUuid &id, const QString &name, const QString &what,
                         core::SecretBytes secret);

private:
    void saveIdentity();

    QPushButton *m_save;
    QUuid m_id;
    QString m_name;
};

[[nodiscard]] QDialog *replaceAgentSecret(Session &session, const api::Agent &agent,
                                          QWidget *parent = nullptr);

} // namespace sb::console
