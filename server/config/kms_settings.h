// Settings of the KMS, which wraps data keys.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/outbound/aws/settings.h"
#include "shared/outbound/vault/credentials.h"

#include <chrono>

#include <QByteArray>
#include <QString>
#include <QUrl>

namespace sb::config {

enum class KmsBackend { Local, VaultTransit, AwsKms, Pkcs11 };

/// SB_KMS_VAULT_*
struct VaultTransitSettings
{
    QUrl address = {};
    vault::Credentials login = {.settings = QStringLiteral("SB_KMS_VAULT_")};
    QString key = {};
    QString mount = QStringLiteral("transit");
    QString nameSpace = {};
    /// CA certificates in PEM format. If empty, the system's root certificates are used.
    QByteArray caPem = {};

    [[nodiscard]] VaultTransitSettings clone() const
    {
        return {address, login.clone(), key, mount, nameSpace, caPem};
    }
};

/// SB_KMS_AWS_*
struct AwsKmsSettings
{
    QString region = {};
    QString keyId = {};
    /// If empty, the region's default AWS endpoint is used.
    QUrl endpoint = {};
    /// CA certificates in PEM format. If empty, the system's root certificates are used.
    QByteArray caPem = {};
    aws::CredentialSettings credentials = {};

    [[nodiscard]] AwsKmsSettings clone() const
    {
        return {region, keyId, endpoint, caPem, credentials.clone()};
    }
};

/// SB_KMS_PKCS11_*
struct Pkcs11Settings
{
    /// Path of the shared library.
    QString module = {};
    QString tokenLabel = {};
    core::SecretBytes pin = {};
    QString keyLabel = {};

    [[nodiscard]] Pkcs11Settings clone() const
    {
        return {module, tokenLabel, pin.clone(), keyLabel};
    }
};

struct KmsSettings
{
    KmsBackend backend = KmsBackend::Local;
    /// True if SB_KMS_BACKEND is set explicitly, which production requires.
    bool isBackendChosen = false;
    VaultTransitSettings vault = {};
    AwsKmsSettings aws = {};
    Pkcs11Settings pkcs11 = {};
    /// Time limit for one call to a remote KMS, including all retries.
    std::chrono::milliseconds timeout{5'000};
    /// The readiness check reuses its last KMS result for this long.
    std::chrono::milliseconds checkInterval{10'000};
};

} // namespace sb::config
