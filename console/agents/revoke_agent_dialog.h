// Revokes an agent permanently. The user must type the agent's name.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/session.h"
#include "shared/api/agent.h"

#include <QLineEdit>

namespace sb::console {

class RevokeAgentDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive this dialog. `soleStores` names the stores that have no other agent.
    RevokeAgentDialog(Session &session, const api::Agent &agent, const QStringList &soleStores,
                      QWidget *parent = nullptr);

protected:
    void send() override;

private:
    Session &m_session;
    api::Agent m_agent;
    QLineEdit *m_name;
    QLineEdit *m_reason;
};

} // namespace sb::console
