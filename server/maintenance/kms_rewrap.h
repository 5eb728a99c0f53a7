// Re-encrypts stored values with the current key of the key service while the server runs. The
// batches are independent, so the work can be interrupted and resumed.
#pragma once

#include "server/maintenance/stored_key_repository.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::services {

class KmsRewrap
{
public:
    KmsRewrap(const UnitOfWork &unitOfWork, crypto::Kms &kms) : m_unitOfWork(unitOfWork), m_kms(kms)
    {}

    /// Fails with Unavailable if the key service is down. Like `rewrap`, fails with WrongState if
    /// the service's key was replaced by a different key with the same name.
    [[nodiscard]] core::Result<api::KmsStatus> status() const;
    /// Re-encrypts up to `limit` values and up to `limit` second-factor secrets after the given ID.
    /// The last batch also includes the endpoint tokens and the fingerprint key. Rows that are
    /// concurrently changed or locked are skipped. Returns Unavailable and changes nothing if the
    /// key service is unavailable.
    [[nodiscard]] core::Result<api::Rewrapped> rewrap(const domain::CallContext &call,
                                                      const QUuid &after, int limit) const;

private:
    struct OutdatedToken
    {
        api::ArgocdEndpoint endpoint = {};
        storage::SealedToken token = {};
    };

    struct Outdated
    {
        std::vector<domain::SecretWrap> wraps = {};
        std::vector<storage::SealedTotpSecret> secondFactors = {};
        std::vector<OutdatedToken> tokens = {};
        std::optional<storage::WrappedKey> fingerprintKey = {};
        QByteArray fingerprintProof = {};
        std::optional<QUuid> next = {};
    };

    /// `keyBefore` is the wrapped data key that we read. The row is only replaced if it still
    /// contains this key.
    struct MovedWrap
    {
        domain::SecretWrap now = {};
        QByteArray keyBefore = {};
    };

    struct MovedSecondFactor
    {
        storage::SealedTotpSecret now = {};
        QByteArray keyBefore = {};
    };

    struct MovedToken
    {
        QUuid endpointId = {};
        storage::SealedToken now = {};
        QByteArray keyBefore = {};
    };

    struct SealedAnew
    {
        std::vector<MovedWrap> wraps = {};
        std::vector<MovedSecondFactor> secondFactors = {};
        std::vector<MovedToken> tokens = {};
        std::optional<storage::WrappedKey> fingerprintKey = {};
        int failed = 0;
    };

    [[nodiscard]] core::Result<storage::CurrentKey> currentKey() const;
    [[nodiscard]] core::Result<Outdated> findOutdated(const storage::CurrentKey &key,
                                                      const QUuid &after, int limit) const;
    [[nodiscard]] core::Result<SealedAnew> sealAnew(const Outdated &outdated) const;
    [[nodiscard]] core::Result<void>
    sealSecondFactors(const std::vector<storage::SealedTotpSecret> &secrets, SealedAnew &all) const;
    [[nodiscard]] core::Result<void> sealTokens(const std::vector<OutdatedToken> &tokens,
                                                SealedAnew &all) const;
    [[nodiscard]] core::Result<void> sealFingerprintKey(const Outdated &outdated,
                                                        SealedAnew &all) const;
    /// Returns whether the key service itself is unavailable, rather than just unable to decrypt
    /// one row.
    [[nodiscard]] bool isKmsDown(const core::Error &error) const;
    [[nodiscard]] api::KmsStatus readStatus(storage::Transaction &tx,
                                            const storage::CurrentKey &key) const;
    /// Returns nullopt when the row cannot be decrypted.
    template <typename Binding>
    [[nodiscard]] core::Result<std::optional<crypto::StoredEnvelope>>
    sealAnew(const Binding &binding, const crypto::StoredEnvelope &before) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
};

} // namespace sb::services
