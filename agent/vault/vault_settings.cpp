#include "agent/vault/vault_settings.h"

#include "agent/providers/setting_forms.h"
#include "agent/vault/vault_provider.h"
#include "shared/process/setting_source.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using process::SettingSource;

namespace {

/// Reads the login for Vault, which must use exactly one method.
void readVaultLogin(SettingSource &settings, bool isNeeded, vault::Credentials &login)
{
    const auto text = [&](const QString &name, QString &value) {
        value = settings.text(name).value_or(value);
    };
    login.token = settings.secret(u"SB_VAULT_TOKEN"_s);
    text(u"SB_VAULT_TOKEN_FILE"_s, login.tokenFile);
    text(u"SB_VAULT_KUBERNETES_ROLE"_s, login.kubernetesRole);
    text(u"SB_VAULT_KUBERNETES_MOUNT_PATH"_s, login.kubernetesMountPath);
    text(u"SB_VAULT_KUBERNETES_TOKEN_PATH"_s, login.kubernetesTokenPath);
    const core::SecretBytes roleId = settings.secret(u"SB_VAULT_APPROLE_ROLE_ID"_s);
    login.appRoleId = QString::fromUtf8(roleId.view());
    login.appRoleSecretId = settings.secret(u"SB_VAULT_APPROLE_SECRET_ID"_s);
    text(u"SB_VAULT_APPROLE_SECRET_ID_FILE"_s, login.appRoleSecretIdFile);
    text(u"SB_VAULT_APPROLE_MOUNT_PATH"_s, login.appRoleMountPath);
    if (isNeeded && login.methodCount() != 1)
        settings.addProblem(u"SB_VAULT_ADDR"_s,
                            u"requires exactly one of SB_VAULT_TOKEN, SB_VAULT_APPROLE_ROLE_ID or "
                            u"SB_VAULT_KUBERNETES_ROLE"_s);
}

} // namespace

void readVault(SettingSource &settings, bool mayBePlain, VaultSettings &vault)
{
    vault.address = endpointFrom(settings, u"SB_VAULT_ADDR"_s, false, mayBePlain);
    readVaultLogin(settings, !vault.address.isEmpty(), vault.login);
    const auto text = [&](const QString &name, QString &value) {
        value = settings.text(name).value_or(value);
    };
    text(u"SB_VAULT_NAMESPACE"_s, vault.nameSpace);
    const auto path = [&](const QString &name, QString &value) {
        text(name, value);
        // Vault's own tools write mounts with a trailing slash.
        while (value.endsWith(u'/'))
            value.chop(1);
        if (!value.isEmpty() && !isPlainPath(value))
            settings.addMalformed(name, u"must be a path such as team/kv"_s);
    };
    path(u"SB_VAULT_KV_MOUNT"_s, vault.kvMount);
    path(u"SB_VAULT_KV_PREFIX"_s, vault.kvPrefix);
    if (vault.kvMount.isEmpty())
        settings.addMalformed(u"SB_VAULT_KV_MOUNT"_s, u"must specify a mount"_s);
    vault.refusesOtherMounts = settings.flag(u"SB_VAULT_REFUSE_OTHER_MOUNTS"_s, false);
    vault.caCertificates = certificatesFrom(settings, u"SB_VAULT_CA_FILE"_s);
    path(u"SB_VAULT_DB_MOUNT"_s, vault.databaseMount);
    path(u"SB_VAULT_DB_TOKEN_ROLE"_s, vault.databaseTokenRole);
    if (vault.databaseMount.isEmpty())
        return;
    if (vault.address.isEmpty())
        settings.addProblem(u"SB_VAULT_DB_MOUNT"_s, u"needs SB_VAULT_ADDR"_s);
    // Reject KV settings, because the KV store would otherwise be dropped silently.
    if (settings.text(u"SB_VAULT_KV_MOUNT"_s) || !vault.kvPrefix.isEmpty())
        settings.addProblem(u"SB_VAULT_DB_MOUNT"_s,
                            u"can't be combined with SB_VAULT_KV_MOUNT or SB_VAULT_KV_PREFIX. To "
                            "serve both engines, list two stores in SB_STORES_FILE"_s);
}

} // namespace sb::agent
