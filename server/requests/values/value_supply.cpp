#include "server/requests/values/value_supply.h"

#include "server/identity/users/user_repository.h"
#include "server/platform/common/address_block.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/current_rule.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/submit/request_values.h"
#include "server/requests/values/asked_value_rules.h"
#include "server/requests/values/open_ask_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/contract/browser_routes.h"
#include "shared/core/base64_text.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

namespace {

core::Failure deadLink()
{
    return failure(ErrorCode::NotFound, u"This link is not valid. It may be incomplete, expired or "
                                        u"already used. Ask the sender for a new one."_s);
}

core::Failure notAsked()
{
    return failure(ErrorCode::NotFound,
                   u"No request is waiting for this value from you. It may already have been "
                   u"entered, or the request may be closed."_s);
}

} // namespace

Result<std::vector<api::WantedValue>> ValueSupply::listWanted(const domain::CallContext &call) const
{
    // An API token without secret.request gets an empty list.
    if (!domain::checkActsAsRequester(call.actor))
        return std::vector<api::WantedValue>();
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<std::vector<api::WantedValue>> {
        return storage::open_asks::listFor(tx, call.actor.id);
    });
}

Result<void> ValueSupply::enter(const domain::CallContext &call, const QUuid &requestId,
                                const QString &keyName, const SuppliedValue &supplied) const
{
    if (auto carried = domain::checkActsAsRequester(call.actor); !carried)
        return carried;
    // Check this first, so that users who weren't asked can't tie up the KMS or lock the request.
    const auto asked = m_unitOfWork.read([&](Transaction &tx) -> Result<void> {
        const auto request = storage::requests::find(tx, requestId);
        if (!request || !domain::isSupplier(*request, call.actor.id))
            return notAsked();
        return {};
    });
    return asked ? accept(call, {.requestId = requestId, .keyName = keyName}, supplied) : asked;
}

Result<CreatedLink> ValueSupply::createLink(const domain::CallContext &call, const QUuid &requestId,
                                            const QString &keyName) const
{
    static const QString action = u"value.link"_s;
    constexpr std::size_t secretBytes = 32;
    QByteArray token = core::toBase64Url(m_random.bytes(secretBytes).view());
    const QByteArray hash = crypto::sha256(token);
    QByteArray address =
        m_capabilities.pagesUrl.toUtf8() + contract::routes::enterPage + '#' + token;
    core::wipe(token);
    auto url = core::SecretBytes::takeFrom(address);

    auto link = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::ValueLink>> {
        // Wait for any transaction that is disabling the requester. Locking the request isn't
        // enough: if that transaction began before the request was submitted, it hasn't locked the
        // request.
        storage::users::holdUnchanged(tx, call.actor.id);
        const auto request = ifVisible(storage::requests::findForUpdate(tx, requestId), call.actor);
        if (!request)
            return failure(request);
        if (request->requesterId != call.actor.id || !domain::checkActsAsRequester(call.actor))
            return auditedRefusal({.code = ErrorCode::Forbidden,
                                   .message = u"Only the requester can create a link."_s},
                                  action, requestResource(requestId), requestId);
        if (const auto may = domain::checkMayRequest(call.actor, domain::placeOf(*request)); !may)
            return failure(may);
        if (const auto possible = checkHasLinks(m_capabilities, u"/key_name"_s); !possible)
            return failure(possible);
        const auto end =
            storage::open_asks::setLink(tx, requestId, keyName, hash, domain::linkSeconds);
        if (!end)
            return failure(
                ErrorCode::WrongState,
                u"This request is not waiting for %1 to be entered through a link."_s.arg(
                    core::quoted(keyName)));
        return Audited<api::ValueLink>({.id = requestId, .keyName = keyName, .expiresAt = *end},
                                       requestEvent(action, requestId, {{u"key_name"_s, keyName}}));
    });
    if (!link)
        return failure(link);
    return CreatedLink{.link = std::move(*link), .url = std::move(url)};
}

Result<api::WantedValue> ValueSupply::findLink(const domain::CallContext &call,
                                               const QByteArray &linkHash) const
{
    if (const auto taken = m_linkCalls.take(addressBlock(call.peerAddress)); !taken.isAdmitted)
        return failure(core::Error{.code = ErrorCode::RateLimited,
                                   .message = u"Too many attempts. Try again in a minute."_s,
                                   .retryAfterSeconds = taken.secondsToNext});
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::WantedValue> {
        auto wanted = storage::open_asks::findByLink(tx, linkHash);
        if (!wanted)
            return deadLink();
        return std::move(*wanted);
    });
}

