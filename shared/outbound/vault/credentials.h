#pragma once

#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::vault {

/// How a program logs in to Vault or OpenBao. Exactly one of `token`, `kubernetesRole` and
/// `appRoleId` is set.
struct Credentials
{
    /// Prefix of the setting names, for messages: `SB_VAULT_`.
    QString settings = {};
    core::SecretBytes token = {};
    /// File that the token was read from. Empty if the variable held the token itself.
    QString tokenFile = {};
    QString kubernetesRole = {};
    QString kubernetesMountPath = QStringLiteral("kubernetes");
    /// File with the token of the Kubernetes service account.
    QString kubernetesTokenPath =
        QStringLiteral("/var/run/secrets/kubernetes.io/serviceaccount/token");
    QString appRoleId = {};
    /// Empty for a role that needs no secret id.
    core::SecretBytes appRoleSecretId = {};
    /// The file that holds the secret ID, which is reread for each login. Empty if the variable
    /// held the secret ID itself.
    QString appRoleSecretIdFile = {};
    QString appRoleMountPath = QStringLiteral("approle");

    [[nodiscard]] bool isGivenToken() const { return !token.isEmpty(); }

    /// Number of login methods that are set.
    [[nodiscard]] int methodCount() const
    {
        return int(!token.isEmpty()) + int(!kubernetesRole.isEmpty()) + int(!appRoleId.isEmpty());
    }

    [[nodiscard]] Credentials clone() const
    {
        return {.settings = settings,
                .token = token.clone(),
                .tokenFile = tokenFile,
                .kubernetesRole = kubernetesRole,
                .kubernetesMountPath = kubernetesMountPath,
                .kubernetesTokenPath = kubernetesTokenPath,
                .appRoleId = appRoleId,
                .appRoleSecretId = appRoleSecretId.clone(),
                .appRoleSecretIdFile = appRoleSecretIdFile,
                .appRoleMountPath = appRoleMountPath};
    }
};

} // namespace sb::vault
