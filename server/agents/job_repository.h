// Table sync_jobs: the agents' job queue. The database's clock decides whether a lease is live.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/job.h"
#include "shared/core/uuid_text.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QJsonArray>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// The target of a repeating discovery, and the conditions for its next job.
struct Schedule
{
    QString target = {};
    /// No job is inserted if one for the target was created within this time.
    std::chrono::milliseconds recent{0};
    std::optional<QString> requiredAbility = {};
};

/// Agent that claims a job, with the limits for claiming a lapsed job again.
struct Claimer
{
    QUuid agentId = {};
    QUuid newClaimId = {};
    int leaseSeconds = 120;
    int maxAttempts = 3;
    int maxIdleClaims = 10;
    /// Providers whose jobs are skipped.
    QStringList exceptProviders = {};
    /// Providers whose patches are skipped.
    QStringList exceptPatchesOf = {};
    /// The stores that the claim reports, each with its member `paused`. If unset, the stores of
    /// the agent's last heartbeat count.
    std::optional<QJsonArray> stores = {};
    /// What the agent can do, in the words of docs/agent-protocol.md.
    QStringList abilities = {};
};

/// What an agent records before it writes.
struct WriteRecord
{
    QString version = {};
    /// True if the secret exists, false if the agent will create the secret. Unset if the agent
    /// does not say.
    std::optional<bool> exists = {};
    /// The mark by which an agent can later recognise this write in the store. Empty if the agent
    /// sends no mark.
    QString mark = {};
};

struct JobFilter
{
    std::optional<core::UuidRange> ids = {};
    std::optional<QString> status = {};
    std::optional<QString> jobType = {};
    std::optional<QUuid> agentId = {};
    std::optional<QUuid> requestId = {};
};

