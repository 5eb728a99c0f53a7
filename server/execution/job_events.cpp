#include "server/execution/job_events.h"

#include "server/requests/request_audit.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// Returns the ID of the job's access request, or the job's own correlation ID if it has no
/// request.
QUuid correlationOf(const api::Job &job)
{
    return job.requestId.value_or(job.correlationId);
}

} // namespace

QJsonObject withDeleteFlagOfJob(const QJsonObject &metadata, const api::Job &job)
{
    return withDeleteFlag(metadata, {.deletesSecret = job.payload.contains("delete"_L1),
                                     .restoresSecret = job.payload.contains("restore"_L1)});
}

AuditEvent eventFor(const api::Job &job, const QString &action, const QJsonObject &metadata)
{
    return {.action = action,
            .resource = jobResource(job.id),
            .metadata = withDeleteFlagOfJob(metadata, job),
            .correlationId = correlationOf(job)};
}

core::Failure refused(const api::Job &job, const QString &action, core::Error error)
{
    return auditedRefusal(std::move(error), action, jobResource(job.id), correlationOf(job));
}

QString lostClaimAction(const api::Job &job, const QString &action)
{
    return job.isAutomatic ? u"discovery.lapse"_s : action;
}

core::Failure claimLost(const api::Job &job, const QString &action)
{
    return refused(job, lostClaimAction(job, action),
                   {.code = ErrorCode::ClaimLost,
                    .message = u"This job is no longer assigned to this agent."_s});
}

} // namespace sb::services
