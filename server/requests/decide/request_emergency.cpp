#include "server/requests/decide/request_emergency.h"

#include "server/platform/common/not_found.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/colleague_comments.h"
#include "server/requests/decide/current_rule.h"
#include "server/requests/decide/emergency_repository.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/decide/vote_signature.h"
#include "server/requests/key_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/sets/set_emergency.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

namespace {

core::Error rightsHaveChanged()
{
    return {.code = ErrorCode::NotEligible,
            .message = u"You can no longer do this because your permissions have changed."_s};
}

const QString emergencyAction = u"request.emergency"_s;

core::Failure refusedEmergency(core::Error why, const QUuid &id)
{
    return auditedRefusal(std::move(why), emergencyAction, requestResource(id), id);
}

core::Error notApprovable(const AccessRequest &request)
{
    return {.code = ErrorCode::NotPending,
            .message = request.setId && request.isPatch()
                           ? u"A request in this set has just expired, ended or lost an approval. "
                             u"Review the set again."_s
                           : u"This request has expired."_s};
}

int approvalsOf(Transaction &tx, const QUuid &id)
{
    const AccessRequest request = storage::requests::open(tx, id).value().request;
    return request.quorum ? request.approveCount : domain::countApprovals(*request.approvals);
}

/// The audit trail is exported and can't be changed, so free text such as the reason stays out of
/// it.
AuditEvent emergencyEvent(const AccessRequest &request, int approvals)
{
    return decisionEvent(emergencyAction, request,
                         {{u"role"_s, request.snapshot.emergencyRoleName},
                          {u"approves"_s, approvals},
                          {u"required"_s, request.requiredApprovals}});
}

} // namespace

Result<storage::OpenedRequest> RequestEmergency::lockVisible(Transaction &tx,
                                                             const domain::CallContext &call,
                                                             const QUuid &id) const
{
    // Lock before reading, so that the checks see the last committed state.
    auto opened = storage::requests::lock(tx, id) ? storage::requests::open(tx, id) : std::nullopt;
    if (!opened || !domain::maySee(call.actor, opened->request))
        return notVisible(u"request");
    return std::move(*opened);
}

Result<std::vector<AccessRequest>>
RequestEmergency::findCovered(Transaction &tx, const domain::CallContext &call,
                              const storage::OpenedRequest &opened,
                              const QList<QUuid> &setMembers) const
{
    const AccessRequest &request = opened.request;
    if (const auto may = domain::checkMayUseEmergency(call.actor, request); !may)
        return refusedEmergency(may.error(), request.id);
    if (!opened.isRequesterEnabled)
        return refusedEmergency(
            {.code = ErrorCode::WrongState,
             .message = u"The requester's account is disabled. Create your own request instead."_s},
            request.id);
    auto covered = requestsInEmergency(tx, call.actor, request, setMembers);
    if (!covered)
        return refusedEmergency(covered.error(), request.id);
    for (const AccessRequest &one : *covered) {
        if (const auto fresh =
                domain::checkFreshLogin(call, domain::emergencyLoginSeconds(one.snapshot));
            !fresh)
            return failure(fresh);
        if (const auto current = checkRuleIsCurrent(tx, one); !current)
            return refusedEmergency(current.error(), request.id);
    }
    return covered;
}

Result<AccessRequest> RequestEmergency::approve(const domain::CallContext &call, const QUuid &id,
                                                const QString &reason, const QString &signature,
                                                const SeenByApprover &seen,
                                                const QList<QUuid> &setMembers) const
{
    if (const auto readable = domain::checkJustification(reason, true, u"/reason"_s); !readable)
        return failure(readable);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<AccessRequest>> {
        auto opened = lockVisible(tx, call, id);
        if (!opened)
            return failure(opened);
        AccessRequest &request = opened->request;
        const auto covered = findCovered(tx, call, *opened, setMembers);
        if (!covered)
            return failure(covered);
        if (const auto same = m_query.checkSeenWarnings(tx, call, id, seen.warnings); !same)
            return failure(same);
        if (const auto same = checkSeenComments(tx, call.actor, request, seen.comments); !same)
            return failure(same);
        if (const auto added =
                addVoteSignature(tx, call.actor, request, signature, lock::Role::Emergency);
            !added)
            return refusedEmergency(added.error(), id);
        const auto record = [&](const AccessRequest &one) {
            return storage::emergencies::insert(tx, one.id, call.actor.id, reason);
        };
        if (!std::ranges::all_of(*covered, record))
            return refusedEmergency(rightsHaveChanged(), id);
        const auto enqueued =
            m_dispatch.dispatchAtQuorum(tx, request, seen.warnings.value_or(QStringList()));
        if (enqueued.empty())
            return refusedEmergency(notApprovable(request), id);
        auto details = m_query.details(tx, call, id);
        if (!details)
            return failure(details);
        std::vector<AuditEvent> events;
        for (const AccessRequest &one : *covered) {
            storage::emergencies::notify(tx, one.id);
            events.push_back(emergencyEvent(one, one.id == id ? details->approveCount
                                                              : approvalsOf(tx, one.id)));
        }
        events.append_range(enqueued);
        return Audited<AccessRequest>(std::move(*details), std::move(events));
    });
}

Result<AccessRequest> RequestEmergency::closeReview(const domain::CallContext &call,
                                                    const QUuid &id, const QString &comment) const
{
    static const QString action = u"request.review"_s;
    if (const auto readable = domain::checkJustification(comment, true, u"/comment"_s); !readable)
        return failure(readable);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<AccessRequest>> {
        const auto opened = lockVisible(tx, call, id);
        if (!opened)
            return failure(opened);
        const AccessRequest &request = opened->request;
        if (const auto may = domain::checkMayReview(call.actor, request); !may)
            return auditedRefusal(may.error(), action, requestResource(id), id);
        if (const auto fresh = domain::checkFreshLogin(call, request.snapshot.freshLoginSeconds);
            !fresh)
            return failure(fresh);
        if (!storage::emergencies::closeReview(tx, id, call.actor.id, comment))
            return auditedRefusal(rightsHaveChanged(), action, requestResource(id), id);
        auto details = m_query.details(tx, call, id);
        if (!details)
            return failure(details);
        return Audited<AccessRequest>(std::move(*details), decisionEvent(action, request, {}));
    });
}

} // namespace sb::services
