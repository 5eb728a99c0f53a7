// KMS backend for AWS KMS (`SB_KMS_BACKEND=aws-kms`).
#pragma once

#include "server/config/kms_settings.h"
#include "server/kms/kms_channel.h"
#include "server/platform/crypto/kms.h"
#include "shared/outbound/aws/json_client.h"

namespace sb::kms {

class AwsKms final : public crypto::Kms
{
public:
    /// `settings` must be complete. Doesn't call AWS. Tests can override the clock with `now`.
    explicit AwsKms(
        config::AwsKmsSettings settings, CallTimes times = {},
        aws::JsonClient::Now now = [] { return QDateTime::currentDateTimeUtc(); });

    /// The returned key id is `aws-kms:REGION:ARN`. It names the key itself, not the configured
    /// alias.
    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override;
    /// Uses the region and key in `keyId`, not the configured ones.
    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override;
    /// Returns `aws-kms:REGION:KEY` as configured.
    [[nodiscard]] QString currentKeyId() const override;

private:
    [[nodiscard]] core::Result<outbound::HttpsResponse>
    call(const QByteArray &operation, const QString &region, const QByteArray &body);

    QString m_region;
    QString m_keyId;
    aws::JsonClient m_aws;
    KmsChannel m_channel;
};

} // namespace sb::kms
