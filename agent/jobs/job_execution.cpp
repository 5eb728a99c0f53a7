#include "agent/jobs/job_execution.h"

#include "agent/jobs/database_user_job.h"
#include "agent/jobs/delete_job.h"
#include "agent/jobs/discovery.h"
#include "agent/jobs/job_work.h"
#include "agent/jobs/patch_job.h"
#include "agent/jobs/read_job.h"
#include "shared/api/provider_types.h"

#include <algorithm>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

Result<ParsedJob> parseJob(const client::ClaimedJob &claimed)
{
    auto payload = api::jobPayloadFrom(claimed.payload);
    if (!payload && payload.error().details.empty())
        return invalidJob(u"its payload cannot be read"_s);
    if (!payload) {
        const core::ErrorDetail &fault = payload.error().details.front();
        return invalidJob(fault.pointer.sliced(1) + u' ' + fault.detail);
    }
    return ParsedJob{.claim = claimed.claim,
                     .jobType = claimed.jobType,
                     .payload = std::move(*payload),
                     .earlierWrite = claimed.earlierWrite,
                     .dataKey = claimed.dataKey};
}

Result<JobResult> executeJob(const JobTools &tools, const ParsedJob &job, JobState &state,
                             const std::stop_token &stop)
{
    if (isDeleteOrRestore(job))
        return deleteOrRestore(tools, job, state, stop);
    if (job.jobType == "patch"_L1)
        return patch(tools, job, state, stop);
    if (job.jobType == "read"_L1 && api::factsOf(job.payload.providerType).createsDatabaseUsers)
        return createDatabaseUser(tools, job, stop);
    if (job.jobType == "revoke"_L1)
        return removeDatabaseUser(tools, job, state, stop);
    if (job.jobType == "read"_L1)
        return readSecret(tools, job, state, stop);
    if (isInspection(job))
        return inspect(tools, job, state, stop);
    if (job.jobType == "discover"_L1)
        return discover(tools, job, stop);
    return failure(ErrorCode::JobTypeNotSupported,
                   u"This agent does not support jobs of type %1."_s.arg(job.jobType));
}

core::Failure explained(const QString &what, const core::Error &error)
{
    return isTrouble(error) ? failure(error) : failure(error.code, what + u' ' + error.message);
}

QString noteOf(const QString &what, const QStringList &parts)
{
    constexpr qsizetype maxNamed = 10;
    if (parts.isEmpty())
        return {};
    QString note = what + u": "_s + parts.first(std::min(parts.size(), maxNamed)).join(u", "_s);
    if (parts.size() > maxNamed)
        note += u" and %1 more"_s.arg(parts.size() - maxNamed);
    return note;
}

} // namespace sb::agent
