#include "server/execution/wrap_exchange.h"

#include "server/agents/agent_repository.h"
#include "server/agents/job_repository.h"
#include "server/agents/job_state.h"
#include "server/execution/database_user_jobs.h"
#include "server/locks/lock_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/expiry.h"
#include "server/requests/key_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using storage::Transaction;

namespace {

/// An issued data key can be used for this long.
constexpr int dekValidSeconds = 600;
/// Maximum number of keys that an agent may post for a read without a key list.
constexpr int maxKeysOfOpenRead = 1000;

crypto::WrapBinding bindingOf(const domain::SecretWrap &wrap)
{
    return {.wrapId = wrap.id, .requestId = wrap.requestId, .keyName = wrap.keyName};
}

QByteArray hashOf(const SecretBytes &value)
{
    return crypto::sha256(value.span()).toHex();
}

/// Returns the error for a caller who holds no live claim on the request's job. An agent that never
/// held the job gets NotFound, which reveals nothing. An agent that held it gets the reason.
core::Failure jobNotHeld(Transaction &tx, const domain::CallContext &call,
                         const domain::AccessRequest &request, const QString &action)
{
    const auto refused = [&](ErrorCode code, const QString &message) {
        return auditedRefusal({.code = code, .message = message}, action,
                              requestResource(request.id), request.id);
    };
    const auto job = request.jobId ? storage::jobs::find(tx, *request.jobId) : std::nullopt;
    if (!job || job->claimedBy != call.actor.id)
        return refused(ErrorCode::NotFound, u"There is no wrap with this ID."_s);
    // The status `expired` means that the request was stopped or has expired.
    if (domain::isLive(job->status) || job->status == api::JobStatus::Expired)
        return refused(ErrorCode::ClaimLost, u"This job is no longer assigned to this agent."_s);
    return refused(ErrorCode::WrongState, u"The request for this wrap has not been approved."_s);
}

} // namespace

/// Returns the wrap that the caller may fetch now, with its job.
Result<WrapExchange::Claimed>
WrapExchange::fetchable(Transaction &tx, const domain::CallContext &call, const QUuid &wrapId,
                        const std::optional<QUuid> &claimId, Lock lock) const
{
    const QString retrieve = u"wrap.retrieve"_s;
    auto job = storage::jobs::findLeasedByWrap(tx, wrapId, call.actor.id, claimId, lock);
    auto wrap = job && lock == Lock::Row ? storage::wraps::findForUpdate(tx, wrapId)
                                         : storage::wraps::find(tx, wrapId);
    if (!wrap || (job && job->type != api::JobType::Patch))
        return notFound(u"wrap");
    if (!job) {
        const auto request = storage::requests::find(tx, wrap->requestId);
        if (!request || !request->isPatch())
            return notFound(u"wrap");
        return jobNotHeld(tx, call, *request, retrieve);
    }
    const auto allowed = domain::checkAgentFetch(*wrap, *job, claimId);
    if (!allowed)
        return auditedRefusal(allowed.error(), retrieve, wrapResource(wrapId), wrap->requestId);
    return Claimed{.job = std::move(*job), .wrap = std::move(*wrap), .kind = *allowed};
}

Result<FetchedWrap> WrapExchange::fetch(const domain::CallContext &call, const QUuid &wrapId,
                                        const std::optional<QUuid> &claimId) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<FetchedWrap>> {
        const auto claimed = fetchable(tx, call, wrapId, claimId, Lock::Row);
        if (!claimed)
            return failure(claimed);
        auto opened = open(tx, call.actor.id, claimed->wrap);
        if (!opened)
            return failure(opened);

        storage::wraps::markConsumedByAgent(tx, wrapId, call.actor.id, *claimed->job.claimId);
        if (!claimed->job.claimUsed)
            storage::jobs::markUsed(tx, claimed->job.id);
        return Audited<FetchedWrap>(std::move(*opened),
                                    AuditEvent{.action = domain::auditAction(claimed->kind),
                                               .resource = wrapResource(wrapId),
                                               .correlationId = claimed->wrap.requestId});
    });
}

