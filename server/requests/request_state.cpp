#include "server/requests/request_state.h"

#include "shared/api/change_text.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

QString whyDeleteIsTooLate(const AccessRequest &request)
{
    const bool isDone = request.status == RequestStatus::Executed;
    const QString text = u"Too late: an agent %1 %2."_s.arg(
        isDone ? u"has"_s : u"may have"_s, api::changeText(request, api::Tense::Perfect));
    if (!request.deletesSecret)
        return text;
    return text + (isDone ? u" Undo the deletion instead."_s
                          : u" Wait for the result, then undo the deletion."_s);
}

/// Returns why the request can no longer be stopped.
QString whyTooLate(const AccessRequest &request, const ValueTraces &values)
{
    if (request.deletesOrRestores() &&
        (request.status == RequestStatus::Approved || request.status == RequestStatus::Executed))
        return whyDeleteIsTooLate(request);
    const bool patch = request.type == RequestType::Patch && !request.deletesOrRestores();
    switch (request.status) {
    case RequestStatus::Pending:
    case RequestStatus::Approved:
        break;
    case RequestStatus::Executed:
        if (patch)
            return u"Too late: the request has been executed and its values have been written."_s;
        if (request.accessIsRunning.value_or(false))
            return u"Too late: a value from this request has already been revealed. You can still "
                   u"end access."_s;
        return values.areUsed ? u"Too late: a value from this request has already been revealed."_s
                              : u"This request's values have already been deleted."_s;
    case RequestStatus::Failed:
        return patch && values.areUsed
                   ? u"This request failed. Some of its values may have been written."_s
                   : u"This request has already failed."_s;
    case RequestStatus::Rejected:
        return u"This request was already rejected."_s;
    case RequestStatus::Cancelled:
        return u"This request was already withdrawn."_s;
    case RequestStatus::Expired:
        return u"This request has expired."_s;
    }
    return u"Too late: an agent has already fetched a value from this request and may have written "
           u"it."_s;
}

} // namespace

bool mayTransition(RequestType type, RequestStatus from, RequestStatus to)
{
    const bool isStop = to == RequestStatus::Rejected || to == RequestStatus::Cancelled;
    switch (from) {
    case RequestStatus::Pending:
        return isStop || to == RequestStatus::Approved || to == RequestStatus::Expired;
    case RequestStatus::Approved:
        return isStop || to == RequestStatus::Executed || to == RequestStatus::Failed ||
               to == RequestStatus::Expired;
    case RequestStatus::Executed:
        return isStop && type == RequestType::Read;
    case RequestStatus::Rejected:
    case RequestStatus::Cancelled:
    case RequestStatus::Failed:
    case RequestStatus::Expired:
        break;
    }
    return false;
}

core::Result<void> checkCanBeEnded(const AccessRequest &request, const ValueTraces &values)
{
    const bool isRead = request.type == RequestType::Read;
    const bool canBe =
        request.status == RequestStatus::Pending ||
        (request.status == RequestStatus::Approved && !values.areUsed) ||
        (request.status == RequestStatus::Executed && isRead && !values.areUsed && values.areKept);
    if (!canBe)
        return core::failure(core::ErrorCode::NotPending, whyTooLate(request, values));
    return {};
}

core::Result<void> checkMayCancel(const AccessRequest &request, const Caller &actor)
{
    const bool isUser = actor.kind == IdentityKind::Person || actor.kind == IdentityKind::Service;
    if (!isUser || actor.id != request.requesterId)
        return core::failure(core::ErrorCode::Forbidden,
                             u"Only the requester can withdraw a request."_s);
    return {};
}

} // namespace sb::domain
