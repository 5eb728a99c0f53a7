#include "server/requests/decide/request_dispatch.h"

#include "server/locks/lock_rules.h"
#include "server/requests/decide/request_to_decide.h"
#include "server/requests/expiry.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "shared/core/clock.h"

namespace sb::services {

using namespace Qt::StringLiterals;

std::optional<AuditEvent>
RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                  const domain::AccessRequest &request) const
{
    return dispatchAtQuorum(tx, request, storage::requests::readJobInputs(tx, request.id));
}

std::optional<AuditEvent> RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                                            const domain::AccessRequest &request,
                                                            const domain::JobInputs &inputs) const
{
    const domain::RequestJob job = domain::jobFor(request, inputs, QUuid::createUuid());
    const qint64 ttl = domain::secondsWithinOrder(
        request, domain::approvedTtlSeconds(request.snapshot), core::SystemClock().now());
    if (!storage::requests::approveAtQuorum(tx, job, ttl))
        return std::nullopt;
    return AuditEvent{.action = u"job.enqueue"_s,
                      .resource = jobResource(job.id),
                      .metadata =
                          withDeleteFlag({{u"job_type"_s, domain::toName(request.type)}}, request),
                      .correlationId = request.id};
}

} // namespace sb::services
