#include "server/requests/request_expiry.h"

#include "server/agents/job_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "server/requests/sets/set_stop.h"
#include "server/requests/values/secret_wrap_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::Result;
using storage::Transaction;

int RequestExpiry::expireOverdue(const domain::CallContext &system, int limit) const
{
    const auto overdue = m_unitOfWork.readOnce([&](Transaction &tx) -> Result<std::vector<QUuid>> {
        return storage::requests::listOverdue(tx, limit);
    });
    int expired = 0;
    for (const QUuid &id : overdue.value()) {
        if (expire(system, id).value_or(false))
            ++expired;
    }
    return expired;
}

Result<bool> RequestExpiry::expire(const domain::CallContext &system, const QUuid &requestId) const
{
    return m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        // All code locks in this order: request, job, wraps. If an agent has claimed the job since
        // it was listed, the guarded UPDATE sees the active lease.
        const auto request = storage::requests::findForUpdate(tx, requestId);
        const auto job = storage::jobs::findLiveByRequestForUpdate(tx, requestId);
        if (!request || !storage::requests::expireIfOverdue(tx, requestId))
            return MaybeAudited<bool>{.value = false};
        const bool jobExpired = job && storage::jobs::expireByRequest(tx, requestId);
        const int shredded = storage::wraps::shredByRequest(tx, requestId);
        QJsonObject metadata{{u"from"_s, domain::toName(request->status)},
                             {u"job_expired"_s, jobExpired},
                             {u"shredded_wraps"_s, shredded}};
        metadata = withDeleteFlag(metadata, *request);
        if (request->lacksValues())
            metadata.insert(u"waited_for"_s, api::missingSuppliers(request->askedValues));
        auto events = stopRestOfSet(tx, *request, domain::RequestStatus::Expired);
        events.insert(events.begin(), requestEvent(u"request.expire"_s, requestId, metadata));
        return MaybeAudited<bool>{.value = true, .events = std::move(events)};
    });
}

int RequestExpiry::shredExpiredWraps(const domain::CallContext &system, int limit) const
{
    const auto shredded =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<MaybeAudited<int>> {
            MaybeAudited<int> outcome{.value = 0};
            for (const domain::SecretWrap &wrap : storage::wraps::shredExpired(tx, limit)) {
                ++outcome.value;
                if (wrap.consumedByUser) {
                    outcome.whyNone = AuditExemption::RevealedValue;
                    continue;
                }
                outcome.events.push_back({.action = u"wrap.expire"_s,
                                          .resource = wrapResource(wrap.id),
                                          .metadata = {{u"key_name"_s, wrap.keyName}},
                                          .correlationId = wrap.requestId});
            }
            return outcome;
        });
    return shredded.value_or(0);
}

int RequestExpiry::remindOfValues(const domain::CallContext &system, int limit) const
{
    const auto reminded =
        m_unitOfWork.write(system, [&](Transaction &tx) -> Result<Unaudited<int>> {
            return Unaudited<int>{AuditExemption::Outbox,
                                  storage::wraps::remindOfValues(tx, limit)};
        });
    return reminded.value_or(0);
}

} // namespace sb::services
