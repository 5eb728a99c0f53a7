#include "server/requests/values/wrap_reveal.h"

#include "server/locks/lock_rules.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/platform/crypto/storage_envelope.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/values/reveal_page_rules.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/wrap_state.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::CallContext;
using domain::SecretWrap;
using storage::Transaction;

namespace {

const QString retrieve = u"wrap.retrieve"_s;

/// Returns a digest of the call's login and idempotency key. Empty if the call can't be retried.
QByteArray markOf(const CallContext &call, const QByteArray &key)
{
    const auto login = call.actor.sessionId ? call.actor.sessionId : call.actor.tokenId;
    if (key.isEmpty() || !login)
        return {};
    const QByteArray text = login->toRfc4122() + key;
    return crypto::sha256(text);
}

using Requests = QHash<QUuid, AccessRequest>;

Result<AccessRequest> visibleRequest(Transaction &tx, const CallContext &call,
                                     const QUuid &requestId)
{
    return ifVisible(storage::requests::find(tx, requestId), call.actor);
}

/// Skips members that haven't been executed, because an agent may still be posting their values.
std::vector<SecretWrap> wrapsOfSet(Transaction &tx, const CallContext &call, const QUuid &setId)
{
    QList<QUuid> ids;
    for (const domain::SetMember &member : storage::sets::get(tx, setId).members) {
        if (member.status == domain::RequestStatus::Executed)
            ids.append(member.id);
    }
    const Requests members = storage::requests::findMany(tx, {ids.cbegin(), ids.cend()});
    std::vector<SecretWrap> wraps;
    for (const QUuid &id : std::as_const(ids)) {
        if (ifVisible(members.value(id), call.actor))
            wraps.append_range(storage::wraps::listByRequest(tx, id));
    }
    return wraps;
}

/// Marks attempts to reveal a spent value or another user's value for the audit log, but not
/// attempts on a value that is missing or not ready.
core::Failure refusal(const core::Error &why, const QString &resource, const QUuid &requestId)
{
    if (why.code == ErrorCode::NotFound || why.code == ErrorCode::NotReady)
        return failure(why);
    return auditedRefusal(why, retrieve, resource, requestId);
}

/// Says which of many values an error is about.
core::Failure naming(core::Error why, const AccessRequest &request, const QString &key = {})
{
    // Clients handle this one by asking the user to log in, which applies to all values.
    if (why.code != ErrorCode::FreshLoginRequired)
        why.message =
            u"Can't reveal %1 in %2. %3"_s.arg(key.isEmpty() ? u"the values"_s : core::quoted(key),
                                               core::quoted(request.shownName()), why.message);
    return failure(std::move(why));
}

Result<void> checkPermission(const CallContext &call, const AccessRequest &request)
{
    if (auto carried = domain::checkActsAsRequester(call.actor); !carried)
        return carried;
    // A requester who may no longer request this location may not reveal its values either.
    if (request.requesterId == call.actor.id)
        return domain::checkMayRequest(call.actor, domain::placeOf(request));
    return {};
}

Result<void> checkValue(const CallContext &call, const AccessRequest &request,
                        const SecretWrap &wrap, const QByteArray &mark)
{
    if (const auto may = domain::checkMayReveal(wrap, request, call.actor.id, mark); !may)
        return refusal(may.error(), wrapResource(wrap.id), request.id);
    return domain::checkFreshLogin(call, request.snapshot.freshLoginSeconds);
}

Result<void> checkCanUnseal(const AccessRequest &request, bool isSealed)
{
    if (request.isSigned() && !isSealed)
        return failure(domain::signatureRequired());
    return {};
}

enum class Lock { None, Row };

struct Revealable
{
    AccessRequest request = {};
    SecretWrap wrap = {};
};

Result<Revealable> revealable(Transaction &tx, const CallContext &call, const QUuid &requestId,
                              const QUuid &wrapId, const QByteArray &mark, Lock lock)
{
    auto request = visibleRequest(tx, call, requestId);
    if (!request)
        return failure(request);
    if (const auto may = checkPermission(call, *request); !may)
        return auditedRefusal(may.error(), retrieve, wrapResource(wrapId), requestId);
    auto wrap = lock == Lock::Row ? storage::wraps::findForUpdate(tx, wrapId)
                                  : storage::wraps::find(tx, wrapId);
    if (!wrap)
        return notFound(u"wrap");
    if (const auto may = checkValue(call, *request, *wrap, mark); !may)
        return failure(may);
    return Revealable{.request = std::move(*request), .wrap = std::move(*wrap)};
}

/// Returns the selected requests, if the caller may reveal the values of all of them.
Result<Requests> revealableRequests(Transaction &tx, const CallContext &call,
                                    std::span<const api::RevealSelection> selections)
{
    QSet<QUuid> ids;
    for (const api::RevealSelection &selection : selections)
        ids.insert(selection.requestId);
    const Requests found = storage::requests::findMany(tx, ids);
    for (const api::RevealSelection &selection : selections) {
        const QUuid &id = selection.requestId;
        const auto request = ifVisible(
            found.contains(id) ? std::optional(found.value(id)) : std::nullopt, call.actor);
        if (!request)
            return failure(request);
        auto may = checkPermission(call, *request);
        if (may)
            may = domain::checkIsReadyFor(*request, call.actor.id);
        if (!may)
            return naming(refusal(may.error(), requestResource(id), id).error(), *request);
        if (const auto can = checkCanUnseal(*request, selection.isSealed); !can)
            return naming(can.error(), *request);
    }
    return found;
}

/// Locks the values of the requests. Returns the selected ones without their ciphertext.
Result<std::vector<SecretWrap>> lockSelected(Transaction &tx, const Requests &requests,
                                             std::span<const api::RevealSelection> selections)
{
    auto all = storage::wraps::lockOfRequests(tx, requests.keys(), domain::maxValuesOfReveal + 1);
    if (std::ssize(all) > domain::maxValuesOfReveal)
        return failure(ErrorCode::InvalidValue,
                       u"These requests have more than %1 values. Reveal fewer requests at a "
                       u"time."_s.arg(domain::maxValuesOfReveal));
    QHash<QUuid, std::vector<SecretWrap>> byRequest;
    for (SecretWrap &wrap : all)
        byRequest[wrap.requestId].push_back(std::move(wrap));
    std::vector<SecretWrap> selected;
    for (const api::RevealSelection &selection : selections) {
        const auto wraps = domain::selectWraps(*requests.constFind(selection.requestId),
                                               byRequest.take(selection.requestId), selection.keys);
        if (!wraps)
            return failure(wraps);
        selected.append_range(*wraps);
    }
    return selected;
}

/// Consumes those of the wraps that weren't revealed before, and updates the requests whose timed
/// access that starts.
Result<void> consume(Transaction &tx, const CallContext &call, Requests &requests,
                     std::span<const SecretWrap> wraps, const QByteArray &mark)
{
    QSet<QUuid> starting;
    QList<QUuid> first;
    QList<QUuid> others;
    for (const SecretWrap &wrap : wraps) {
        const AccessRequest &request = requests[wrap.requestId];
        const bool startsAccess =
            request.accessSeconds && !request.accessEndsAt && !starting.contains(request.id);
        if (startsAccess)
            starting.insert(request.id);
        if (!wrap.consumedAt)
            (startsAccess ? first : others).append(wrap.id);
    }
    QSet<QUuid> consumed = storage::wraps::consumeByUser(tx, first, call.actor.id, mark);
    consumed += storage::wraps::consumeByUser(tx, others, call.actor.id, mark);
    for (const SecretWrap &wrap : wraps) {
        if (wrap.consumedAt || consumed.contains(wrap.id))
            continue;
        const auto expired =
            auditedRefusal({.code = ErrorCode::WrapExpired,
                            .message = u"This value has expired and was deleted."_s},
                           retrieve, wrapResource(wrap.id), wrap.requestId);
        return naming(expired.error(), requests[wrap.requestId], wrap.keyName);
    }
    // The database starts the access, so read the requests again to get its end time.
    requests.insert(storage::requests::findMany(tx, starting));
    return {};
}

AuditEvent revealEvent(const AccessRequest &request, const SecretWrap &wrap)
{
    QJsonObject metadata = withSecretLocation({{u"key_name"_s, wrap.keyName}}, request);
    if (request.accessSeconds && request.accessEndsAt)
        metadata.insert(u"access_ends_at"_s,
                        QString::fromLatin1(core::toTextTn(*request.accessEndsAt)));
    return {.action = wrap.consumedAt ? u"wrap.refetch"_s : retrieve,
            .resource = wrapResource(wrap.id),
            .metadata = metadata,
            .correlationId = request.id};
}

/// Decrypts and consumes wraps that are locked and have passed all checks.
Result<Audited<RevealedPage>> revealChecked(Transaction &tx, crypto::Kms &kms,
                                            const CallContext &call, Requests requests,
                                            std::span<const SecretWrap> wraps,
                                            const QByteArray &mark)
{
    RevealedPage page;
    crypto::WrapOpener opener(kms);
    for (const SecretWrap &wrap : wraps) {
        auto value = openValue(opener, wrap);
        if (!value)
            return failure(value);
        const QByteArray hash = crypto::sha256(value->span()).toHex();
        page.values.push_back({.wrapId = wrap.id,
                               .requestId = wrap.requestId,
                               .keyName = wrap.keyName,
                               .value = std::move(*value),
                               .contentHash = hash,
                               .type = wrap.type});
    }
    if (const auto consumed = consume(tx, call, requests, wraps, mark); !consumed)
        return failure(consumed);
    std::vector<AuditEvent> events;
    for (const SecretWrap &wrap : wraps)
        events.push_back(revealEvent(requests[wrap.requestId], wrap));
    return Audited<RevealedPage>(std::move(page), std::move(events));
}

} // namespace

