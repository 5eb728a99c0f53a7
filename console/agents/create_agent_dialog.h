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
    /// Shows the steps for starting the agent. `secret` is its enrollment token if it has one, or
    /// else its secret.
    void showSteps(const NewAgent &agent, const QUuid &id, const core::SecretBytes &secret);
    /// Polls until the new agent has connected. It then marks `secret` as used, since it's no
    /// longer needed, and keeps showing the health of the agent's stores.
    void awaitAgent(const QUuid &id, const QString &name, SecretReveal &secret);
};

} // namespace sb::console
