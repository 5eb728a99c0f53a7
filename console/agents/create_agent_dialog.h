// Connects a store, or adds an agent to one. Ends with the steps that start the new agent.
#pragma once

#include "console/agents/agent_configuration.h"
#include "console/agents/agent_secret_dialog.h"
#include "console/forms/form_fields.h"

namespace sb::console {

class CreateAgentDialog final : public FormFields<NewAgent, AgentSecretDialog>
{
    Q_OBJECT

public:
    /// `session` must outlive this dialog. If `preset` names a store, the agent is added to that
    /// store.
    explicit CreateAgentDialog(Session &session, QWidget *parent = nullptr,
                               const NewAgent &preset = {});

protected:
    void send() override;

private:
    void askForStore();
    void addStores();
    void addFurtherStores();
    void addLogin();
    [[nodiscard]] bool hasOwnAuthority();
    /// Shows the steps for starting the agent. `secret` is the enrollment token or, for an agent
    /// without one, the secret that it signs in with.
    void showSteps(const NewAgent &agent, const QUuid &id, const core::SecretBytes &secret);
    /// Polls until the new agent has connected, then marks `secret` as used, since the user no
    /// longer needs it. From then on, the dialog shows the health of the agent's stores.
    void awaitAgent(const QUuid &id, const QString &name, SecretReveal &secret);
};

} // namespace sb::console