Result<std::vector<SecretWrap>> WrapReveal::list(const CallContext &call, const QUuid &requestId,
                                                 bool withSet) const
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
        if (withSet && request->setId && !request->isPatch())
            return wrapsOfSet(tx, call, *request->setId);
        return storage::wraps::listByRequest(tx, requestId);
    });
}

Result<RevealedWrap> WrapReveal::reveal(const CallContext &call, const QUuid &requestId,
                                        const QUuid &wrapId, const QByteArray &key,
                                        bool isSealed) const
{
    const QByteArray mark = markOf(call, key);
    auto page = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<RevealedPage>> {
        const auto found = revealable(tx, call, requestId, wrapId, mark, Lock::Row);
        if (!found)
            return failure(found);
        if (const auto can = checkCanUnseal(found->request, isSealed); !can)
            return failure(can);
        return revealChecked(tx, m_kms, call, {{requestId, found->request}}, {&found->wrap, 1},
                             mark);
    });
    if (!page)
        return failure(page);
    return std::move(page->values.front());
}

Result<RevealedPage> WrapReveal::revealPage(const CallContext &call,
                                            std::span<const api::RevealSelection> selections,
                                            const QByteArray &key) const
{
    const QByteArray mark = markOf(call, key);
    const auto isRepeated = [&](const SecretWrap &wrap) {
        return !mark.isEmpty() && wrap.revealMark == mark;
    };
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<RevealedPage>> {
        const auto requests = revealableRequests(tx, call, selections);
        if (!requests)
            return failure(requests);
        auto wraps = lockSelected(tx, *requests, selections);
        if (!wraps)
            return failure(wraps);
        // A retry only covers its own values, so that it works even if another one has expired.
        const auto others = std::ranges::stable_partition(*wraps, isRepeated);
        const std::span<const SecretWrap> all(*wraps);
        const auto covered =
            others.size() == all.size() ? all : all.first(all.size() - others.size());
        for (const SecretWrap &wrap : covered) {
            const AccessRequest &request = *requests->constFind(wrap.requestId);
            if (const auto may = checkValue(call, request, wrap, mark); !may)
                return naming(may.error(), request, wrap.keyName);
        }
        const std::size_t size = std::min(domain::revealPageSize(all), covered.size());
        QList<QUuid> ids;
        for (const SecretWrap &wrap : all.first(size))
            ids.append(wrap.id);
        auto page =
            revealChecked(tx, m_kms, call, *requests, storage::wraps::findMany(tx, ids), mark);
        if (page)
            page->value.remaining = domain::selectionsOf(all.subspan(size), selections);
        return page;
    });
}

Result<void> WrapReveal::probe(const CallContext &call, const QUuid &requestId,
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
