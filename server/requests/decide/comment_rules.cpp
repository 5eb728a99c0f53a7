#include "server/requests/decide/comment_rules.h"

#include "server/requests/decide/approval_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/values/asked_value_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

bool hasEnded(const AccessRequest &request)
{
    return !request.isPending() && request.status != RequestStatus::Approved;
}

} // namespace

core::Result<void> checkMayRedact(const AccessRequest &request, const QUuid &authorId,
                                  const Caller &actor)
{
    if (actor.id != request.requesterId || actor.id == authorId)
        return {};
    return failure(ErrorCode::Forbidden, u"On your own requests, you can remove only text that you "
                                         u"wrote. Ask another administrator to do this."_s);
}

core::Result<void> checkMayComment(const AccessRequest &request, const Caller &actor)
{
    const bool isRequester = checkMayCancel(request, actor) && checkActsAsRequester(actor);
    if (!isRequester && !checkIsVoter(actor, request) && !actsAsSupplier(request, actor))
        return failure(ErrorCode::Forbidden, u"Only the requester, approvers and people who were "
                                             u"asked for a value can comment on a request."_s);
    if (hasEnded(request))
        return failure(ErrorCode::NotPending,
                       u"This request is closed and no longer accepts comments."_s);
    return {};
}

std::vector<api::Comment> commentsForSupplier(std::vector<api::Comment> comments,
                                              const AccessRequest &request, const QUuid &supplierId)
{
    comments.erase(comments.begin(),
                   std::ranges::find(comments, supplierId, &api::Comment::authorId));
    std::erase_if(comments, [&](const api::Comment &comment) {
        return comment.authorId != supplierId && comment.authorId != request.requesterId;
    });
    return comments;
}

core::Result<void> checkMayCorrect(const AccessRequest &request, bool isOverdue,
                                   const Caller &actor)
{
    if (!checkMayCancel(request, actor))
        return failure(ErrorCode::Forbidden, u"Only the requester can correct a request."_s);
    if (auto carried = checkActsAsRequester(actor); !carried)
        return carried;
    if (request.correctedById)
        return failure(
            ErrorCode::NotPending,
            u"This request has already been corrected. Correct the new one instead: %1."_s.arg(
                request.correctedById->toString(QUuid::WithoutBraces)));
    if (hasEnded(request) || isOverdue)
        return failure(
            ErrorCode::NotPending,
            u"This request is closed and can no longer be corrected. Create a new one."_s);
    if (request.deletesOrRestores())
        return failure(ErrorCode::WrongState, u"Delete and restore requests cannot be corrected. "
                                              u"Withdraw the request and create a new one."_s);
    return {};
}

} // namespace sb::domain
