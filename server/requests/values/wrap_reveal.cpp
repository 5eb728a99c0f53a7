#include "server/requests/values/wrap_reveal.h"

#include "server/locks/lock_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/wrap_state.h"
#include "shared/core/timestamp_text.h"
#include "shared/crypto/sha256.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::SecretWrap;
using storage::Transaction;

namespace {

const QString retrieve = u"wrap.retrieve"_s;

/// Returns a digest of the call's login and idempotency key. Empty if the call can't be retried.
QByteArray markOf(const domain::CallContext &call, const QByteArray &key)
{
    const auto login = call.actor.sessionId ? call.actor.sessionId : call.actor.tokenId;
    if (key.isEmpty() || !login)
        return {};
    const QByteArray text = login->toRfc4122() + key;
    return crypto::sha256(text);
}

} // namespace

struct WrapReveal::Revealable
{
    SecretWrap wrap = {};
    domain::RevealKind kind = domain::RevealKind::First;
    domain::AccessRequest request = {};
};

Result<domain::AccessRequest> WrapReveal::visibleRequest(Transaction &tx,
                                                         const domain::CallContext &call,
                                                         const QUuid &requestId) const
{
    return ifVisible(storage::requests::find(tx, requestId), call.actor);
}

Result<std::vector<SecretWrap>> WrapReveal::list(const domain::CallContext &call,
                                                 const QUuid &requestId) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<std::vector<SecretWrap>> {
        const auto request = visibleRequest(tx, call, requestId);
        if (!request)
            return failure(request);
        if (request->requesterId != call.actor.id)
            return auditedRefusal({.code = ErrorCode::Forbidden,
                                   .message = u"Only the requester can list a request's values."_s},
                                  u"wrap.list"_s, requestResource(requestId), requestId);
        if (const auto carried = domain::checkActsAsRequester(call.actor); !carried)
            return auditedRefusal(carried.error(), u"wrap.list"_s, requestResource(requestId),
                                  requestId);
        return storage::wraps::listByRequest(tx, requestId);
    });
}

Result<WrapReveal::Revealable> WrapReveal::revealable(Transaction &tx,
                                                      const domain::CallContext &call,
                                                      const QUuid &requestId, const QUuid &wrapId,
                                                      const QByteArray &mark, Lock lock) const
{
    const auto request = visibleRequest(tx, call, requestId);
    if (!request)
        return failure(request);
    if (const auto carried = domain::checkActsAsRequester(call.actor); !carried)
        return auditedRefusal(carried.error(), retrieve, wrapResource(wrapId), requestId);
    // A requester who may no longer request this location may not reveal its values either.
    if (request->requesterId == call.actor.id) {
        const auto may = domain::checkMayRequest(call.actor, domain::placeOf(*request));
        if (!may)
            return auditedRefusal(may.error(), retrieve, wrapResource(wrapId), requestId);
    }
    auto wrap = lock == Lock::Row ? storage::wraps::findForUpdate(tx, wrapId)
                                  : storage::wraps::find(tx, wrapId);
    if (!wrap)
        return notFound(u"wrap");
    const auto allowed = domain::checkMayReveal(*wrap, *request, call.actor.id, mark);
    if (allowed) {
        if (const auto fresh = domain::checkFreshLogin(call, request->snapshot.freshLoginSeconds);
            !fresh)
            return failure(fresh);
        return Revealable{.wrap = std::move(*wrap), .kind = *allowed, .request = *request};
    }
    // Audit attempts to reveal a spent value or another user's value, but not attempts on a value
    // that is missing or not ready.
    const ErrorCode why = allowed.error().code;
    if (why == ErrorCode::NotFound || why == ErrorCode::NotReady)
        return failure(allowed);
    return auditedRefusal(allowed.error(), retrieve, wrapResource(wrapId), requestId);
}

Result<RevealedWrap> WrapReveal::reveal(const domain::CallContext &call, const QUuid &requestId,
                                        const QUuid &wrapId, const QByteArray &key,
                                        bool isSealed) const
{
    const QByteArray mark = markOf(call, key);
    const auto consume = [&](Transaction &tx) {
        return mark.isEmpty() ? storage::wraps::consumeByUser(tx, wrapId, call.actor.id)
                              : storage::wraps::consumeByCall(tx, wrapId, call.actor.id, mark);
    };
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<RevealedWrap>> {
        const auto found = revealable(tx, call, requestId, wrapId, mark, Lock::Row);
        if (!found)
            return failure(found);
        if (found->request.isSigned() && !isSealed)
            return failure(domain::signatureRequired());
        const SecretWrap *wrap = &found->wrap;
        const bool isFirst = found->kind == domain::RevealKind::First;
        auto value = crypto::openFromStorage(
            m_kms, {.wrapId = wrap->id, .requestId = wrap->requestId, .keyName = wrap->keyName},
            {.ciphertext = wrap->encryptedValue,
             .nonce = wrap->nonce,
             .wrappedKey = wrap->dataKeyCiphertext,
             .kmsKeyId = wrap->kmsKeyId});
        if (!value)
            return failure(value);
        if (isFirst && !consume(tx))
            return auditedRefusal({.code = ErrorCode::WrapExpired,
                                   .message = u"This value has expired and was deleted."_s},
                                  retrieve, wrapResource(wrapId), requestId);

        QJsonObject metadata = withSecretLocation({{u"key_name"_s, wrap->keyName}}, found->request);
        // The database starts the access on the first reveal, so read the request again to get its
        // end time.
        const auto end = found->request.accessSeconds
                             ? storage::requests::find(tx, requestId).value().accessEndsAt
                             : std::nullopt;
        if (end)
            metadata.insert(u"access_ends_at"_s, QString::fromLatin1(core::toTextTn(*end)));
        RevealedWrap revealed{.wrapId = wrap->id,
                              .requestId = wrap->requestId,
                              .keyName = wrap->keyName,
                              .contentHash = crypto::sha256(value->span()).toHex()};
        revealed.value = std::move(*value);
        return Audited<RevealedWrap>(std::move(revealed),
                                     AuditEvent{.action = isFirst ? retrieve : u"wrap.refetch"_s,
                                                .resource = wrapResource(wrapId),
                                                .metadata = metadata,
                                                .correlationId = requestId});
    });
}

Result<void> WrapReveal::probe(const domain::CallContext &call, const QUuid &requestId,
                               const QUuid &wrapId) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<void> {
        const auto found = revealable(tx, call, requestId, wrapId, {}, Lock::None);
        if (!found)
            return failure(found);
        return {};
    });
}

} // namespace sb::services
