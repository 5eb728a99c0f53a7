#include "server/requests/decide/request_dispatch.h"

#include "server/agents/job_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/request_job.h"
#include "server/requests/expiry.h"
#include "server/requests/query/request_warnings_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "server/requests/values/secret_wrap_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;

std::optional<AuditEvent>
RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                  const domain::AccessRequest &request) const
{
    const QUuid jobId = QUuid::createUuid();
    const qint64 ttl = domain::approvedTtlSeconds(request.snapshot);
    if (!storage::requests::approveAtQuorum(tx, request.id, jobId, ttl))
        return std::nullopt;
    api::Job job = domain::jobFor(request, storage::wraps::listByRequest(tx, request.id), jobId);
    // Only those who were warned of newer values have agreed to overwrite them.
    if (request.undoesId && !storage::request_warnings::find(tx, request.id).isChangedSince)
        job.payload.insert(u"keep_newer"_s, true);
    storage::jobs::insert(tx, job);
    storage::wraps::setExpiry(tx, request.id, ttl);
    return AuditEvent{.action = u"job.enqueue"_s,
                      .resource = jobResource(jobId),
                      .metadata = {{u"job_type"_s, domain::toWord(request.type)}},
                      .correlationId = request.id};
}

} // namespace sb::services
