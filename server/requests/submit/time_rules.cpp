#include "server/requests/submit/time_rules.h"

#include "server/platform/common/scope_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/request_permissions.h"

#include <algorithm>
#include <vector>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

core::Result<void> checkDueAt(const api::AccessRequest &request, core::Timestamp now)
{
    if (request.dueAt && !request.isPatch())
        return failure(ErrorCode::InvalidValue, u"Only change requests can set a due date."_s,
                       u"/due_at"_s);
    if (request.dueAt && *request.dueAt <= std::max(now, request.notBefore.value_or(now)))
        return failure(ErrorCode::InvalidValue,
                       u"The due date must be after the change takes effect. Choose a later date, "
                       u"or omit it."_s,
                       u"/due_at"_s);
    return {};
}

core::Result<void> checkNotBefore(const api::AccessRequest &request, core::Timestamp now)
{
    constexpr qint64 secondsOfDay = 24LL * 3600;
    const auto refuse = [](const QString &why) {
        return failure(ErrorCode::InvalidValue, why, u"/not_before"_s);
    };
    if (!request.notBefore)
        return {};
    if (!request.isPatch())
        return refuse(u"Only changes can be scheduled."_s);
    if (*request.notBefore <= now)
        return refuse(u"This time is in the past. Choose a later time, or omit it."_s);
    if (*request.notBefore > now.plusSeconds(maxDaysAhead * secondsOfDay))
        return refuse(
            u"A change can be scheduled up to %1 days ahead. Choose an earlier time."_s.arg(
                maxDaysAhead));
    return {};
}

core::Result<void> checkRightLasts(const AccessRequest &request, const Caller &requester)
{
    if (!request.notBefore || !approvesItself(request.snapshot))
        return {};
    Caller then = requester;
    std::erase_if(then.grants, [&](const Grant &grant) {
        return grant.endsAt && *grant.endsAt <= *request.notBefore;
    });
    if (checkMayRequest(then, placeOf(request)))
        return {};
    return failure(
        ErrorCode::InvalidValue,
        u"Your role for this secret expires before the scheduled time. Choose an earlier time."_s,
        u"/not_before"_s);
}

} // namespace sb::domain
