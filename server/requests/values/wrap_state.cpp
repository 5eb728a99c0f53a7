#include "server/requests/values/wrap_state.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

core::Failure fetched()
{
    return core::failure(core::ErrorCode::WrapConsumed,
                         u"This value has already been fetched. It can only be fetched once."_s);
}

core::Failure revealed()
{
    return core::failure(core::ErrorCode::WrapConsumed,
                         u"This value has already been revealed. It can only be revealed once."_s);
}

core::Failure expired()
{
    return core::failure(core::ErrorCode::WrapExpired,
                         u"This value has expired and was deleted."_s);
}

} // namespace

QString auditAction(FetchKind kind)
{
    switch (kind) {
    case FetchKind::First:
        break;
    case FetchKind::Refetch:
        return u"wrap.refetch"_s;
    case FetchKind::Rearm:
        return u"wrap.rearm"_s;
    }
    return u"wrap.retrieve"_s;
}

core::Result<FetchKind> checkAgentFetch(const SecretWrap &wrap, const api::Job &job,
                                        const std::optional<QUuid> &claimId)
{
    const bool gone = wrap.expired || wrap.shreddedAt || wrap.supersededAt;
    if (!wrap.consumedAt)
        return gone ? core::Result<FetchKind>(expired()) : FetchKind::First;
    if (gone || wrap.consumedByUser || !wrap.consumedByClaim)
        return fetched();
    if (wrap.consumedByClaim != job.claimId)
        return FetchKind::Rearm;
    if (claimId && claimId == job.claimId)
        return FetchKind::Refetch;
    return fetched();
}

core::Result<void> checkIsReadyFor(const AccessRequest &request, const QUuid &userId)
{
    if (request.type != RequestType::Read)
        return core::failure(core::ErrorCode::NotFound,
                             u"Only read requests have values to reveal."_s);
    if (request.requesterId != userId)
        return core::failure(core::ErrorCode::Forbidden,
                             u"Only the requester can reveal a request's values."_s);
    if (request.status == RequestStatus::Pending || request.status == RequestStatus::Approved)
        return core::failure(core::ErrorCode::NotReady,
                             u"The values are not available yet. You can reveal them once the "
                             u"request has been executed."_s);
    return {};
}

core::Result<void> checkMayReveal(const SecretWrap &wrap, const AccessRequest &request,
                                  const QUuid &userId, const QByteArray &mark)
{
    if (request.type == RequestType::Read && (wrap.requestId != request.id || wrap.supersededAt))
        return core::failure(core::ErrorCode::NotFound,
                             u"This request has no value with this ID."_s);
    if (const auto ready = checkIsReadyFor(request, userId); !ready)
        return core::failure(ready);
    const bool isGone =
        request.status != RequestStatus::Executed || wrap.expired || wrap.shreddedAt;
    if (wrap.consumedAt) {
        const bool isSameCall = !mark.isEmpty() && mark == wrap.revealMark;
        return isSameCall && !isGone ? core::Result<void>() : revealed();
    }
    if (request.status == RequestStatus::Rejected || request.status == RequestStatus::Cancelled)
        return core::failure(core::ErrorCode::WrapExpired,
                             u"This request was stopped, and its values were deleted."_s);
    if (wrap.wasDeletedEarly())
        return core::failure(core::ErrorCode::WrapExpired,
                             request.accessEndsAt && !request.accessIsRunning.value_or(false)
                                 ? u"Access has ended, and this value was deleted."_s
                                 : u"This value was deleted before it was revealed."_s);
    return isGone ? expired() : core::Result<void>();
}

bool shredsWraps(RequestType type, RequestStatus status)
{
    switch (status) {
    case RequestStatus::Pending:
    case RequestStatus::Approved:
        return false;
    case RequestStatus::Executed:
        switch (type) {
        case RequestType::Patch:
            break;
        case RequestType::Read:
            return false;
        }
        break;
    case RequestStatus::Rejected:
    case RequestStatus::Cancelled:
    case RequestStatus::Failed:
    case RequestStatus::Expired:
        break;
    }
    return true;
}

} // namespace sb::domain
