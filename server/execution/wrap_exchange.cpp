#include "server/execution/wrap_exchange.h"

#include "server/agents/agent_repository.h"
#include "server/agents/job_state.h"
#include "server/execution/database_user_jobs.h"
#include "server/execution/job_events.h"
#include "server/execution/read_values.h"
#include "server/platform/common/not_found.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/crypto/sha256.h"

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
/// Limits the values in one response, because agents' calls never wait for room in the memory
/// budget. The largest value fits.
constexpr qint64 maxFetchedBytes = qint64{2} * 1024 * 1024;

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

/// Checks that the caller holds a live lease on the job under this claim.
Result<void> checkLeaseIsHeld(Transaction &tx, const domain::CallContext &call, const api::Job &job,
                              const QUuid &claimId, const QString &action)
{
    if (job.status != api::JobStatus::Claimed || job.claimedBy != call.actor.id ||
        job.claimId != claimId || storage::jobs::leaseHasLapsed(tx, job.id))
        return claimLost(job, action);
    return {};
}

Result<api::Job> heldPatch(Transaction &tx, const domain::CallContext &call,
                           const ClaimOfJob &claim, storage::jobs::Lock lock)
{
    auto job = lock == storage::jobs::Lock::Row ? storage::jobs::findForUpdate(tx, claim.jobId)
                                                : storage::jobs::find(tx, claim.jobId);
    if (!job)
        return notFound(u"job");
    if (const auto held = checkLeaseIsHeld(tx, call, *job, claim.claimId, u"wrap.retrieve"_s);
        !held)
        return failure(held);
    if (job->type != api::JobType::Patch)
        return failure(ErrorCode::WrongState, u"Only a patch job has values to fetch."_s);
    return std::move(*job);
}

struct WrapWithJob
{
    api::Job job = {};
    domain::SecretWrap wrap = {};
};

/// Returns a wrap of a patch whose job the caller holds.
Result<WrapWithJob> heldWrap(Transaction &tx, const domain::CallContext &call, const QUuid &wrapId,
                             const std::optional<QUuid> &claimId, storage::jobs::Lock lock)
{
    auto job = storage::jobs::findLeasedByWrap(tx, wrapId, call.actor.id, claimId, lock);
    auto wrap = job && lock == storage::jobs::Lock::Row ? storage::wraps::findForUpdate(tx, wrapId)
                                                        : storage::wraps::find(tx, wrapId);
    if (!wrap || (job && job->type != api::JobType::Patch))
        return notFound(u"wrap");
    if (job)
        return WrapWithJob{.job = std::move(*job), .wrap = std::move(*wrap)};
    const auto request = storage::requests::find(tx, wrap->requestId);
    if (!request || !request->isPatch())
        return notFound(u"wrap");
    return jobNotHeld(tx, call, *request, u"wrap.retrieve"_s);
}

/// Returns the audit event for fetching the wrap, if that is allowed.
Result<AuditEvent> fetchEventOf(const domain::SecretWrap &wrap, const api::Job &job,
                                const std::optional<QUuid> &claimId)
{
    const auto kind = domain::checkAgentFetch(wrap, job, claimId);
    if (!kind)
        return auditedRefusal(kind.error(), u"wrap.retrieve"_s, wrapResource(wrap.id),
                              wrap.requestId);
    return AuditEvent{.action = domain::auditAction(*kind),
                      .resource = wrapResource(wrap.id),
                      .correlationId = wrap.requestId};
}

/// `publicKey` is empty if the agent hasn't registered one.
Result<FetchedWrap> openForAgent(crypto::WrapOpener &opener, const domain::SecretWrap &wrap,
                                 const QByteArray &publicKey)
{
    auto value = openValue(opener, wrap);
    if (!value)
        return failure(value);
    FetchedWrap fetched{.wrapId = wrap.id,
                        .requestId = wrap.requestId,
                        .keyName = wrap.keyName,
                        .byteLength = wrap.byteLength,
                        .contentHash = hashOf(*value)};
    if (publicKey.isEmpty()) {
        fetched.value = std::move(*value);
        return fetched;
    }
    auto sealed = crypto::sealEnvelope(publicKey, *value);
    if (!sealed)
        return failure(sealed);
    fetched.sealed = std::move(*sealed);
    return fetched;
}

} // namespace

