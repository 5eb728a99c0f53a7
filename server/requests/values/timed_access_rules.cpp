#include "server/requests/values/timed_access_rules.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/database_user_advice.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/workflow.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <tuple>

namespace sb::domain {

using namespace Qt::StringLiterals;

core::Result<void> checkRequestedDuration(const AccessRequest &request, bool hasDefaultWorkflow)
{
    const auto refuse = [](const QString &why) {
        return core::failure(core::ErrorCode::InvalidValue, why, u"/access_seconds"_s);
    };
    if (createsDatabaseUser(request) && request.snapshot.maxAccessSeconds == 0)
        return refuse(hasDefaultWorkflow ? protectionAdvice(request.shownName())
                                         : timedAccessAdvice(request.snapshot.workflowName));
    if (createsDatabaseUser(request) && !request.accessSeconds)
        return refuse(u"A temporary database user needs a duration of up to %1. In sbctl, use "
                      "--for."_s.arg(api::accessLengthText(request.snapshot.maxAccessSeconds)));
    if (!request.accessSeconds)
        return {};
    if (request.isPatch())
        return refuse(u"Timed access is only available for read requests."_s);
    const qint64 most = request.snapshot.maxAccessSeconds;
    const QString workflow = core::quoted(request.snapshot.workflowName);
    if (most == 0)
        return refuse(
            u"The workflow %1 allows only a single reveal. Submit the request without a duration."_s
                .arg(workflow));
    if (*request.accessSeconds > most)
        return refuse(
            u"The workflow %1 allows access for up to %2. Choose a shorter duration."_s.arg(
                workflow, api::accessLengthText(most)));
    if (*request.accessSeconds < api::minAccessSeconds)
        return refuse(u"Access must last at least 1 minute."_s);
    return {};
}

bool accessCovers(const AccessRequest &first, const AccessRequest &wanted)
{
    const bool hasKeys = first.targetKeys.isEmpty() ||
                         (!wanted.targetKeys.isEmpty() &&
                          std::ranges::all_of(wanted.targetKeys, [&](const QString &key) {
                              return first.targetKeys.contains(key);
                          }));
    const bool isSameTime = !wanted.accessSeconds || wanted.accessSeconds == first.accessSeconds;
    const auto ownerOf = [](const AccessRequest &request) {
        return std::tie(request.projectId, request.environment, request.environmentType,
                        request.isOwned);
    };
    return first.accessSeconds && isSameTime && hasKeys && wanted.type == RequestType::Read &&
           wanted.requesterId == first.requesterId && ownerOf(wanted) == ownerOf(first);
}

AccessRequest asRepeatReveal(const AccessRequest &first, AccessRequest wanted)
{
    wanted.accessRequestId = first.id;
    wanted.accessSeconds.reset();
    if (wanted.justification.trimmed().isEmpty())
        wanted.justification = first.justification;
    wanted.ticket = first.ticket;
    wanted.snapshot = first.snapshot;
    wanted.snapshot.minApprovers = 0;
    wanted.snapshot.furtherGroups.clear();
    // Keep only the webhooks. People were already notified about the first request, but webhook
    // receivers keep a record of every read.
    wanted.snapshot.notificationChannels.removeIf(
        [](const QString &channel) { return !channel.startsWith("webhook:"_L1); });
    return wanted;
}

core::Result<void> checkAccessRuns(const AccessRequest &request)
{
    const auto refuse = [](const QString &why) {
        return core::failure(core::ErrorCode::WrongState, why);
    };
    if (request.accessIsRunning.value_or(false))
        return {};
    if (request.accessEndsAt || request.accessRequestId)
        return refuse(u"Access has ended. To see the values again, create a new request."_s);
    if (!request.accessSeconds)
        return refuse(u"This request does not include timed access."_s);
    if (!mayTransition(request.type, request.status, RequestStatus::Rejected))
        return refuse(u"This request was closed before access started."_s);
    return refuse(u"Access does not start until the first reveal. To prevent it from starting, "
                  u"reject or withdraw the request."_s);
}

core::Result<void> checkMayRevealAgain(const AccessRequest &request, const Caller &actor)
{
    if (actor.id != request.requesterId)
        return core::failure(core::ErrorCode::Forbidden,
                             u"Only the requester can use timed access."_s);
    return checkMayRequest(actor, placeOf(request));
}

core::Result<void> checkMayEndAccess(const AccessRequest &request, const Caller &actor)
{
    // Anyone who can manage users may end the access, since disabling the requester's account would
    // end it too.
    if ((actor.id == request.requesterId && checkActsAsRequester(actor)) ||
        checkIsVoter(actor, request) || actor.holdsGlobally(model::permissions::userEdit))
        return {};
    return core::failure(
        core::ErrorCode::Forbidden,
        u"Only the requester, approvers and people who can manage users can end timed access."_s);
}

QString remainingAccessText(int remaining)
{
    return u"Access has ended only for the secrets that you can approve. It remains for %1 in this "
           u"set. Ask the requester, another approver or an administrator to end it."_s.arg(
               countText(remaining, u"other secret"_s));
}

core::Error whyNoAccessEnded(const AccessRequest &first, int remaining)
{
    const auto runs = checkAccessRuns(first);
    if (remaining > 0)
        return {
            .code = core::ErrorCode::Forbidden,
            .message =
                u"No access was ended. It remains for %1 in this set that you cannot approve. Ask the requester, another approver or an administrator to end it."_s
                    .arg(countText(remaining, u"other secret"_s))};
    return runs ? core::Error{.code = core::ErrorCode::WrongState,
                              .message = u"Timed access has just ended."_s}
                : runs.error();
}

} // namespace sb::domain
