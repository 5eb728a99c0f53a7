// KMS backend for HashiCorp Vault's transit engine (`SB_KMS_BACKEND=vault-transit`).
#pragma once

#include "server/config/kms_settings.h"
#include "server/kms/kms_channel.h"
#include "server/platform/crypto/kms.h"
#include "shared/outbound/vault/session.h"

namespace sb::kms {

class VaultTransitKms final : public crypto::Kms
{
public:
    /// `settings` must be complete. Makes no call to Vault.
    explicit VaultTransitKms(config::VaultTransitSettings settings, CallTimes times = {});

    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override;
    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override;
    /// Returns `vault-transit:MOUNT/KEY`.
    [[nodiscard]] QString currentKeyId() const override;
    /// Returns the key version at the start of the wrapped form: `vault:vN:`.
    [[nodiscard]] QByteArray generationMark(const QByteArray &wrapped) const override;

    /// Returns when the configured token expires, or std::nullopt for the other login methods,
    /// where the server can simply log in again.
    [[nodiscard]] std::optional<core::Timestamp> accessEnd() const override;

    /// Asks Vault whether the configured token has the `root` policy, and returns true only if
    /// Vault confirms it. Tokens obtained by logging in never have that policy.
    [[nodiscard]] bool hasRootToken() const;

    /// Logs in if a login is due. Returns the error message while Vault rejects the secret ID, and
    /// otherwise an empty string. Any other error is reported the next time a key is used.
    [[nodiscard]] QString trySecretId();

private:
    [[nodiscard]] outbound::HttpsRequest requestFor(const QString &path,
                                                    const core::SecretBytes &token) const;
    [[nodiscard]] vault::Send sender() const;
    /// Sends an authenticated PUT. Fails with Unavailable and the cause if Vault accepts none of
    /// this server's tokens.
    [[nodiscard]] core::Result<outbound::HttpsResponse> put(const QString &path,
                                                            const QByteArray &body);

    config::VaultTransitSettings m_settings;
    outbound::HttpsClient m_client;
    KmsChannel m_channel;
    std::chrono::milliseconds m_oneTry;
    vault::Session m_session;
};

} // namespace sb::kms