Result<WrapExchange::HandedOut>
WrapExchange::handOut(Transaction &tx, const api::Job &job, const std::optional<QUuid> &claimId,
                      std::span<const domain::SecretWrap> wraps) const
{
    HandedOut handed({}, std::vector<AuditEvent>());
    if (wraps.empty())
        return handed;
    const QUuid agentId = job.claimedBy.value();
    const QByteArray publicKey = storage::agents::publicKeyOf(tx, agentId);
    crypto::WrapOpener opener(m_kms);
    QList<QUuid> ids;
    for (const domain::SecretWrap &wrap : wraps) {
        auto event = fetchEventOf(wrap, job, claimId);
        auto fetched = event ? openForAgent(opener, wrap, publicKey) : failure(event);
        if (!fetched)
            return failure(fetched);
        handed.value.push_back(std::move(*fetched));
        handed.events.push_back(std::move(*event));
        ids.append(wrap.id);
    }
    storage::wraps::markConsumedByAgent(tx, ids, agentId, job.claimId.value());
    return handed;
}

Result<FetchedWrap> WrapExchange::fetch(const domain::CallContext &call, const QUuid &wrapId,
                                        const std::optional<QUuid> &claimId) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<FetchedWrap>> {
        const auto held = heldWrap(tx, call, wrapId, claimId, storage::jobs::Lock::Row);
        if (!held)
            return failure(held);
        auto handed = handOut(tx, held->job, claimId, {&held->wrap, 1});
        if (!handed)
            return failure(handed);
        if (!held->job.claimUsed)
            storage::jobs::markUsed(tx, held->job.id);
        return Audited<FetchedWrap>(std::move(handed->value.front()), std::move(handed->events));
    });
}

Result<void> WrapExchange::probe(const domain::CallContext &call, const QUuid &wrapId,
                                 const std::optional<QUuid> &claimId) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<void> {
        const auto held = heldWrap(tx, call, wrapId, claimId, storage::jobs::Lock::None);
        const auto allowed = held ? fetchEventOf(held->wrap, held->job, claimId) : failure(held);
        return allowed ? Result<void>() : failure(allowed);
    });
}

Result<std::vector<FetchedWrap>> WrapExchange::fetchAll(const domain::CallContext &call,
                                                        const ClaimOfJob &claim, int offset) const
{
    using Fetched = MaybeAudited<std::vector<FetchedWrap>>;
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Fetched> {
        const auto job = heldPatch(tx, call, claim, storage::jobs::Lock::Row);
        if (!job)
            return failure(job);
        const auto wraps =
            storage::wraps::lockPage(tx, job->requestId.value(), offset, maxFetchedBytes);
        auto handed = handOut(tx, *job, claim.claimId, wraps);
        if (!handed)
            return failure(handed);
        if (!wraps.empty() && !job->claimUsed)
            storage::jobs::markUsed(tx, job->id);
        return Fetched{.value = std::move(handed->value), .events = std::move(handed->events)};
    });
}

Result<void> WrapExchange::probeAll(const domain::CallContext &call, const ClaimOfJob &claim) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<void> {
        const auto job = heldPatch(tx, call, claim, storage::jobs::Lock::None);
        return job ? Result<void>() : failure(job);
    });
}

