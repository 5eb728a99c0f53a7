#include "server/config/kms_reader.h"

#include <QFile>
#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace sb::config {

using process::SettingSource;

namespace {

/// Validates a name that becomes part of a URL path, and returns it.
QString pathWord(SettingSource &settings, const QString &name, const QString &value)
{
    static const QRegularExpression form(
        u"\\A[A-Za-z0-9_-][A-Za-z0-9_.-]*(/[A-Za-z0-9_-][A-Za-z0-9_.-]*)*\\z"_s);
    if (!value.isEmpty() && !form.match(value).hasMatch())
        settings.addMalformed(
            name,
            u"must contain only letters, digits, “_”, “-” and “.”, with “/” as a separator"_s);
    return value;
}

void readVaultLogin(SettingSource &settings, vault::Credentials &login)
{
    const auto text = [&](const QString &name, QString &value) {
        value = settings.text(name).value_or(value);
    };
    login.token = settings.secret(u"SB_KMS_VAULT_TOKEN"_s);
    text(u"SB_KMS_VAULT_TOKEN_FILE"_s, login.tokenFile);
    login.appRoleId = QString::fromUtf8(settings.secret(u"SB_KMS_VAULT_APPROLE_ROLE_ID"_s).view());
    login.appRoleSecretId = settings.secret(u"SB_KMS_VAULT_APPROLE_SECRET_ID"_s);
    text(u"SB_KMS_VAULT_APPROLE_SECRET_ID_FILE"_s, login.appRoleSecretIdFile);
    text(u"SB_KMS_VAULT_APPROLE_MOUNT_PATH"_s, login.appRoleMountPath);
    text(u"SB_KMS_VAULT_KUBERNETES_ROLE"_s, login.kubernetesRole);
    text(u"SB_KMS_VAULT_KUBERNETES_MOUNT_PATH"_s, login.kubernetesMountPath);
    text(u"SB_KMS_VAULT_KUBERNETES_TOKEN_PATH"_s, login.kubernetesTokenPath);
    if (login.methodCount() > 1)
        settings.addProblem(
            u"SB_KMS_VAULT_TOKEN"_s,
            u"and the other login methods are mutually exclusive. Set only one of "
            u"SB_KMS_VAULT_TOKEN, SB_KMS_VAULT_APPROLE_ROLE_ID and SB_KMS_VAULT_KUBERNETES_ROLE"_s);
}

void readVault(SettingSource &settings, VaultTransitSettings &vault)
{
    vault.address = settings.baseUrl(u"SB_KMS_VAULT_ADDR"_s);
    readVaultLogin(settings, vault.login);
    vault.key = pathWord(settings, u"SB_KMS_VAULT_KEY"_s,
                         settings.text(u"SB_KMS_VAULT_KEY"_s).value_or(QString()));
    if (vault.key.contains(u'/'))
        settings.addMalformed(u"SB_KMS_VAULT_KEY"_s, u"must not contain “/”"_s);
    vault.mount = pathWord(settings, u"SB_KMS_VAULT_MOUNT"_s,
                           settings.text(u"SB_KMS_VAULT_MOUNT"_s).value_or(vault.mount));
    vault.nameSpace = settings.text(u"SB_KMS_VAULT_NAMESPACE"_s).value_or(QString());
    vault.caPem = settings.certificates(u"SB_KMS_VAULT_CA_FILE"_s);
}

void readAws(SettingSource &settings, AwsKmsSettings &aws)
{
    static const QRegularExpression region(u"\\A[a-z0-9-]{1,32}\\z"_s);
    static const QRegularExpression key(u"\\A[A-Za-z0-9:/_-]{1,2048}\\z"_s);
    aws.region = settings.text(u"SB_KMS_AWS_REGION"_s).value_or(QString());
    if (!aws.region.isEmpty() && !region.match(aws.region).hasMatch())
        settings.addMalformed(u"SB_KMS_AWS_REGION"_s, u"must be a region such as eu-central-1"_s);
    aws.keyId = settings.text(u"SB_KMS_AWS_KEY_ID"_s).value_or(QString());
    if (!aws.keyId.isEmpty() && !key.match(aws.keyId).hasMatch())
        settings.addMalformed(u"SB_KMS_AWS_KEY_ID"_s, u"must be a key ID, an alias or an ARN"_s);
    aws.endpoint = settings.baseUrl(u"SB_KMS_AWS_ENDPOINT"_s);
    const bool isIsolated =
        aws.region.startsWith("us-iso"_L1) || aws.region.startsWith("eu-iso"_L1);
    if (isIsolated && aws.endpoint.isEmpty())
        settings.addProblem(u"SB_KMS_AWS_ENDPOINT"_s,
                            u"must be set for region %1"_s.arg(aws.region));
    aws.caPem = settings.certificates(u"SB_KMS_AWS_CA_FILE"_s);
    aws.credentials = aws::readCredentialSettings(settings, u"sb-server"_s);
}

void readPkcs11(SettingSource &settings, Pkcs11Settings &pkcs11)
{
    pkcs11.module = settings.file(u"SB_KMS_PKCS11_MODULE"_s).value_or(QString());
    pkcs11.tokenLabel = settings.text(u"SB_KMS_PKCS11_TOKEN_LABEL"_s).value_or(QString());
    pkcs11.pin = settings.secret(u"SB_KMS_PKCS11_PIN"_s);
    pkcs11.keyLabel = settings.text(u"SB_KMS_PKCS11_KEY_LABEL"_s).value_or(QString());
    if (!pkcs11.module.isEmpty() && !QFile::exists(pkcs11.module))
        settings.addProblem(u"SB_KMS_PKCS11_MODULE"_s, u"must point to an existing file"_s);
}

/// Adds a problem for each required setting that is missing.
void need(SettingSource &settings, const QString &backend,
          const std::vector<std::pair<QString, bool>> &isThere)
{
    for (const auto &[name, there] : isThere) {
        if (!there)
            settings.addProblem(name, u"must be set when SB_KMS_BACKEND="_s + backend);
    }
}

} // namespace

