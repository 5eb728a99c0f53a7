#include "server/maintenance/kms_rewrap.h"

#include "server/gitops/argocd_access.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using crypto::StoredEnvelope;
using storage::Transaction;

namespace {

/// Returns whether `one` sorts after `other` in PostgreSQL's UUID order.
bool isBehind(const QUuid &one, const QUuid &other)
{
    return one.toRfc4122() > other.toRfc4122();
}

bool isCurrent(const storage::WrappedKey &stored, const storage::CurrentKey &key)
{
    return stored.kmsKeyId == key.keyId && stored.wrapped.startsWith(key.mark);
}

} // namespace

/// Identifies the current key by generating a data key, because that's the only way to resolve
/// aliases and key versions.
Result<storage::CurrentKey> KmsRewrap::currentKey() const
{
    const auto probe = m_kms.generateDataKey();
    if (!probe)
        return failure(probe);
    const storage::CurrentKey key{.keyId = probe->keyId,
                                  .mark = m_kms.generationMark(probe->wrapped)};
    // A key that was deleted and recreated has the same name and version as the lost one, so check
    // that it can decrypt the stored key.
    const auto stored = m_unitOfWork.readOnce(storage::fingerprint_keys::find);
    if (!stored || !isCurrent(*stored, key))
        return key;
    const auto opened = m_kms.decryptDataKey(stored->wrapped, stored->kmsKeyId);
    if (opened)
        return key;
    if (opened.error().code != core::ErrorCode::InvalidValue)
        return failure(opened);
    return failure(core::ErrorCode::WrongState,
                   u"The key service cannot decrypt the stored values because its key was replaced "
                   u"by another with the same name. Restore the old key. If it is permanently "
                   u"lost, follow “A lost key” in docs/backup.md."_s);
}

api::KmsStatus KmsRewrap::readStatus(Transaction &tx, const storage::CurrentKey &key) const
{
    api::KmsStatus status{.keyId = key.keyId,
                          .wraps = storage::stored_keys::countWraps(tx, key),
                          .endpointTokens = storage::stored_keys::countTokens(tx, key),
                          .secondFactors = storage::stored_keys::countSecondFactors(tx, key),
                          .issuedKeys = storage::stored_keys::countIssuedKeys(tx, key)};
    if (const auto stored = storage::fingerprint_keys::find(tx)) {
        ++(isCurrent(*stored, key) ? status.fingerprintKeys.current
                                   : status.fingerprintKeys.outdated);
        status.fingerprintKeyId = stored->kmsKeyId;
    }
    return status;
}

Result<api::KmsStatus> KmsRewrap::status() const
{
    const auto key = currentKey();
    if (!key)
        return failure(key);
    return m_unitOfWork.read(
        [&](Transaction &tx) -> Result<api::KmsStatus> { return readStatus(tx, *key); });
}

