// The file `agent.env` for a new agent.
#pragma once

#include "shared/api/agent_setup.h"

#include <map>

#include <QStringList>

namespace sb::console {

struct NewAgent
{
    QString name = {};
    QStringList providers = {};
    /// By provider: the value of its `agentSetting`, such as the address of Vault.
    std::map<QString, QString> stores = {};
    /// Has no default, because a wrong mount shows only when a discovery fails.
    QString vaultMount = {};
    /// File on the agent's machine.
    QString vaultTokenFile = api::AgentSetup().vaultTokenFile;
    QStringList clusters = {};
    /// Otherwise it signs in with a secret.
    bool hasToken = true;
    std::int64_t validSeconds = 3'600;
};

/// The configuration leaves the value of this setting empty.
inline constexpr QByteArrayView enrollmentSetting = "\nSB_ENROLLMENT_TOKEN=";

/// Returns the clusters to which the agent is limited. The first one is the name of its stores.
/// Without any, that follows from the agent's name, because another agent may have another store.
[[nodiscard]] QStringList clustersOf(const NewAgent &agent);
/// `server` is its address. With `hasOwnAuthority`, no public authority has issued its certificate.
[[nodiscard]] api::AgentSetup setupOf(const NewAgent &agent, const QString &server,
                                      bool hasOwnAuthority);
/// Returns the drop-in with which systemd lets the agent write to a directory.
[[nodiscard]] QString dropInFor(QString directory);

} // namespace sb::console