Result<void> WrapExchange::probe(const domain::CallContext &call, const QUuid &wrapId,
                                 const std::optional<QUuid> &claimId) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<void> {
        const auto claimed = fetchable(tx, call, wrapId, claimId, Lock::None);
        if (!claimed)
            return failure(claimed);
        return {};
    });
}

Result<FetchedWrap> WrapExchange::open(Transaction &tx, const QUuid &agentId,
                                       const domain::SecretWrap &wrap) const
{
    auto value = crypto::openFromStorage(m_kms, bindingOf(wrap),
                                         {.ciphertext = wrap.encryptedValue,
                                          .nonce = wrap.nonce,
                                          .wrappedKey = wrap.dataKeyCiphertext,
                                          .kmsKeyId = wrap.kmsKeyId});
    if (!value)
        return failure(value);
    FetchedWrap fetched{.wrapId = wrap.id,
                        .requestId = wrap.requestId,
                        .keyName = wrap.keyName,
                        .byteLength = wrap.byteLength,
                        .contentHash = hashOf(*value)};
    const QByteArray publicKey = storage::agents::publicKeyOf(tx, agentId);
    if (!publicKey.isEmpty()) {
        auto sealed = crypto::sealEnvelope(publicKey, *value);
        if (!sealed)
            return failure(sealed);
        fetched.sealed = std::move(*sealed);
    } else {
        fetched.value = std::move(*value);
    }
    return fetched;
}

Result<crypto::DataKey> WrapExchange::issueDek(const domain::CallContext &call) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<crypto::DataKey>> {
        auto key = m_kms.generateDataKey();
        if (!key)
            return failure(key);
        storage::agents::rememberDek(tx,
                                     {.fingerprint = m_fingerprintKey.ofDataKey(key->wrapped),
                                      .kmsKeyId = key->keyId,
                                      .kmsMark = m_kms.generationMark(key->wrapped)},
                                     call.actor.id, dekValidSeconds);
        AuditEvent event{.action = u"dek.issue"_s,
                         .resource = u"agent:"_s + call.actor.id.toString(QUuid::WithoutBraces),
                         .metadata = {{u"kms_key_id"_s, key->keyId}}};
        return Audited<crypto::DataKey>(std::move(*key), std::move(event));
    });
}

Result<StoredWrap> WrapExchange::post(const domain::CallContext &call,
                                      const PostedWrap &posted) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<StoredWrap>> {
        const auto request = storage::requests::find(tx, posted.requestId);
        if (!request)
            return notFound(u"wrap");
        const auto job = storage::jobs::findLeasedByRequestForUpdate(tx, request->id, call.actor.id,
                                                                     posted.claimId);
        if (!job)
            return jobNotHeld(tx, call, *request, u"wrap.create"_s);
        if (request->type != domain::RequestType::Read)
            return failure(ErrorCode::InvalidField, u"must be the ID of a read request"_s,
                           u"/request_id"_s);
        if (const auto known = checkKey(tx, *request, posted.keyName); !known)
            return failure(known);
        if (const auto recorded = checkUserIsRecorded(tx, *job, posted.claimId); !recorded)
            return failure(recorded);
        const auto value = openPosted(tx, call.actor.id, posted);
        if (!value)
            return failure(value);
        auto stored = store(tx, *request, posted.keyName, *value);
        if (!stored)
            return failure(stored);

        if (!job->claimUsed)
            storage::jobs::markUsed(tx, job->id);
        AuditEvent event{
            .action = u"wrap.create"_s,
            .resource = wrapResource(stored->wrapId),
            .metadata = {{u"key_name"_s, stored->keyName},
                         {u"byte_length"_s, stored->byteLength},
                         {u"ttl_seconds"_s, domain::revealTtlSeconds(request->snapshot)}},
            .correlationId = request->id};
        return Audited<StoredWrap>(std::move(*stored), std::move(event));
    });
}

