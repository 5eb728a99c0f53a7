// Rules for claims on jobs, and for jobs whose claim ended without a result.
#pragma once

#include "shared/api/job.h"
#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QString>
#include <QUuid>

namespace sb::domain {

/// Number of claims before a job fails.
struct ClaimLimits
{
    /// Claims in which the agent fetched or posted a value (SB_JOB_MAX_ATTEMPTS).
    int maxAttempts = 3;
    /// Claims in which the agent neither fetched nor posted a value.
    int maxIdleClaims = 10;
};

struct LapseVerdict
{
    /// The new counters of the job.
    int attempts = 0;
    int idleClaims = 0;
    /// The reason that the job and its request fail with, or nullopt if the job returns to the
    /// queue.
    std::optional<QString> failureReason = {};

    bool operator==(const LapseVerdict &) const = default;
};

/// Decides what happens to a job that its agent released, for example on shutdown. The release
/// counts as an idle claim rather than an attempt, even if the agent had fetched a value.
LapseVerdict afterRelease(const api::Job &job, const ClaimLimits &limits);

/// Returns how many seconds a job is delayed after it has been released `troubles` times because of
/// a store problem. The first retry is immediate, because another agent may succeed. The delay then
/// doubles from 1 s up to 60 s.
int pauseAfterTrouble(int troubles);

/// Decides what happens to a job that its agent released because of a store problem. These claims
/// never count toward the limits, so the job is retried until its request expires.
LapseVerdict afterStoreTrouble(const api::Job &job);

/// Decides what happens to a job whose lease expired. `job.attempts` already includes the current
/// claim if that claim was used. `job.idleClaims` never includes the current claim.
LapseVerdict afterLapse(const api::Job &job, const ClaimLimits &limits);

bool isLive(api::JobStatus status);

enum class Completion {
    Ends,
    /// The agent repeats the same result. Nothing changes.
    Repeated,
};

/// Checks that the agent may complete the job. The last claimer may do so even after its lease
/// expired, until another agent claims the job. The last claimer may also repeat the same result.
/// Fails with 409 claim_lost for other agents and for a different result. `outcome` is Succeeded or
/// Failed.
core::Result<Completion> checkMayComplete(const api::Job &job, const QUuid &agentId,
                                          const std::optional<QUuid> &claimId,
                                          api::JobStatus outcome);

} // namespace sb::domain
