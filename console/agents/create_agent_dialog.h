// Creates an agent. Shows once what the agent signs in with: a token for its first start, or a
// secret that the user can save as the agent's identity file.
#pragma once

#include "console/agents/agent_configuration.h"
#include "console/agents/agent_secret_dialog.h"
#include "console/forms/form_fields.h"

#include <QPlainTextEdit>

namespace sb::console {

class CreateAgentDialog final : public FormFields<NewAgent, AgentSecretDialog>
{
    Q_OBJECT

public:
    /// `OneStore` asks only for what a store needs.
    enum class Purpose { AnyAgent, OneStore };

    /// `session` outlives this. If `preset` has a store, the agent is for that one.
    explicit CreateAgentDialog(Session &session, QWidget *parent = nullptr,
                               Purpose purpose = Purpose::AnyAgent, const NewAgent &preset = {});

protected:
    void send() override;

private:
    void askForAgent(const NewAgent &preset);
    void askForStore();
    void addStores(Purpose purpose);
    void makeTools();
    [[nodiscard]] QString preparations(const NewAgent &agent);
    void showToken(client::InvitedAgent agent);
    void showIdentity(client::MintedAgent agent);
    void showConfiguration(bool hasToken);
    void copyConfiguration();
    /// Says whether the new agent has connected.
    void awaitAgent(const QUuid &id, const QString &name);

    QPlainTextEdit *m_snippet;
    Banner *m_state;
};

} // namespace sb::console
