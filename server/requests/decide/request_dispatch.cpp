#include "server/requests/decide/request_dispatch.h"

#include "server/requests/decide/request_job.h"
#include "server/requests/expiry.h"
#include "server/requests/request_audit.h"

namespace sb::services {

using namespace Qt::StringLiterals;

std::optional<AuditEvent>
RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                  const domain::AccessRequest &request) const
{
    const QUuid jobId = QUuid::createUuid();
    const qint64 ttl = domain::approvedTtlSeconds(request.snapshot);
    if (!m_requests.approveAtQuorum(tx, request.id, jobId, ttl))
        return std::nullopt;
    api::Job job = domain::jobFor(request, m_wraps.listByRequest(tx, request.id), jobId);
    // Only those who were warned of newer values have agreed to overwrite them.
    if (request.undoesId && !m_standings.find(tx, request.id).isChangedSince)
        job.payload.insert(u"keep_newer"_s, true);
    m_jobs.insert(tx, job);
    m_wraps.setExpiry(tx, request.id, ttl);
    return AuditEvent{.action = u"job.enqueue"_s,
                      .resource = jobResource(jobId),
                      .metadata = {{u"job_type"_s, domain::toWord(request.type)}},
                      .correlationId = request.id};
}

} // namespace sb::services
