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
    /// `session` outlives this. If `preset` has a store, the agent is for that one.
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
    /// `secret` is the agent's token, if it has one.
    void showSteps(const NewAgent &agent, const QUuid &id, const core::SecretBytes &secret);
    /// Waits until the new agent has connected. Then nobody needs `secret` any more, and the dialog
    /// follows the health of its stores.
    void awaitAgent(const QUuid &id, const QString &name, SecretReveal &secret);
};

} // namespace sb::console
