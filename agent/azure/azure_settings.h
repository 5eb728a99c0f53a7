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
        /// An application of Entra ID, with `clientSecret` or else `tokenFile`.
        Application,
        /// App Service and Container Apps, with `identityHeader`.
        IdentityEndpoint,
        /// The metadata service of a machine.
        Machine,
        /// A program, such as Azure's command line, with `tokenCommand`.
        Command,
    };

    /// Empty if this agent does not serve the provider `azure-kv`.
    QUrl vault = {};
    QByteArray caPem = {};
    /// Zero: new secrets do not expire.
    std::chrono::seconds newSecretsValid = {};
    /// What tokens are for, such as `https://vault.azure.net`.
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

/// Reads Azure's own variables only if the agent serves Azure. Other programs may use them here.
[[nodiscard]] AzureSettings readAzure(process::SettingSource &settings, bool mayBePlain);

} // namespace sb::agent