KmsSettings readKmsSettings(SettingSource &settings)
{
    KmsSettings kms;
    static const QStringList words{u"local"_s, u"vault-transit"_s, u"aws-kms"_s, u"pkcs11"_s};
    kms.backend = static_cast<KmsBackend>(settings.oneOf(u"SB_KMS_BACKEND"_s, words, 0));
    kms.isBackendChosen = settings.text(u"SB_KMS_BACKEND"_s).has_value();
    kms.timeout = settings.duration(u"SB_KMS_TIMEOUT"_s, kms.timeout, 100ms, 1min);
    kms.checkInterval = settings.duration(u"SB_KMS_CHECK_INTERVAL"_s, kms.checkInterval, 100ms, 1h);
    readVault(settings, kms.vault);
    readAws(settings, kms.aws);
    readPkcs11(settings, kms.pkcs11);
    const QString &backend = words[static_cast<int>(kms.backend)];
    switch (kms.backend) {
    case KmsBackend::Local:
        break;
    case KmsBackend::VaultTransit:
        need(settings, backend,
             {{u"SB_KMS_VAULT_ADDR"_s, !kms.vault.address.isEmpty()},
              {u"SB_KMS_VAULT_TOKEN"_s, kms.vault.login.methodCount() > 0},
              {u"SB_KMS_VAULT_KEY"_s, !kms.vault.key.isEmpty()}});
        break;
    case KmsBackend::AwsKms:
        need(settings, backend,
             {{u"SB_KMS_AWS_REGION"_s, !kms.aws.region.isEmpty()},
              {u"SB_KMS_AWS_KEY_ID"_s, !kms.aws.keyId.isEmpty()}});
        break;
    case KmsBackend::Pkcs11:
        need(settings, backend,
             {{u"SB_KMS_PKCS11_MODULE"_s, !kms.pkcs11.module.isEmpty()},
              {u"SB_KMS_PKCS11_TOKEN_LABEL"_s, !kms.pkcs11.tokenLabel.isEmpty()},
              {u"SB_KMS_PKCS11_PIN"_s, !kms.pkcs11.pin.isEmpty()},
              {u"SB_KMS_PKCS11_KEY_LABEL"_s, !kms.pkcs11.keyLabel.isEmpty()}});
        break;
    }
    return kms;
}

} // namespace sb::config
