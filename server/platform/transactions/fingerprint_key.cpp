#include "server/platform/transactions/fingerprint_key.h"

#include "server/platform/crypto/storage_envelope.h"
#include "shared/crypto/aes_gcm.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using core::SecretBytes;
using storage::Transaction;
using storage::WrappedKey;

namespace {

const QString keyResource = QStringLiteral("fingerprint_key:1");

QByteArray proofOf(const SecretBytes &key)
{
    return crypto::fingerprint(key, crypto::FingerprintUse::KeyItself, {});
}

core::Failure wrongKeyError()
{
    return failure(core::ErrorCode::InvalidValue,
                   u"The fingerprint key belongs to another database."_s);
}

/// Returns the database's stored proof. If there is none yet, stores `proof`. In other words, a
/// database without a proof accepts whichever key the first server start finds.
Result<QByteArray> keptProof(const UnitOfWork &unitOfWork, const domain::CallContext &system,
                             const QByteArray &proof)
{
    return unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<QByteArray>> {
        if (const auto known = storage::fingerprint_keys::findProof(tx))
            return MaybeAudited<QByteArray>{.value = *known};
        if (!storage::fingerprint_keys::insertProof(tx, proof))
            return MaybeAudited<QByteArray>{.value =
                                                storage::fingerprint_keys::findProof(tx).value()};
        return MaybeAudited<QByteArray>{
            .value = proof,
            .events = {{.action = u"fingerprint_key.prove"_s, .resource = keyResource}}};
    });
}

/// Returns the nonce, followed by the ciphertext.
QByteArray sealedUnder(const SecretBytes &key, const SecretBytes &plain)
{
    const QByteArray nonce = crypto::randomNonce();
    return nonce + crypto::aesGcmSeal(key.span(), nonce, {}, plain.span()).value();
}

Result<SecretBytes> openedUnder(const SecretBytes &key, QByteArrayView sealed)
{
    const qsizetype size = std::min<qsizetype>(sealed.size(), crypto::aesGcmNonceBytes);
    return crypto::aesGcmOpen(key.span(), sealed.first(size), {}, sealed.sliced(size));
}

/// Appends a marker, and then zeros up to the next multiple of 256 bytes.
SecretBytes withPadding(const SecretBytes &bytes)
{
    constexpr std::size_t step = 256;
    SecretBytes result((bytes.size() / step + 1) * step);
    std::ranges::fill_n(result.data(), static_cast<std::ptrdiff_t>(result.size()), 0);
    *std::ranges::copy(bytes.span(), result.data()).out = 1;
    return result;
}

SecretBytes withoutPadding(const SecretBytes &bytes)
{
    return SecretBytes::copyOf(bytes.view().substr(0, bytes.view().find_last_not_of('\0')));
}

} // namespace

Result<FingerprintKey> FingerprintKey::open(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                                            const domain::CallContext &system)
{
    const auto stored =
        unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<WrappedKey>> {
            if (const auto known = storage::fingerprint_keys::find(tx))
                return MaybeAudited<WrappedKey>{.value = *known};
            const auto made = kms.generateDataKey();
            if (!made)
                return failure(made);
            const WrappedKey mine{.wrapped = made->wrapped, .kmsKeyId = made->keyId};
            if (!storage::fingerprint_keys::insert(tx, mine))
                return MaybeAudited<WrappedKey>{.value =
                                                    storage::fingerprint_keys::find(tx).value()};
            if (!storage::fingerprint_keys::insertProof(tx, proofOf(made->plaintext)))
                return wrongKeyError();
            return MaybeAudited<WrappedKey>{
                .value = mine,
                .events = {{.action = u"fingerprint_key.make"_s,
                            .resource = keyResource,
                            .metadata = {{u"kms_key_id"_s, made->keyId}}}}};
        });
    if (!stored)
        return failure(stored);
    auto key = unwrap(kms, *stored);
    if (!key)
        return failure(key);
    const QByteArray proof = proofOf(*key);
    const auto kept = keptProof(unitOfWork, system, proof);
    if (!kept)
        return failure(kept);
    if (*kept != proof)
        return wrongKeyError();
    return FingerprintKey(std::move(*key));
}

storage::SigningSecrets FingerprintKey::ofSigningSecrets(const SecretBytes &current,
                                                         const SecretBytes &previous) const
{
    const auto of = [this](const SecretBytes &secret) {
        return crypto::fingerprint(
            m_key, crypto::FingerprintUse::SigningSecret,
            QByteArrayView(secret.data(), static_cast<qsizetype>(secret.size())));
    };
    return {.current = of(current), .previous = of(previous)};
}

