// Lifecycle of a job after it was queued: claim, renew, release and complete.
#pragma once

#include "server/agents/job_repository.h"
#include "server/agents/job_state.h"
#include "server/gitops/gitops_fan_out.h"
#include "server/inventory/plain_settings.h"
#include "server/inventory/secret_state.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/request_transitions.h"
#include "shared/api/job.h"

#include <functional>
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
    /// Maximum total duration of one claim, including all renewals.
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
    /// The agent's stores. If unset, the stores from its last heartbeat are used, if there are any.
    std::optional<QJsonArray> stores = {};
    /// The abilities that the agent declares, as listed in docs/agent-protocol.md.
    QStringList abilities = {};
};

/// Why an agent returns a job.
struct JobReturn
{
    /// The agent's description of a problem with the secret store.
    std::optional<QString> storeTrouble = {};
    /// True if none of this job's writes took effect.
    bool wroteNothing = false;
};

struct JobOutcome
{
    bool succeeded = false;
    /// The agent's error message. It is sanitized before it is stored.
    QString error = {};
    /// The agent's note about a successful job. Sanitized like `error`.
    QString note = {};
    /// The secret's versions before and after a patch. Sanitized like `error`.
    QString versionBefore = {};
    QString versionAfter = {};
    /// True if none of this job's writes took effect. Without this flag, a failed patch may still
    /// have been written.
    bool wroteNothing = false;
    /// The state of the secret before a patch was written, and at the end of the job.
    std::optional<domain::SecretState> secretBefore = {};
    std::optional<domain::SecretState> secret = {};
    /// The plain values in `secret`, as the agent sent them.
    domain::PlainValues plainValues = {};
    /// The keys that a patch set to the value they already had. Only the known-values report may
    /// use this list.
    std::optional<QStringList> unchangedKeys = {};
    /// The base64 receipt for a patch with a signed order. Only the requester can verify it.
    QString receipt = {};
    /// Value of the X-Claim-Id header, if sent.
    std::optional<QUuid> claimId = {};
    /// True if the server turned a reported success into a failure because the agent's report
    /// doesn't prove it.
    bool isUnproven = false;
};

/// What an agent reports about the lease of a temporary database user.
struct ReportedLease
{
    QString leaseId = {};
    /// This and the following members are only set if the job created the user.
    QString username = {};
    /// The lease expires within this time.
    qint64 seconds = 0;
    /// Passed on to the removal job.
    QString issuer = {};
};

/// Work that shares the transaction of a call about a job, which is locked by then. Returns its
/// audit events. An error undoes the whole call.
using JobStep =
    std::function<core::Result<std::vector<AuditEvent>>(storage::Transaction &, const api::Job &)>;

struct NewClaim
{
    api::Job job = {};
    /// True if the job's request, or another member of its set, may have to fail.
    bool mayBeOvertaken = false;
};

class JobQueue
{
public:
    /// `fanOut` observes the rollouts of executed patches. It is nullptr when GitOps is off.
    JobQueue(const UnitOfWork &unitOfWork, const PlainSettings &plainSettings, JobLimits limits,
             const GitopsFanOut *fanOut = nullptr)
        : m_unitOfWork(unitOfWork), m_limits(limits), m_fanOut(fanOut),
          m_plainSettings(plainSettings)
    {}

    /// Claims the oldest jobs that the calling agent may run, wants and has room for. Extends the
    /// expiry of each request's values to the time that its workflow allows for claimed jobs. A job
    /// that predates a deletion of its secret, or that is known to overwrite a newer value, is
    /// failed here instead of being handed out.
    [[nodiscard]] core::Result<std::vector<api::Job>>
    claimSeveral(const domain::CallContext &call, const ClaimFilter &filter,
                 const storage::ClaimRoom &room) const;
    /// Like claimSeveral, for one job. Returns nullopt when no job is left.
    [[nodiscard]] core::Result<std::optional<api::Job>> claim(const domain::CallContext &call,
                                                              const ClaimFilter &filter = {}) const;

    /// Extends the caller's lease. Returns ClaimLost when the caller no longer holds the claim.
    [[nodiscard]] core::Result<Lease> renew(const domain::CallContext &call, const QUuid &jobId,
                                            const QUuid &claimId) const;

    /// Records the version that the agent read, before the agent writes. Later claims of the job
    /// receive this version. Returns ClaimLost if the caller no longer holds the claim, in which
    /// case the agent must not write. `next` runs only if the version was recorded.
    [[nodiscard]] core::Result<void> recordWrite(const domain::CallContext &call,
                                                 const QUuid &jobId, const QUuid &claimId,
                                                 const storage::WriteRecord &record,
                                                 const JobStep &next = {}) const;

    /// Records the database user that a read job has created, or the lease that a revoke job has
    /// found. Once a user is recorded, the server is responsible for removing it, so repeating the
    /// call succeeds even after the claim has ended. Returns NotFound, ClaimLost, InvalidValue if
    /// the user would outlive its access, and WrongState if the job can't have this user.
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
    /// nothing. Returns NotFound or ClaimLost. `first` runs only if the job hasn't ended yet.
    [[nodiscard]] core::Result<void> complete(const domain::CallContext &call, const QUuid &jobId,
                                              const JobOutcome &outcome,
                                              const JobStep &first = {}) const;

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

    [[nodiscard]] core::Result<std::vector<api::Job>>
    withoutOvertaken(const domain::CallContext &call, const std::vector<NewClaim> &claims) const;
    /// Fails a job that the caller has just claimed if it's overtaken (see whyOvertaken), or if
    /// another member of a set that hasn't started is. Returns whether the claim has ended.
    [[nodiscard]] core::Result<bool> endIfOvertaken(const domain::CallContext &call,
                                                    const api::Job &claimed) const;

    /// For the next four functions, the caller must have locked the job and its request.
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
    const PlainSettings &m_plainSettings;
};

} // namespace sb::services
