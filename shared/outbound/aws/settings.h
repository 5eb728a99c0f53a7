// Settings of calls to AWS services.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QByteArray>
#include <QString>
#include <QUrl>

namespace sb::process {
class SettingSource;
}

namespace sb::aws {

/// Sources of AWS credentials, set with the standard AWS_* variables. The first available source is
/// used.
struct CredentialSettings
{
    QString accessKeyId = {};
    core::SecretBytes secretAccessKey = {};
    core::SecretBytes sessionToken = {};
    QString roleArn = {};
    QString roleSessionName = {};
    QString webIdentityTokenFile = {};
    /// Overrides the region's STS endpoint.
    QUrl stsEndpoint = {};
    QString sharedFile = {};
    QString configFile = {};
    QString profile = QStringLiteral("default");
    /// True if AWS_PROFILE is set. A missing profile file is then an error.
    bool isProfileNamed = false;
    /// Credentials endpoint of the container (ECS, EKS).
    QUrl containerUrl = {};
    core::SecretBytes containerToken = {};
    QString containerTokenFile = {};
    /// Instance metadata service (IMDSv2). Empty if disabled.
    QUrl metadataUrl = QUrl(QStringLiteral("http://169.254.169.254"));

    [[nodiscard]] CredentialSettings clone() const
    {
        return {.accessKeyId = accessKeyId,
                .secretAccessKey = secretAccessKey.clone(),
                .sessionToken = sessionToken.clone(),
                .roleArn = roleArn,
                .roleSessionName = roleSessionName,
                .webIdentityTokenFile = webIdentityTokenFile,
                .stsEndpoint = stsEndpoint,
                .sharedFile = sharedFile,
                .configFile = configFile,
                .profile = profile,
                .isProfileNamed = isProfileNamed,
                .containerUrl = containerUrl,
                .containerToken = containerToken.clone(),
                .containerTokenFile = containerTokenFile,
                .metadataUrl = metadataUrl};
    }
};

struct Settings
{
    QString region = {};
    /// If empty, AWS's endpoint for the region is used.
    QUrl endpoint = {};
    /// CA certificates in PEM format. If empty, the system's root certificates are used.
    QByteArray caPem = {};
    /// The name of the setting that `caPem` came from.
    QString caSetting = {};
    CredentialSettings credentials = {};
};

/// Reads the AWS_* variables. `program` is used as the role session name unless
/// AWS_ROLE_SESSION_NAME is set.
[[nodiscard]] CredentialSettings readCredentialSettings(process::SettingSource &settings,
                                                        const QString &program);

/// Returns the region as AWS's own tools find it: AWS_REGION, AWS_DEFAULT_REGION, or the profile's
/// region. Returns an empty string if there is none.
[[nodiscard]] QString findRegion(process::SettingSource &settings, const CredentialSettings &from);

} // namespace sb::aws