SecretBytes FingerprintKey::keyFor(crypto::FingerprintUse use, QByteArrayView owner) const
{
    QByteArray key = crypto::fingerprint(m_key, use, owner);
    return SecretBytes::takeFrom(key);
}

QByteArray FingerprintKey::sealRefreshToken(const QUuid &userId, const SecretBytes &token) const
{
    return sealedUnder(keyFor(crypto::FingerprintUse::RefreshTokenKey, userId.toRfc4122()), token);
}

Result<SecretBytes> FingerprintKey::openRefreshToken(const QUuid &userId,
                                                     const QByteArray &sealed) const
{
    return openedUnder(keyFor(crypto::FingerprintUse::RefreshTokenKey, userId.toRfc4122()), sealed);
}

QByteArray FingerprintKey::sealInvitationLink(const QString &email, const SecretBytes &link) const
{
    return sealedUnder(keyFor(crypto::FingerprintUse::InvitationLinkKey, email.toUtf8()), link);
}

Result<SecretBytes> FingerprintKey::openInvitationLink(const QString &email,
                                                       const QByteArray &sealed) const
{
    return openedUnder(keyFor(crypto::FingerprintUse::InvitationLinkKey, email.toUtf8()), sealed);
}

QByteArray FingerprintKey::sealCheckResult(const QUuid &wrapId, const SecretBytes &result) const
{
    return sealedUnder(keyFor(crypto::FingerprintUse::CheckResultKey, wrapId.toRfc4122()), result);
}

Result<SecretBytes> FingerprintKey::openCheckResult(const QUuid &wrapId,
                                                    const QByteArray &sealed) const
{
    return openedUnder(keyFor(crypto::FingerprintUse::CheckResultKey, wrapId.toRfc4122()), sealed);
}

QByteArray FingerprintKey::sealPlainValues(const QUuid &secretId, const QString &version,
                                           const SecretBytes &values) const
{
    const QByteArray owner = secretId.toRfc4122() + version.toUtf8();
    return sealedUnder(keyFor(crypto::FingerprintUse::PlainValuesKey, owner), withPadding(values));
}

Result<SecretBytes> FingerprintKey::openPlainValues(const QUuid &secretId, const QString &version,
                                                    const QByteArray &sealed) const
{
    const QByteArray owner = secretId.toRfc4122() + version.toUtf8();
    return openedUnder(keyFor(crypto::FingerprintUse::PlainValuesKey, owner), sealed)
        .transform(withoutPadding);
}

QByteArray FingerprintKey::sealNewPlainValue(const QUuid &wrapId, const SecretBytes &value) const
{
    return sealedUnder(keyFor(crypto::FingerprintUse::NewPlainValueKey, wrapId.toRfc4122()),
                       withPadding(value));
}

Result<SecretBytes> FingerprintKey::openNewPlainValue(const QUuid &wrapId,
                                                      const QByteArray &sealed) const
{
    return openedUnder(keyFor(crypto::FingerprintUse::NewPlainValueKey, wrapId.toRfc4122()), sealed)
        .transform(withoutPadding);
}

Result<SecretBytes> FingerprintKey::unwrap(crypto::Kms &kms, const WrappedKey &stored)
{
    auto dataKey = kms.decryptDataKey(stored.wrapped, stored.kmsKeyId);
    if (!dataKey || stored.sealed.isEmpty())
        return dataKey;
    return crypto::openFromStorage(kms, crypto::FingerprintKeyBinding{},
                                   {.ciphertext = stored.sealed,
                                    .nonce = stored.nonce,
                                    .wrappedKey = stored.wrapped,
                                    .kmsKeyId = stored.kmsKeyId});
}

Result<WrappedKey> FingerprintKey::wrapAnew(crypto::Kms &kms, const WrappedKey &stored,
                                            const QByteArray &proof)
{
    const auto key = unwrap(kms, stored);
    if (!key)
        return failure(key);
    if (proofOf(*key) != proof)
        return wrongKeyError();
    const auto sealed = crypto::sealForStorage(kms, crypto::FingerprintKeyBinding{}, key->span());
    if (!sealed)
        return failure(sealed);
    return WrappedKey{.wrapped = sealed->wrappedKey,
                      .kmsKeyId = sealed->kmsKeyId,
                      .sealed = sealed->ciphertext,
                      .nonce = sealed->nonce};
}

} // namespace sb::services
