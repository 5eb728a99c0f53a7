// The file `agent.env` for a new agent, as sbctl and the console show it.
#pragma once

#include <map>

#include <QStringList>

namespace sb::api {

struct AgentSetup
{
    /// The server's address.
    QString server = {};
    /// True if the server's certificate wasn't issued by a public CA.
    bool hasOwnAuthority = false;
    /// The settings that the agent uses to log in to the server.
    QStringList login = {};
    QString storeName = {};
    QStringList providers = {};
    /// Maps each provider to the value of its `agentSetting`, such as Vault's address.
    std::map<QString, QString> stores = {};
    QString vaultMount = {};
    /// We avoid the name `vault-token`, because a server on the same machine keeps its own token in
    /// that file.
    QString vaultTokenFile = QStringLiteral("/etc/secret-broker/agent-vault-token");
};

/// Returns the contents of `agent.env`. A setting that `setup` has no value for is left empty,
/// below a comment with an example.
[[nodiscard]] QString configurationOf(const AgentSetup &setup);
/// Returns sentences that list what the agent's machine needs besides `agent.env` and the login.
[[nodiscard]] QStringList preparationsFor(const AgentSetup &setup);
/// Quotes `value` if necessary, so that systemd and a shell both read it the same way.
[[nodiscard]] QString settingWord(QString value);

} // namespace sb::api
