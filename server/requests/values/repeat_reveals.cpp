#include "server/requests/values/repeat_reveals.h"

#include "server/platform/common/reauthentication_rules.h"
#include "server/policies/workflow_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/values/database_user_repository.h"
#include "server/requests/values/timed_access_repository.h"
#include "server/requests/values/timed_access_rules.h"
#include "shared/core/clock.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using domain::AccessRequest;

std::optional<AccessRequest> RepeatReveals::findCovering(storage::Transaction &tx,
                                                         const AccessRequest &wanted) const
{
    if (wanted.isPatch() || wanted.correctsId || wanted.isSigned())
        return std::nullopt;
    for (const QUuid &id :
         storage::timed_access::listRunning(tx, wanted.requesterId, wanted.secretId)) {
        auto first = wanted.accessRequestId.value_or(id) == id ? storage::requests::find(tx, id)
                                                               : std::nullopt;
        if (first && domain::accessCovers(*first, wanted) &&
            (wanted.accessRequestId ||
             !domain::isTooLateForDatabaseUser(*first, core::SystemClock().now())) &&
            !storage::timed_access::hasLostSecret(tx, id))
            return first;
    }
    return std::nullopt;
}

core::Result<AccessRequest> RepeatReveals::underAccess(storage::Transaction &tx,
                                                       const domain::CallContext &call,
                                                       AccessRequest wanted) const
{
    if (const auto first = findCovering(tx, wanted)) {
        // Check this up front, so that no agent reads values that the caller couldn't reveal.
        if (const auto fresh = domain::checkFreshLogin(call, first->snapshot.freshLoginSeconds);
            !fresh)
            return failure(fresh);
        if (domain::createsDatabaseUser(wanted)) {
            const int users = storage::database_users::countUnremoved(tx, first->id) +
                              storage::database_users::countUpcoming(tx, first->id);
            if (const auto room = domain::checkRoomForDatabaseUser(users); !room)
                return failure(room);
        }
        return domain::asRepeatReveal(*first, std::move(wanted));
    }
    if (wanted.accessRequestId)
        return failure(core::ErrorCode::WrongState,
                       u"Access has ended, or the secret was deleted or now belongs to a different "
                       u"environment. Create a new request."_s);
    // This only affects the advice in an error about database users, so skip the query otherwise.
    const bool hasDefaultWorkflow = domain::createsDatabaseUser(wanted) &&
                                    storage::workflows::find(tx, wanted.snapshot.workflowId)
                                        .value_or(api::Workflow())
                                        .isDefault;
    if (const auto allowed = domain::checkRequestedDuration(wanted, hasDefaultWorkflow); !allowed)
        return failure(allowed);
    return wanted;
}

core::Result<void> RepeatReveals::checkWasApproved(const AccessRequest &stored)
{
    if (stored.accessRequestId && stored.isPending())
        return failure(core::ErrorCode::WrongState,
                       u"Timed access has just ended. Create a new request."_s);
    return {};
}

AuditEvent RepeatReveals::eventOf(const AccessRequest &repeatReveal)
{
    return requestEvent(u"request.reveal_again"_s, repeatReveal.accessRequestId.value(),
                        {{u"look_id"_s, core::toText(repeatReveal.id)}});
}

} // namespace sb::services