Result<void> WrapExchange::checkKey(Transaction &tx, const domain::AccessRequest &request,
                                    const QString &keyName) const
{
    if (const auto wellFormed = domain::checkPostedKeyName(keyName); !wellFormed)
        return failure(ErrorCode::InvalidField, wellFormed.error().message, u"/key_name"_s);
    if (!request.targetKeys.isEmpty()) {
        if (request.targetKeys.contains(keyName))
            return {};
        return failure(ErrorCode::InvalidField, u"The request does not include this key."_s,
                       u"/key_name"_s);
    }
    const auto wraps = storage::wraps::listByRequest(tx, request.id);
    const bool known = std::ranges::contains(wraps, keyName, &domain::SecretWrap::keyName);
    if (!known && wraps.size() >= maxKeysOfOpenRead)
        return failure(ErrorCode::InvalidField, u"A read request can return at most 1,000 keys."_s,
                       u"/key_name"_s);
    return {};
}

/// Returns the plaintext of a posted value. Marks the data key of an envelope as used.
Result<SecretBytes> WrapExchange::openPosted(Transaction &tx, const QUuid &agentId,
                                             const PostedWrap &posted) const
{
    if (posted.value)
        return posted.value->clone();
    const crypto::DekEnvelope &envelope = posted.envelope.value();
    const auto spending =
        storage::agents::spendDek(tx, m_fingerprintKey.ofDataKey(envelope.dekCiphertext), agentId);
    switch (spending.use) {
    case storage::agents::DekUse::Spent:
        return failure(ErrorCode::DekSpent,
                       u"This data key has already been used. Request a new one."_s);
    case storage::agents::DekUse::Unknown:
        return failure(ErrorCode::InvalidField,
                       u"must be an unexpired data key that was issued to this agent"_s,
                       u"/envelope/dek_ciphertext"_s);
    case storage::agents::DekUse::Now:
        break;
    }
    // Use the stored key ID, not the one from the agent: it selects the key, and for some key
    // services also the region.
    const auto key = m_kms.decryptDataKey(envelope.dekCiphertext, spending.kmsKeyId.isEmpty()
                                                                      ? m_kms.currentKeyId()
                                                                      : spending.kmsKeyId);
    // This server issued the data key, so failing to decrypt it points to a KMS problem.
    const auto kmsFault = [](const core::Error &fault) {
        return failure(core::Error{
            .code = ErrorCode::Unavailable,
            .message = u"The key service cannot decrypt the data key right now. Try again."_s,
            .internal = fault.message,
            .retryAfterSeconds = 30});
    };
    if (!key)
        return kmsFault(key.error());
    auto value = crypto::openDekEnvelope(*key, envelope);
    if (!value) {
        if (const auto works = crypto::tryKms(m_kms); !works)
            return kmsFault(works.error());
        return failure(ErrorCode::InvalidField, u"must be encrypted with the data key"_s,
                       u"/envelope/ciphertext"_s);
    }
    return value;
}

Result<StoredWrap> WrapExchange::store(Transaction &tx, const domain::AccessRequest &request,
                                       const QString &keyName, const SecretBytes &value) const
{
    if (value.size() > domain::maxValueBytes + domain::sealBytesOf(request))
        return failure(ErrorCode::InvalidField, u"A value cannot exceed 1 MiB."_s, u"/key_name"_s);
    domain::SecretWrap wrap{.id = QUuid::createUuid(),
                            .requestId = request.id,
                            .keyName = keyName,
                            .byteLength = static_cast<int>(value.size())};
    auto envelope = crypto::sealForStorage(m_kms, bindingOf(wrap), value.span());
    if (!envelope)
        return failure(envelope);
    wrap.encryptedValue = envelope->ciphertext;
    wrap.nonce = envelope->nonce;
    wrap.dataKeyCiphertext = envelope->wrappedKey;
    wrap.kmsKeyId = envelope->kmsKeyId;

    storage::wraps::supersede(tx, request.id, keyName);
    storage::wraps::insert(tx, {&wrap, 1}, domain::revealTtlSeconds(request.snapshot));
    const auto stored = storage::wraps::find(tx, wrap.id);
    return StoredWrap{.wrapId = wrap.id,
                      .requestId = request.id,
                      .keyName = keyName,
                      .byteLength = wrap.byteLength,
                      .contentHash = hashOf(value),
                      .expiresAt = stored.value().expiresAt};
}

} // namespace sb::services
