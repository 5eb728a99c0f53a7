#include "server/agents/job_state.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

core::Failure claimLost()
{
    return core::failure(core::ErrorCode::ClaimLost,
                         u"This job is no longer assigned to this agent."_s);
}

bool isHolder(const api::Job &job, const QUuid &agentId, const std::optional<QUuid> &claimId)
{
    return job.claimedBy == agentId && (!claimId || job.claimId == claimId);
}

} // namespace

LapseVerdict afterLapse(const api::Job &job, const ClaimLimits &limits)
{
    LapseVerdict verdict{.attempts = job.attempts,
                         .idleClaims = job.idleClaims + (job.claimUsed ? 0 : 1)};
    if (verdict.attempts >= limits.maxAttempts)
        verdict.failureReason =
            u"No agent completed the job after %1 attempts. Check the agent logs for the cause."_s
                .arg(verdict.attempts);
    else if (verdict.idleClaims >= limits.maxIdleClaims)
        verdict.failureReason =
            u"The job was claimed %1 times but never started. Check the agent logs for the cause."_s
                .arg(verdict.idleClaims);
    return verdict;
}

LapseVerdict afterRelease(const api::Job &job, const ClaimLimits &limits)
{
    api::Job untouched = job;
    untouched.attempts -= job.claimUsed ? 1 : 0;
    untouched.claimUsed = false;
    return afterLapse(untouched, limits);
}

LapseVerdict afterStoreTrouble(const api::Job &job)
{
    return {.attempts = job.attempts - (job.claimUsed ? 1 : 0), .idleClaims = job.idleClaims};
}

int pauseAfterTrouble(int troubles)
{
    constexpr int longest = 60;
    if (troubles <= 1)
        return 0;
    int pause = 1;
    for (int trouble = 2; trouble < troubles && pause < longest; ++trouble)
        pause *= 2;
    return std::min(pause, longest);
}

bool isLive(api::JobStatus status)
{
    return status == api::JobStatus::Queued || status == api::JobStatus::Claimed;
}

core::Result<Completion> checkMayComplete(const api::Job &job, const QUuid &agentId,
                                          const std::optional<QUuid> &claimId,
                                          api::JobStatus outcome)
{
    if (!isHolder(job, agentId, claimId))
        return claimLost();
    if (isLive(job.status))
        return Completion::Ends;
    if (job.status == outcome)
        return Completion::Repeated;
    return claimLost();
}

} // namespace sb::domain
