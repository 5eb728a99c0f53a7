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
    /// `session` outlives this.
    RevokeAgentDialog(Session &session, const api::Agent &agent, QWidget *parent = nullptr);

protected:
    void send() override;

private:
    Session &m_session;
    api::Agent m_agent;
    QLineEdit *m_name;
    QLineEdit *m_reason;
};

} // namespace sb::console
