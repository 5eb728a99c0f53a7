// Lifecycle of a job after it was queued: claim, renew, release and complete.
#pragma once

#include "server/agents/job_repository.h"
#include "server/agents/job_state.h"
#include "server/gitops/gitops_fan_out.h"
#include "server/inventory/secret_state.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/request_transitions.h"
#include "shared/api/job.h"

#include <optional>

#include <QUuid>

namespace sb::services {

/// Settings: SB_JOB_LEASE and SB_JOB_MAX_ATTEMPTS. The other limits are fixed.
struct JobLimits
{
    int leaseSeconds = 120;
    int maxAttempts = 3;
    /// Limit for claims in which the agent neither fetched nor posted a value.
    int maxIdleClaims = 10;
    /// Longest total duration of one claim, including all renewals.
    int maxLeaseSeconds = 900;
};

struct Lease
{
    QUuid claimId = {};
    core::Timestamp expiresAt = {};
};

/// Which jobs an agent wants.
struct ClaimFilter
{
    /// Providers whose jobs the agent does not want.
    QStringList exceptProviders = {};
    /// Providers whose patches the agent does not want.
    QStringList exceptPatchesOf = {};
    /// The agent's stores. Unset: those of its last heartbeat, if it has any.
    std::optional<QJsonArray> stores = {};
    /// Words of docs/agent-protocol.md.
    QStringList abilities = {};
};

/// Why an agent returns a job.
struct JobReturn
{
    /// The agent's description of a problem with the secret store.
    std::optional<QString> storeTrouble = {};
    /// No write of this job has taken effect.
    bool wroteNothing = false;
};

struct JobOutcome
{
    bool succeeded = false;
    /// Error text of the agent. It is sanitised before it is stored.
    QString error = {};
    /// Note of the agent about a successful job. It is sanitised too.
    QString note = {};
    /// Versions of the secret before and after a patch. They are sanitised like the texts.
    QString versionBefore = {};
    QString versionAfter = {};
    /// No write of this job has taken effect. A failed patch without this word may have been
    /// written.
    bool wroteNothing = false;
    /// The secret before the write of a patch, and when the job has ended.
    std::optional<domain::SecretState> secretBefore = {};
    std::optional<domain::SecretState> secret = {};
    /// The keys to which a patch has given the value that they had. Only the report of known values
    /// may use them.
    std::optional<QStringList> unchangedKeys = {};
    /// For a patch by an order, in base64. Only its requester can check it.
    QString receipt = {};
    /// Value of the X-Claim-Id header, if sent.
    std::optional<QUuid> claimId = {};
    /// The server has turned a success into a failure, because the report does not prove it.
    bool isUnproven = false;
};

/// What an agent reports about the lease of a temporary database user.
struct ReportedLease
{
    QString leaseId = {};
    /// The rest is only for a user that the job has created.
    QString username = {};
    /// The lease expires within this time.
    qint64 seconds = 0;
    /// Passed on to the removal job.
    QString issuer = {};
};

class JobQueue
{
public:
    /// `fanOut` observes the rollouts of executed patches. It is nullptr when GitOps is off.
    JobQueue(const UnitOfWork &unitOfWork, JobLimits limits, const GitopsFanOut *fanOut = nullptr)
        : m_unitOfWork(unitOfWork), m_limits(limits), m_fanOut(fanOut)
    {}

    /// Claims the oldest job that the calling agent may run and wants. Returns nullopt when no job
    /// is left. Extends the expiry of the request's values to the time that its workflow allows for
    /// claimed jobs. A job from before a delete of its secret fails here, and no agent gets it.
    [[nodiscard]] core::Result<std::optional<api::Job>> claim(const domain::CallContext &call,
                                                              const ClaimFilter &filter = {}) const;

    /// Extends the caller's lease. Returns ClaimLost when the caller no longer holds the claim.
    [[nodiscard]] core::Result<Lease> renew(const domain::CallContext &call, const QUuid &jobId,
                                            const QUuid &claimId) const;

    /// Stores the version that the agent has read, before it writes. Later claims of the job get
    /// it. Returns ClaimLost when the caller no longer holds the claim. It must not write then.
    [[nodiscard]] core::Result<void> recordWrite(const domain::CallContext &call,
                                                 const QUuid &jobId, const QUuid &claimId,
                                                 const storage::WriteRecord &record) const;

    /// Records the database user that a read has created, or the lease that a revoke has found. A
    /// recorded user is the server's to remove, so repeating that call succeeds even after the
    /// claim has ended. Returns NotFound, ClaimLost, InvalidValue if the user would outlive its
    /// access, and WrongState if the job can't have this user.
    [[nodiscard]] core::Result<void> recordDatabaseUser(const domain::CallContext &call,
                                                        const QUuid &jobId, const QUuid &claimId,
                                                        const ReportedLease &lease) const;

    /// Returns the job to the queue immediately. Returns ClaimLost unless the caller holds the job
    /// under `claimId`. A release does not count as an attempt, but a job that is released too
    /// often fails. Releases because of a store problem do not count towards that limit.
    [[nodiscard]] core::Result<void> release(const domain::CallContext &call, const QUuid &jobId,
                                             const QUuid &claimId,
                                             const JobReturn &given = {}) const;

    /// Ends the job and its request. The last claimer may complete the job even after its lease has
    /// expired, unless another agent has claimed it. A repeated call by the same agent changes
    /// nothing. Returns NotFound or ClaimLost.
    [[nodiscard]] core::Result<void> complete(const domain::CallContext &call, const QUuid &jobId,
                                              const JobOutcome &outcome) const;

    /// Requeues or fails every job with an expired lease, each in its own transaction. Returns
    /// their number.
    int recoverLapsed(const domain::CallContext &system) const;

private:
    [[nodiscard]] domain::ClaimLimits claimLimits() const
    {
        return {.maxAttempts = m_limits.maxAttempts, .maxIdleClaims = m_limits.maxIdleClaims};
    }

    [[nodiscard]] core::Result<void> prepareClaim(const domain::CallContext &call,
                                                  const ClaimFilter &filter) const;

    /// Fails a job that the caller has just claimed.
    [[nodiscard]] core::Result<bool> failOvertaken(const domain::CallContext &call,
                                                   const api::Job &claimed) const;

    /// These four take a job that is locked with its request.
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    end(storage::Transaction &tx, const api::Job &job, const JobOutcome &outcome) const;
    [[nodiscard]] storage::TransitionFields endingOf(storage::Transaction &tx, const api::Job &job,
                                                     const JobOutcome &outcome) const;
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    giveBack(storage::Transaction &tx, const api::Job &job, const domain::LapseVerdict &verdict,
             AuditEvent event, storage::jobs::Claim claim) const;
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    giveUp(storage::Transaction &tx, const api::Job &job,
           const domain::LapseVerdict &verdict) const;
    [[nodiscard]] core::Result<bool> recover(const domain::CallContext &system,
                                             const QUuid &jobId) const;

    const UnitOfWork &m_unitOfWork;
    JobLimits m_limits;
    const GitopsFanOut *m_fanOut;
};

} // namespace sb::services
