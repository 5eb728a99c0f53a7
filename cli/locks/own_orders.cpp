#include "cli/locks/own_orders.h"

#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

std::unexpected<client::ApiError> refusedHere(const core::Error &error)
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

std::optional<lock::KeptOrder> keptOrderOf(const QUuid &requestId)
{
    return orRefuse(lock::findKeptOrder(requestId));
}

QUuid findRequest(Session &session, const QString &text, const ObjectRoutes &routes)
{
    const QString begun = text.trimmed();
    QList<QUuid> kept = begun.size() < minIdPartLength ? QList<QUuid>() : lock::keptRequestIds();
    kept.removeIf(
        [&](const QUuid &id) { return !core::toText(id).startsWith(begun, Qt::CaseInsensitive); });
    if (kept.size() > 1)
        stop(u"%1 of your requests have IDs that start with %2. Enter more characters."_s.arg(
            QString::number(kept.size()), core::quoted(begun)));
    if (!kept.isEmpty())
        return kept.front();
    return QUuid(text.isEmpty() ? lookUpRequest(session, text) : lookUpId(session, routes, text));
}

AccessRequest withId(AccessRequest request, const QUuid &id)
{
    request.id = id;
    request.source[u"id"] = core::toText(id);
    return request;
}

client::ApiResult<AccessRequest> fetchRequest(const Session &session, const QUuid &id)
{
    auto request = session.tryCall(session.requests().get, id);
    if (request)
        *request = withId(std::move(*request), id);
    return request;
}

client::ApiResult<AccessRequest> fetchChange(const Session &session, const QUuid &id,
                                             bool orSetMember)
{
    auto request = fetchRequest(session, id);
    if (request || request.error().status != 404)
        return request;
    const auto changes = session.tryCall(session.requests().changesById, core::toText(id));
    if (!changes)
        return client::apiFailure(changes);
    auto change = std::ranges::find(changes->items, id, &AccessRequest::id);
    if (change == changes->items.end() && orSetMember)
        change = std::ranges::find_if(changes->items, [&](const api::FinishedChange &member) {
            return member.setOutline && member.setOutline->id == id;
        });
    if (change == changes->items.end())
        return request;
    return change->asRequest();
}

} // namespace sb::cli