Result<api::WantedValue> ValueSupply::openLink(const domain::CallContext &call,
                                               const core::SecretBytes &token) const
{
    const auto wanted = findLink(call, crypto::sha256(token.span()));
    if (!wanted)
        return wanted;
    return api::WantedValue{.keyName = wanted->keyName,
                            .note = wanted->note,
                            .requesterName = wanted->requesterName,
                            .requesterEmail = wanted->requesterEmail,
                            .expiresAt = wanted->expiresAt};
}

Result<void> ValueSupply::enterByLink(const domain::CallContext &call,
                                      const core::SecretBytes &token,
                                      const SuppliedValue &supplied) const
{
    const QByteArray hash = crypto::sha256(token.span());
    const auto wanted = findLink(call, hash);
    if (!wanted)
        return failure(wanted);
    return accept(call,
                  {.requestId = wanted->requestId, .keyName = wanted->keyName, .linkHash = hash},
                  supplied);
}

Result<void> ValueSupply::accept(const domain::CallContext &call, const Offer &offer,
                                 const SuppliedValue &supplied) const
{
    // Encrypt before the transaction starts, so that a slow KMS does not hold locks.
    const core::SecretBytes &value = supplied.value;
    crypto::WrapSealer sealer(m_kms);
    auto wrap = sealValue(sealer, offer.requestId, offer.keyName, value);
    if (!wrap)
        return failure(wrap);
    m_checker.addResult(*wrap, value);
    const SentValue sent{.value = value, .pointer = supplied.pointer};
    const auto clean =
        supplied.refusesProblems ? m_checker.refuseProblems({&sent, 1}) : Result<void>();
    const auto stored = m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        auto request = claim(tx, call, offer, value);
        if (!request)
            return failure(request);
        // Report value problems last, so that the user isn't asked to confirm a value that is then
        // refused for another reason. The rollback restores the link.
        if (!clean)
            return failure(clean);
        return Audited<bool>(true, store(tx, call, std::move(*request), *wrap));
    });
    if (!stored)
        return failure(stored);
    return {};
}

Result<AccessRequest> ValueSupply::claim(Transaction &tx, const domain::CallContext &call,
                                         const Offer &offer, const core::SecretBytes &value) const
{
    auto request = storage::requests::findForUpdate(tx, offer.requestId);
    if (!request || !storage::open_asks::take(tx, offer.requestId, offer.keyName, call.actor.id,
                                              offer.linkHash))
        return offer.linkHash.isEmpty() ? notAsked() : deadLink();
    // No vote will follow, so this is the last chance to notice a stricter rule.
    if (domain::approvesItself(request->snapshot)) {
        if (const auto current = checkRuleIsCurrent(tx, *request); !current)
            return failure(current);
    }
    qint64 bytesStored = 0;
    for (const domain::SecretWrap &other : storage::wraps::listByRequest(tx, offer.requestId))
        bytesStored += domain::countedBytes(*request, other.keyName, other.byteLength);
    if (const auto valid = domain::checkEntered(*request, offer.keyName, value, bytesStored);
        !valid)
        return failure(valid);
    const qint64 bytes =
        domain::countedBytes(*request, offer.keyName, static_cast<qint64>(value.size()));
    if (!hasRoomFor(tx, request->requesterId, bytes))
        return failure(core::Error{.code = ErrorCode::RateLimited,
                                   .message = u"The requester has reached the storage limit for "
                                              u"values in open requests. Try again later."_s,
                                   .retryAfterSeconds = secondsUntilRoom});
    return std::move(*request);
}

std::vector<AuditEvent> ValueSupply::store(Transaction &tx, const domain::CallContext &call,
                                           AccessRequest request,
                                           const domain::SecretWrap &wrap) const
{
    const core::Timestamp now = core::SystemClock().now();
    api::AskedValue &asked =
        *std::find_if(request.askedValues.begin(), request.askedValues.end(),
                      [&](const api::AskedValue &value) { return value.keyName == wrap.keyName; });
    asked.enteredAt = now;
    asked.name = call.actor.name;
    storage::open_asks::noteEntered(tx, request);
    // Keep the value for as long as the request lives, like its other values.
    const qint64 ttl = std::max<qint64>(request.expiresAt.seconds() - now.seconds(), 0) + 1;
    storage::wraps::insert(tx, {&wrap, 1}, ttl);
    std::vector<AuditEvent> events{
        requestEvent(u"value.enter"_s, request.id,
                     {{u"key_name"_s, wrap.keyName}, {u"by_link"_s, asked.isByLink()}}),
        wrapCreated(wrap, ttl)};
    if (request.lacksValues())
        return events;
    if (!domain::approvesItself(request.snapshot)) {
        storage::open_asks::notifyApprovers(tx, request.id);
    } else if (const auto enqueued = m_dispatch.dispatchAtQuorum(tx, request); !enqueued.empty()) {
        events.push_back(approvedWithoutVotes(request));
        events.append_range(enqueued);
    }
    return events;
}

} // namespace sb::services
