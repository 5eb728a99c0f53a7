#include "cli/locks/own_orders.h"

#include "cli/core/named_objects.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/order_request.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

tl::unexpected<client::ApiError> refusedHere(const core::Error &error)
{
    return client::apiFailure({.kind = client::ApiError::Kind::Refused, .error = error});
}

const lock::OwnLocks &ownLocks()
{
    static const lock::OwnLocks locks = orRefuse(lock::readOwnLocks());
    return locks;
}

std::optional<lock::LockedSecret> lockOf(const AccessRequest &wanted)
{
    return orRefuse(lock::findLock(ownLocks(), wanted));
}

AccessRequest requestNaming(const api::Location &secret)
{
    AccessRequest request{.targetProviderType = secret.providerType,
                          .targetSecretRef = secret.effectiveRef,
                          .clusterName = secret.clusterName};
    if (secret.kvMount)
        request.targetProviderConfig.insert(u"kvMount"_s, *secret.kvMount);
    return request;
}

void refuseIfLocked(const AccessRequest &wanted, const QString &what)
{
    if (lockOf(wanted))
        stop(lock::notPossibleText.arg(what), exit_codes::refused);
}

std::optional<lock::KeptOrder> keptOrderOf(const QUuid &requestId)
{
    return orRefuse(lock::findKeptOrder(requestId));
}

QUuid findRequest(Session &session, const QString &text)
{
    const QString begun = text.trimmed();
    QList<QUuid> kept = begun.size() < minIdPartLength ? QList<QUuid>() : lock::keptRequestIds();
    kept.removeIf(
        [&](const QUuid &id) { return !core::toText(id).startsWith(begun, Qt::CaseInsensitive); });
    if (kept.size() > 1)
        stop(u"The IDs of %1 of your requests begin with %2. Type more characters."_s.arg(
            QString::number(kept.size()), core::quoted(begun)));
    return kept.isEmpty() ? QUuid(lookUpRequest(session, text)) : kept.front();
}

client::ApiResult<AccessRequest> fetchRequest(const Session &session, const QUuid &id)
{
    auto request = session.tryCall(session.requests().get, id);
    if (request) {
        request->id = id;
        request->source[u"id"] = core::toText(id);
    }
    return request;
}

void refuseOrderOfOthers(const AccessRequest &request, const QString &verb)
{
    if (request.isSigned() || lock::mayBeLocked(ownLocks(), request))
        stop(
            u"This secret is locked, and this machine has no order for the request. %1 it where you have made it, or make a new one."_s
                .arg(verb),
            exit_codes::refused);
}

AccessRequest requestToCorrect(const Session &session, const QUuid &id)
{
    AccessRequest told = session.orStop(fetchRequest(session, id));
    const auto kept = keptOrderOf(id);
    if (!kept) {
        // Otherwise the caller has the better reason.
        if (told.mayCorrect.value_or(false))
            refuseOrderOfOthers(told, u"Correct"_s);
        return told;
    }
    AccessRequest own = lock::requestOf(kept->order);
    own.id = id;
    own.projectId = told.projectId;
    own.environment = told.environment;
    own.dueAt = told.dueAt;
    own.mayCorrect = told.mayCorrect;
    if (!kept->order.undo.isEmpty())
        own.undoesId = told.undoesId.value_or(QUuid());
    return own;
}

} // namespace sb::cli
