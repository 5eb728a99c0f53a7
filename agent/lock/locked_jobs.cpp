#include "agent/lock/locked_jobs.h"

#include "agent/jobs/delete_job.h"
#include "agent/jobs/discovery.h"
#include "agent/jobs/job_work.h"
#include "agent/lock/order_job.h"
#include "shared/api/location.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

namespace {

/// Returns the location that the provider will actually use for the job, regardless of what the
/// server calls it.
Result<api::Location> secretOfJob(const Stores &stores, const ParsedJob &job)
{
    const api::JobPayload &payload = job.payload;
    const auto found = findStore(stores, payload.providerType, payload.clusterName);
    if (found == stores.end())
        return noStore(stores, payload.providerType, payload.clusterName);
    const Store &store = found->second;
    api::Location secret =
        api::locationOf(payload.providerType, store.cluster, payload.providerConfig,
                        isInspection(job) ? payload.inspectedRef : payload.secretRef);
    if (const QString mount = store.provider->defaultMount(); !secret.kvMount && !mount.isEmpty())
        secret.kvMount = mount;
    return secret;
}

Result<void> checkUnsigned(const lock::LockFile &file, const Stores &stores, const ParsedJob &job)
{
    if (job.jobType == "discover"_L1 && !isInspection(job))
        return {};
    const auto secret = secretOfJob(stores, job);
    if (!secret)
        return failure(secret);
    const lock::Place *place = file.placeOf(*secret);
    const QString name = lock::placeText(*secret);
    if (isInspection(job)) {
        // An honest server may ask to inspect any secret, so don't return NotInLock, which would
        // raise an alert.
        if (!place || place->isLocked())
            return failure(
                core::ErrorCode::InvalidValue,
                u"The agent's lock file does not allow it to inspect the keys in %1."_s.arg(name));
        return {};
    }
    if (place && place->isLocked())
        return lock::notInLock(u"%1 is locked, and the job has no signed order."_s.arg(name));
    if (!place || !place->unsignedJobs.contains(job.jobType))
        return lock::notInLock(u"The agent's lock file does not allow %1 jobs for %2."_s.arg(
            lock::nameText(job.jobType), name));
    return {};
}

/// A plain value reaches the server without a signed order, so it counts as an unsigned read.
bool allowsUnsignedRead(const lock::LockFile &file, const Stores &stores, const ParsedJob &job)
{
    const auto secret = secretOfJob(stores, job);
    const lock::Place *place = secret ? file.placeOf(*secret) : nullptr;
    return place && !place->isLocked() && place->unsignedJobs.contains("read"_L1);
}

} // namespace

Result<JobResult> executeUnderLock(LockGuard &guard, const JobTools &tools, const ParsedJob &job,
                                   JobState &state, const std::stop_token &stop)
{
    // Neither an order nor a place in the lock file can allow deletes or restores.
    if (isDeleteOrRestore(job))
        return lock::notInLock(u"An agent with a lock file cannot delete or restore secrets."_s);
    const auto file = guard.current();
    if (!file)
        return failure(file);
    if (!job.payload.order.isEmpty())
        return executeOrder(guard, tools, job, state, stop);
    if (const auto allowed = checkUnsigned(*file, tools.stores, job); !allowed)
        return failure(allowed);
    JobTools guarded = tools;
    guarded.checkAllowed = [&]() -> Result<void> {
        const auto now = guard.current();
        return now ? checkUnsigned(*now, tools.stores, job) : failure(now);
    };
    guarded.mayReportValues = [&] {
        const auto now = guard.current();
        return now && allowsUnsignedRead(*now, tools.stores, job);
    };
    return executeJob(guarded, job, state, stop);
}

} // namespace sb::agent
