// Settings for Azure Key Vault (docs/configuration.md).
#pragma once

#include "agent/providers/login_program.h"
#include "shared/core/secret_bytes.h"

#include <chrono>

#include <QByteArray>
#include <QString>
#include <QUrl>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

struct AzureSettings
{
    enum class Login {
        /// An Entra ID application, which uses `clientSecret` if it is set and `tokenFile`
        /// otherwise.
        Application,
        /// App Service and Container Apps, with `identityHeader`.
        IdentityEndpoint,
        /// The metadata service of a machine.
        Machine,
        /// An external command, such as the Azure CLI, given in `tokenCommand`.
        Command,
    };

    /// Empty if this agent does not serve the provider `azure-kv`.
    QUrl vault = {};
    QByteArray caPem = {};
    /// Lifetime of new secrets. Zero means that they don't expire.
    std::chrono::seconds newSecretsValid = {};
    /// The resource that tokens are requested for, such as `https://vault.azure.net`.
    QString resource = {};
    Login login = Login::Application;
    QUrl loginUrl = {};
    /// Optional for managed identities.
    QString clientId = {};
    QString tokenFile = {};
    core::SecretBytes clientSecret = {};
    core::SecretBytes identityHeader = {};
    TokenCommand tokenCommand = {};
};

/// Reads the Key Vault settings. Azure's own variables are only read if the agent serves Azure,
/// because they may be meant for other programs on this machine.
[[nodiscard]] AzureSettings readAzure(process::SettingSource &settings, bool mayBePlain);

} // namespace sb::agent
