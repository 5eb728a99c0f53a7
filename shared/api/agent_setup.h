// The file `agent.env` for a new agent, as sbctl and the console show it.
#pragma once

#include <map>

#include <QStringList>

namespace sb::api {

struct AgentSetup
{
    /// The server's address.
    QString server = {};
    /// No public authority has issued the server's certificate.
    bool hasOwnAuthority = false;
    /// The lines with which the agent logs in at the server.
    QStringList login = {};
    QString storeName = {};
    QStringList providers = {};
    /// By provider: the value of its `agentSetting`, such as the address of Vault.
    std::map<QString, QString> stores = {};
    QString vaultMount = {};
    /// Not `vault-token`, where a server on the same machine keeps its own token.
    QString vaultTokenFile = QStringLiteral("/etc/secret-broker/agent-vault-token");
};

/// A value that `setup` lacks stays empty, below a comment with an example.
[[nodiscard]] QString configurationOf(const AgentSetup &setup);
/// Returns what the agent's machine needs besides that file and the login, in sentences.
[[nodiscard]] QStringList preparationsFor(const AgentSetup &setup);
/// Returns a word from which systemd and a shell read the same value.
[[nodiscard]] QString settingWord(QString value);

} // namespace sb::api