Result<api::Rewrapped> KmsRewrap::rewrap(const domain::CallContext &call, const QUuid &after,
                                         int limit) const
{
    const auto key = currentKey();
    if (!key)
        return failure(key);
    auto outdated = findOutdated(*key, after, limit);
    if (!outdated)
        return failure(outdated);
    // No rows are locked during the calls to the key service, because agents use the same rows.
    const auto sealed = sealAnew(*outdated);
    if (!sealed)
        return failure(sealed);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<api::Rewrapped>> {
        api::Rewrapped outcome{
            .keyId = key->keyId, .failed = sealed->failed, .next = outdated->next};
        for (const MovedWrap &wrap : sealed->wraps)
            outcome.wraps +=
                storage::stored_keys::replaceWrap(tx, wrap.now, wrap.keyBefore) ? 1 : 0;
        for (const MovedSecondFactor &factor : sealed->secondFactors)
            outcome.secondFactors +=
                storage::stored_keys::replaceSecondFactor(tx, factor.now, factor.keyBefore) ? 1 : 0;
        for (const MovedToken &token : sealed->tokens)
            outcome.endpointTokens +=
                storage::stored_keys::replaceToken(tx, token.endpointId, token.now, token.keyBefore)
                    ? 1
                    : 0;
        if (sealed->fingerprintKey &&
            storage::fingerprint_keys::replace(tx, *sealed->fingerprintKey,
                                               outdated->fingerprintKey->wrapped))
            outcome.fingerprintKeys = 1;
        if (!outcome.next) {
            const api::KmsStatus now = readStatus(tx, *key);
            outcome.remaining = now.wraps.outdated + now.endpointTokens.outdated +
                                now.secondFactors.outdated + now.fingerprintKeys.outdated +
                                now.issuedKeys.outdated;
        }
        MaybeAudited<api::Rewrapped> done{.value = outcome};
        if (outcome.wraps + outcome.secondFactors + outcome.endpointTokens +
                outcome.fingerprintKeys >
            0)
            done.events.push_back({.action = u"kms.rewrap"_s,
                                   .resource = u"kms:"_s + key->keyId,
                                   .metadata = {{u"wraps"_s, outcome.wraps},
                                                {u"second_factors"_s, outcome.secondFactors},
                                                {u"endpoint_tokens"_s, outcome.endpointTokens},
                                                {u"fingerprint_keys"_s, outcome.fingerprintKeys},
                                                {u"failed"_s, outcome.failed}}});
        return done;
    });
}

Result<KmsRewrap::Outdated> KmsRewrap::findOutdated(const storage::CurrentKey &key,
                                                    const QUuid &after, int limit) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<Outdated> {
        Outdated found{.wraps = storage::stored_keys::nextWraps(tx, key, after, limit),
                       .secondFactors =
                           storage::stored_keys::nextSecondFactors(tx, key, after, limit)};
        // Both tables share one cursor, so end the batch at the lower of their last IDs.
        const auto limitTo = [&](const auto &rows) {
            if (static_cast<int>(rows.size()) == limit &&
                (!found.next || isBehind(*found.next, rows.back().id)))
                found.next = rows.back().id;
        };
        limitTo(found.wraps);
        limitTo(found.secondFactors);
        if (found.next) {
            const auto isLater = [&](const auto &row) { return isBehind(row.id, *found.next); };
            std::erase_if(found.wraps, isLater);
            std::erase_if(found.secondFactors, isLater);
            return found;
        }
        for (const QUuid &id : storage::stored_keys::outdatedTokens(tx, key)) {
            const auto endpoint = storage::argocd_endpoints::find(tx, id);
            const auto token = storage::argocd_endpoints::findToken(tx, id);
            if (endpoint && token)
                found.tokens.push_back({.endpoint = *endpoint, .token = *token});
        }
        found.fingerprintKey = storage::fingerprint_keys::find(tx);
        if (found.fingerprintKey && isCurrent(*found.fingerprintKey, key))
            found.fingerprintKey.reset();
        found.fingerprintProof = storage::fingerprint_keys::findProof(tx).value_or(QByteArray());
        return found;
    });
}

Result<KmsRewrap::SealedAnew> KmsRewrap::sealAnew(const Outdated &outdated) const
{
    SealedAnew all;
    for (const domain::SecretWrap &wrap : outdated.wraps) {
        const auto sealed = sealAnew(crypto::WrapBinding{.wrapId = wrap.id,
                                                         .requestId = wrap.requestId,
                                                         .keyName = wrap.keyName},
                                     StoredEnvelope{.ciphertext = wrap.encryptedValue,
                                                    .nonce = wrap.nonce,
                                                    .wrappedKey = wrap.dataKeyCiphertext,
                                                    .kmsKeyId = wrap.kmsKeyId});
        if (!sealed)
            return failure(sealed);
        if (!*sealed) {
            ++all.failed;
            continue;
        }
        const StoredEnvelope &envelope = **sealed;
        all.wraps.push_back({.now = {.id = wrap.id,
                                     .encryptedValue = envelope.ciphertext,
                                     .nonce = envelope.nonce,
                                     .dataKeyCiphertext = envelope.wrappedKey,
                                     .kmsKeyId = envelope.kmsKeyId},
                             .keyBefore = wrap.dataKeyCiphertext});
    }
    if (const auto done = sealSecondFactors(outdated.secondFactors, all); !done)
        return failure(done);
    if (const auto done = sealTokens(outdated.tokens, all); !done)
        return failure(done);
    if (const auto done = sealFingerprintKey(outdated, all); !done)
        return failure(done);
    return all;
}

