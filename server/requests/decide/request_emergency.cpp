#include "server/requests/decide/request_emergency.h"

#include "server/platform/common/not_found.h"
#include "server/platform/common/reauthentication_rules.h"
#include "server/requests/decide/emergency_repository.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/decide/vote_signature.h"
#include "server/requests/key_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"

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

Result<AccessRequest>
RequestEmergency::approve(const domain::CallContext &call, const QUuid &id, const QString &reason,
                          const QString &signature,
                          const std::optional<QStringList> &seenWarnings) const
{
    static const QString action = u"request.emergency"_s;
    if (const auto readable = domain::checkJustification(reason, true, u"/reason"_s); !readable)
        return failure(readable);
    const auto refuse = [&](core::Error why) {
        return auditedRefusal(std::move(why), action, requestResource(id), id);
    };
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<AccessRequest>> {
        auto opened = lockVisible(tx, call, id);
        if (!opened)
            return failure(opened);
        AccessRequest &request = opened->request;
        if (const auto may = domain::checkMayUseEmergency(call.actor, request); !may)
            return refuse(may.error());
        if (!opened->isRequesterEnabled)
            return refuse(
                {.code = ErrorCode::WrongState,
                 .message =
                     u"The requester's account is disabled. Create your own request instead."_s});
        if (const auto fresh =
                domain::checkFreshLogin(call, domain::emergencyLoginSeconds(request.snapshot));
            !fresh)
            return failure(fresh);
        if (const auto seen = m_query.checkSeenWarnings(tx, call, id, seenWarnings); !seen)
            return failure(seen);
        if (const auto added =
                addVoteSignature(tx, call.actor, request, signature, lock::Role::Emergency);
            !added)
            return refuse(added.error());
        if (!storage::emergencies::insert(tx, id, call.actor.id, reason))
            return refuse(rightsHaveChanged());
        const auto enqueued = m_dispatch.dispatchAtQuorum(tx, request);
        if (!enqueued)
            return refuse(
                {.code = ErrorCode::NotPending, .message = u"This request has expired."_s});
        storage::emergencies::notify(tx, id);
        auto details = m_query.details(tx, call, id);
        if (!details)
            return failure(details);
        // The audit trail leaves the server and cannot be changed, so it gets no free text.
        std::vector<AuditEvent> events{
            decisionEvent(action, request,
                          {{u"role"_s, request.snapshot.emergencyRoleName},
                           {u"approves"_s, details->approveCount},
                           {u"required"_s, request.requiredApprovals}}),
            *enqueued};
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
