// The input from which a new agent's `agent.env` file is generated.
#pragma once

#include "shared/api/agent_setup.h"

#include <map>

#include <QStringList>

namespace sb::console {

struct NewAgent
{
    QString name = {};
    QStringList providers = {};
    /// The value of each provider's `agentSetting`, such as the Vault address, keyed by provider.
    std::map<QString, QString> stores = {};
    /// Has no default, because a wrong mount would go unnoticed until a discovery fails.
    QString vaultMount = {};
    /// A path on the agent's machine.
    QString vaultTokenFile = api::AgentSetup().vaultTokenFile;
    QStringList clusters = {};
    /// Whether the agent enrolls with a one-time token. If not, it signs in with a secret.
    bool hasToken = true;
    std::int64_t validSeconds = 3'600;
};

/// The generated configuration leaves this setting empty, and the token is inserted after it.
inline constexpr QByteArrayView enrollmentSetting = "\nSB_ENROLLMENT_TOKEN=";

/// Returns the clusters that the agent is limited to. The first one is used as the name of its
/// stores. If none were entered, a name is derived from the agent's name: a fixed default wouldn't
/// work, because different agents may serve different stores.
[[nodiscard]] QStringList clustersOf(const NewAgent &agent);
/// Returns the setup for the agent's machine. `server` is the server's address. `hasOwnAuthority`
/// means that the server's certificate wasn't issued by a public CA.
[[nodiscard]] api::AgentSetup setupOf(const NewAgent &agent, const QString &server,
                                      bool hasOwnAuthority);
/// Returns a systemd drop-in that lets the agent write to `directory`.
[[nodiscard]] QString dropInFor(QString directory);

} // namespace sb::console