namespace jobs {

/// Inserts a queued discovery with the id, scopes, payload and correlation id of `job`. The job of
/// a request is inserted with its approval (requests::approveAtQuorum).
void insert(Transaction &tx, const api::Job &job);
/// Like `insert`, for a discovery that repeats. Inserts nothing while a job for the target is
/// queued or claimed. Returns whether the job was inserted. The database decides between two
/// servers.
[[nodiscard]] bool insertScheduled(Transaction &tx, const api::Job &job, const Schedule &schedule);

[[nodiscard]] std::optional<api::Job> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<api::Job> findForUpdate(Transaction &tx, const QUuid &id);
/// Locks the job's request, if it has one, and then the job.
[[nodiscard]] std::optional<api::Job> lockWithRequest(Transaction &tx, const QUuid &id);
/// Returns the queued or claimed job of a request and locks it. The caller must lock the
/// request first. All transactions lock request, job and wraps in this order.
[[nodiscard]] std::optional<api::Job> findLiveByRequestForUpdate(Transaction &tx,
                                                                 const QUuid &requestId);
/// Newest first, keyset (created_at, id).
[[nodiscard]] domain::Page<api::Job> list(Transaction &tx, const JobFilter &filter,
                                          const domain::PageRequest &page);

/// Claims the oldest job that the agent may run. Returns nullopt for a revoked agent. A job
/// must meet these conditions:
/// - The job is queued, or claimed with a lapsed lease and attempts left.
/// - The agent serves the job's store, and has the abilities that the job needs. The payload of the
///   result has the agent's name for that store.
/// - For a patch: no other patch of the secret is claimed, and no patch that became due earlier
///   waits. The waiting patch would later overwrite this one. Patches that are due at the same time
///   run in the order of their approvals.
/// - For a read: the patches of the secret that became due earlier have ended, or no agent can take
///   the next of these patches. In that case, the job records that it ran before a waiting change.
/// - The job's request is approved and not overdue, and the requester is not disabled.
/// Of two concurrent claims for one secret, one fails with a unique violation (StorageError)
/// and can be repeated. The values of the request are kept for at least the time that its workflow
/// allows for claimed jobs.
[[nodiscard]] std::optional<api::Job> claim(Transaction &tx, const Claimer &claimer);
/// Returns the agents to wake for jobs that are due or whose lease has lapsed: the agents of the
/// job's store, or for a job without a store, the agents that may take the job. `claim` may still
/// give these agents nothing.
[[nodiscard]] QSet<QUuid> agentsToWake(Transaction &tx);
/// Returns the request's job and locks the job, if `agentId` holds a live lease. If `claimId` is
/// given, the lease must belong to that claim.
[[nodiscard]] std::optional<api::Job>
findLeasedByRequestForUpdate(Transaction &tx, const QUuid &requestId, const QUuid &agentId,
                             const std::optional<QUuid> &claimId);
enum class Lock { None, Row };
/// Like findLeasedByRequestForUpdate, for the request that the wrap belongs to. Locks the job only
/// with Lock::Row.
[[nodiscard]] std::optional<api::Job> findLeasedByWrap(Transaction &tx, const QUuid &wrapId,
                                                       const QUuid &agentId,
                                                       const std::optional<QUuid> &claimId,
                                                       Lock lock);
/// Extends a live lease to now + `leaseSeconds`, but at most to `maxSeconds` after the claim.
/// Returns the end of the lease, which never moves back. Returns nullopt if the claim is not live.
[[nodiscard]] std::optional<core::Timestamp> renew(Transaction &tx, const QUuid &jobId,
                                                   const QUuid &agentId, const QUuid &claimId,
                                                   int leaseSeconds, int maxSeconds);
/// Counts the claim as an attempt, and notes that an agent may write the values of a patch.
/// Called when the claim is first used to fetch or post a value.
void markUsed(Transaction &tx, const QUuid &jobId);
/// Returns whether another request has deleted the job's secret, or may have, since the job's
/// request was submitted. A secret that has the name now need not be the one that was meant.
[[nodiscard]] bool isOvertaken(Transaction &tx, const QUuid &jobId);
enum class Recorded {
    Yes,
    /// There is no live lease under this claim.
    ClaimLost,
    /// The agent would create a secret that the approvers or an earlier claim have known to exist.
    /// Nothing is recorded.
    Deleted,
    /// See `isOvertaken`. Nothing is recorded.
    Overtaken,
};
/// Stores what an agent records before it writes. Counts the claim as an attempt, like `markUsed`.
[[nodiscard]] Recorded recordWrite(Transaction &tx, const QUuid &jobId, const QUuid &agentId,
                                   const QUuid &claimId, const WriteRecord &record);
/// Removes the record of a write, because the agent of the present claim has reported that the job
/// has written nothing.
void settleWrite(Transaction &tx, const QUuid &jobId);
/// Returns nullopt if no agent can have written the values of the job. Otherwise returns the
/// version that the secret had before that write, or an empty text if no agent has recorded the
/// version.
[[nodiscard]] std::optional<QString> versionIfWritten(Transaction &tx, const QUuid &jobId);

enum class Claim { Forget, KeepClaimer };
/// Returns the job to the queue with the given counters. With `KeepClaimer`, the last agent may
/// still complete the job until another agent claims the job.
void requeue(Transaction &tx, const QUuid &jobId, int attempts, int idleClaims, Claim claim);
/// Delays a job after `requeue`, because its secret store has a problem. `note` describes the
/// problem. No agent can claim the job for `pauseSeconds`.
void postpone(Transaction &tx, const QUuid &jobId, int pauseSeconds, const QString &note);
/// Ends a live job. `text` is the error of a failed job, otherwise its note. Returns false if
/// the job was not live.
[[nodiscard]] bool finish(Transaction &tx, const QUuid &jobId, api::JobStatus status,
                          const QString &text);
/// Ends the live job of an expired or withdrawn request with the status `expired`. Returns whether
/// the request had a live job.
bool expireByRequest(Transaction &tx, const QUuid &requestId);

/// Lists jobs with a lapsed lease, oldest lease first. The rows are not locked.
[[nodiscard]] std::vector<QUuid> listLapsed(Transaction &tx, int limit);
/// Returns whether the job is claimed and its lease has lapsed, by the database's clock. The
/// caller must lock the row.
[[nodiscard]] bool leaseHasLapsed(Transaction &tx, const QUuid &jobId);
/// Lists the jobs that the agent holds, including lapsed leases. The rows are not locked.
[[nodiscard]] std::vector<api::Job> listClaimedBy(Transaction &tx, const QUuid &agentId);

} // namespace jobs

} // namespace sb::storage
