#include "server/platform/transactions/idempotent_calls.h"

#include "server/platform/database/transaction.h"
#include "server/platform/transactions/idempotency_key_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr int maxWaitMilliseconds = 5'000;
constexpr int keptSeconds = 24 * 3600;
constexpr int attempts = 3;

Result<CallResponse> replay(const storage::KeptResponse &kept, const QByteArray &fingerprint)
{
    if (kept.fingerprint != fingerprint)
        return failure(
            ErrorCode::IdempotencyMismatch,
            u"This Idempotency-Key was already used with a different body. Use a new key."_s);
    if (!kept.body)
        return failure(
            core::Error{.code = ErrorCode::AlreadyDone,
                        .message = u"This call already created %1. The response contained a "
                                   u"secret, so it cannot be replayed."_s.arg(kept.resourceId),
                        .details = {{u"resource_id"_s, kept.resourceId}}});
    return CallResponse{.status = kept.status,
                        .body = kept.body->toUtf8(),
                        .resourceId = kept.resourceId,
                        .entityTag = kept.entityTag,
                        .isReplayed = true};
}

} // namespace

Result<CallResponse>
IdempotentCalls::perform(const domain::CallContext &call, const IdempotentCall &wanted,
                         const std::function<Result<CallResponse>()> &run) const
{
    for (int attempt = 1;; ++attempt) {
        try {
            auto response = performOnce(call, wanted, run);
            if (!response) {
                m_auditLog.appendRefusal(m_database, call, response.error());
                response.error().audited = true;
            }
            return response;
        } catch (const storage::StorageError &error) {
            if (!error.isRetryable() || attempt == attempts)
                throw;
        }
    }
}

Result<CallResponse>
IdempotentCalls::performOnce(const domain::CallContext &call, const IdempotentCall &wanted,
                             const std::function<Result<CallResponse>()> &run) const
{
    const storage::IdempotencyKey key{.identity = call.actor.actor(),
                                      .method = wanted.method,
                                      .path = wanted.path,
                                      .key = wanted.key};
    const QByteArray fingerprint = m_fingerprints.ofBody(wanted.body);

    storage::EnclosingTransaction whole(m_database.connection(), storage::FailedPart::UndoesAll);
    storage::Transaction &tx = whole.transaction();
    m_auditLog.forget();
    const auto locked = storage::idempotency_keys::lock(tx, key, maxWaitMilliseconds);
    if (locked.isTimeout)
        return failure(
            core::Error{.code = ErrorCode::InProgress,
                        .message = u"An identical call is still in progress. Try again."_s,
                        .retryAfterSeconds = 1});
    if (locked.response)
        return replay(*locked.response, fingerprint);
    auto response = run();
    if (!response)
        return response;
    storage::KeptResponse kept{.fingerprint = fingerprint,
                               .status = response->status,
                               .resourceId = response->resourceId,
                               .entityTag = response->entityTag};
    if (!wanted.isSecret)
        kept.body = QString::fromUtf8(response->body);
    storage::idempotency_keys::keep(tx, key, kept, keptSeconds);
    whole.commit();
    m_auditLog.announce();
    if (m_observer)
        m_observer->committed();
    return response;
}

} // namespace sb::services