Result<void> KmsRewrap::sealSecondFactors(const std::vector<storage::SealedTotpSecret> &secrets,
                                          SealedAnew &all) const
{
    for (const storage::SealedTotpSecret &secret : secrets) {
        const auto sealed = sealAnew(crypto::TotpSecretBinding{.userId = secret.userId},
                                     StoredEnvelope{.ciphertext = secret.ciphertext,
                                                    .nonce = secret.nonce,
                                                    .wrappedKey = secret.wrappedKey,
                                                    .kmsKeyId = secret.kmsKeyId});
        if (!sealed)
            return failure(sealed);
        if (!*sealed) {
            ++all.failed;
            continue;
        }
        const StoredEnvelope &envelope = **sealed;
        all.secondFactors.push_back({.now = {.id = secret.id,
                                             .userId = secret.userId,
                                             .ciphertext = envelope.ciphertext,
                                             .nonce = envelope.nonce,
                                             .wrappedKey = envelope.wrappedKey,
                                             .kmsKeyId = envelope.kmsKeyId},
                                     .keyBefore = secret.wrappedKey});
    }
    return {};
}

Result<void> KmsRewrap::sealTokens(const std::vector<OutdatedToken> &tokens, SealedAnew &all) const
{
    for (const auto &[endpoint, token] : tokens) {
        const auto sealed =
            sealAnew(tokenBindingOf(endpoint), StoredEnvelope{.ciphertext = token.ciphertext,
                                                              .nonce = token.nonce,
                                                              .wrappedKey = token.wrappedKey,
                                                              .kmsKeyId = token.kmsKeyId});
        if (!sealed)
            return failure(sealed);
        if (!*sealed) {
            ++all.failed;
            continue;
        }
        const StoredEnvelope &envelope = **sealed;
        all.tokens.push_back({.endpointId = endpoint.id,
                              .now = {.ciphertext = envelope.ciphertext,
                                      .nonce = envelope.nonce,
                                      .wrappedKey = envelope.wrappedKey,
                                      .kmsKeyId = envelope.kmsKeyId},
                              .keyBefore = token.wrappedKey});
    }
    return {};
}

Result<void> KmsRewrap::sealFingerprintKey(const Outdated &outdated, SealedAnew &all) const
{
    if (!outdated.fingerprintKey)
        return {};
    auto moved =
        FingerprintKey::wrapAnew(m_kms, *outdated.fingerprintKey, outdated.fingerprintProof);
    if (moved)
        all.fingerprintKey = std::move(*moved);
    else if (isKmsDown(moved.error()))
        return failure(moved);
    else
        ++all.failed;
    return {};
}

/// Skips a row that cannot be decrypted. Fails when the key service becomes unavailable, which ends
/// the batch.
template <typename Binding>
Result<std::optional<StoredEnvelope>> KmsRewrap::sealAnew(const Binding &binding,
                                                          const StoredEnvelope &before) const
{
    const auto value = crypto::openFromStorage(m_kms, binding, before);
    if (!value) {
        if (isKmsDown(value.error()))
            return failure(value);
        return std::optional<StoredEnvelope>();
    }
    const auto sealed = crypto::sealForStorage(m_kms, binding, value->span());
    if (!sealed)
        return failure(sealed);
    return std::optional(*sealed);
}

bool KmsRewrap::isKmsDown(const core::Error &error) const
{
    return error.code == core::ErrorCode::Unavailable && !m_kms.generateDataKey();
}

} // namespace sb::services