Result<std::vector<FetchedWrap>>
WrapExchange::recordWriteAndFetch(const JobQueue &jobs, const domain::CallContext &call,
                                  const ClaimOfJob &claim, const storage::WriteRecord &record) const
{
    std::vector<FetchedWrap> values;
    // Recording the write has already checked the claim, and marked it as used.
    const auto fetchFirstPage = [&](Transaction &tx,
                                    const api::Job &job) -> Result<std::vector<AuditEvent>> {
        auto handed =
            handOut(tx, job, claim.claimId,
                    storage::wraps::lockPage(tx, job.requestId.value(), 0, maxFetchedBytes));
        if (!handed)
            return failure(handed);
        values = std::move(handed->value);
        return std::move(handed->events);
    };
    const auto recorded =
        jobs.recordWrite(call, claim.jobId, claim.claimId, record, fetchFirstPage);
    if (!recorded)
        return failure(recorded);
    return values;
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
        if (const auto known = checkKeysOfRead(tx, *request, {{.name = posted.keyName}}); !known)
            return failure(known);
        if (const auto recorded = checkUserIsRecorded(tx, *job, posted.claimId); !recorded)
            return failure(recorded);
        auto bytes = openPosted(tx, call.actor.id, posted);
        if (!bytes)
            return failure(bytes);
        const PlainValueOfRead value{
            .key = {.name = posted.keyName}, .bytes = std::move(*bytes), .type = posted.type};
        auto stored = storeValuesOfRead(tx, m_kms, *job, *request, {&value, 1});
        if (!stored)
            return failure(stored);
        const auto wrap = storage::wraps::find(tx, stored->value.front()).value();
        return Audited<StoredWrap>({.wrapId = wrap.id,
                                    .requestId = request->id,
                                    .keyName = wrap.keyName,
                                    .byteLength = wrap.byteLength,
                                    .contentHash = hashOf(value.bytes),
                                    .expiresAt = wrap.expiresAt},
                                   std::move(stored->events));
    });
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

Result<crypto::SealedEnvelope> WrapExchange::sealedDataKey(const QUuid &claimId,
                                                           const QByteArray &publicKey) const
{
    return crypto::sealEnvelope(publicKey, m_fingerprintKey.dataKeyOfClaim(claimId));
}

Result<void> WrapExchange::postAll(const domain::CallContext &call, const ClaimOfJob &claim,
                                   std::span<const ValueOfRead> values) const
{
    const auto stored =
        m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
            const auto job = storage::jobs::lockWithRequest(tx, claim.jobId);
            if (!job)
                return notFound(u"job");
            auto events = receive(tx, call, *job, claim.claimId, values);
            if (!events)
                return failure(events);
            return MaybeAudited<bool>{.events = std::move(*events)};
        });
    return stored ? Result<void>() : failure(stored);
}

Result<void> WrapExchange::postAndComplete(const JobQueue &jobs, const domain::CallContext &call,
                                           const ClaimOfJob &claim,
                                           std::span<const ValueOfRead> values,
                                           const JobOutcome &outcome) const
{
    return jobs.complete(call, claim.jobId, outcome, [&](Transaction &tx, const api::Job &job) {
        return receive(tx, call, job, claim.claimId, values);
    });
}

Result<std::vector<AuditEvent>> WrapExchange::receive(Transaction &tx,
                                                      const domain::CallContext &call,
                                                      const api::Job &job, const QUuid &claimId,
                                                      std::span<const ValueOfRead> values) const
{
    if (const auto held = checkLeaseIsHeld(tx, call, job, claimId, u"wrap.create"_s); !held)
        return failure(held);
    if (job.type != api::JobType::Read)
        return failure(ErrorCode::WrongState, u"Only a read job has values to send."_s);
    if (const auto recorded = checkUserIsRecorded(tx, job, claimId); !recorded)
        return failure(recorded);
    const SecretBytes dataKey = m_fingerprintKey.dataKeyOfClaim(claimId);
    std::vector<KeyOfRead> keys;
    std::vector<PlainValueOfRead> opened;
    for (const ValueOfRead &value : values) {
        keys.push_back({.name = value.keyName, .pointer = u"/values/%1"_s.arg(keys.size())});
        auto bytes = crypto::openDekEnvelope(dataKey, value.envelope, value.keyName);
        if (!bytes)
            return failure(ErrorCode::InvalidField,
                           u"must be encrypted with the claim's data key, for this key name"_s,
                           keys.back().pointer + u"/ciphertext"_s);
        opened.push_back({.key = keys.back(), .bytes = std::move(*bytes), .type = value.type});
    }
    const auto request = storage::requests::find(tx, job.requestId.value()).value();
    if (const auto known = checkKeysOfRead(tx, request, keys); !known)
        return failure(known);
    auto stored = storeValuesOfRead(tx, m_kms, job, request, opened);
    if (!stored)
        return failure(stored);
    return std::move(stored->events);
}

} // namespace sb::services
