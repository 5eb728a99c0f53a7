// Queries for the `sync_jobs` table, which is the agents' job queue. Lease expiry is judged by the
// database's clock.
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

/// How many jobs an agent can take.
struct ClaimRoom
{
    int maxJobs = 1;
    /// How many patches the agent runs at once, including `runningPatches`. Unset means no limit.
    std::optional<int> maxPatches = {};
    /// The IDs of the patch jobs that the agent is running. Each one counts until its claim ends,
    /// so a waiting claim gains room without being sent again.
    QStringList runningPatches = {};
};

/// The agent that is claiming jobs, and the limits on reclaiming a job whose lease has lapsed.
struct Claimer
{
    QUuid agentId = {};
    ClaimRoom room = {};
    int leaseSeconds = 120;
    int maxAttempts = 3;
    int maxIdleClaims = 10;
    /// The stores reported in the claim, each with its `paused` member. If unset, the stores from
    /// the agent's last heartbeat are used.
    std::optional<QJsonArray> stores = {};
    /// The agent's abilities, as named in docs/agent-protocol.md.
    QStringList abilities = {};
};

/// What an agent records about a secret before writing to it.
struct WriteRecord
{
    QString version = {};
    /// True if the secret exists, false if the agent will create it. Unset if the agent didn't
    /// report this.
    std::optional<bool> exists = {};
    /// A marker that lets an agent recognize this write in the store later. Empty if the agent
    /// didn't send one.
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

/// Inserts a queued discovery with the ID, scopes, payload and correlation ID of `job`. A request's
/// job is instead inserted when the request is approved (requests::approveAtQuorum).
void insert(Transaction &tx, const api::Job &job);
/// Like `insert`, but for a recurring discovery. Inserts nothing while a job for the same target is
/// queued or claimed, even if two servers try at once. Returns whether the job was inserted.
[[nodiscard]] bool insertScheduled(Transaction &tx, const api::Job &job, const Schedule &schedule);

[[nodiscard]] std::optional<api::Job> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<api::Job> findForUpdate(Transaction &tx, const QUuid &id);
/// Locks the job's request, if it has one, and then the job.
[[nodiscard]] std::optional<api::Job> lockWithRequest(Transaction &tx, const QUuid &id);
/// Returns the queued or claimed job of a request and locks it. The caller must lock the
/// request first. All transactions lock request, job and wraps in this order.
[[nodiscard]] std::optional<api::Job> findLiveByRequestForUpdate(Transaction &tx,
                                                                 const QUuid &requestId);
/// Lists jobs, newest first, with keyset pagination on (created_at, id).
[[nodiscard]] domain::Page<api::Job> list(Transaction &tx, const JobFilter &filter,
                                          const domain::PageRequest &page);

/// Claims the oldest jobs that the agent may run and has room for, and returns them oldest first. A
/// revoked agent gets none. A job must meet these conditions:
/// - It is queued, or its lease has lapsed and it has attempts left.
/// - The agent serves the job's store and has the abilities that the job needs. The returned
///   payload refers to that store by the agent's name for it.
/// - For a patch: no other patch of the secret is claimed, and no patch that became due earlier is
///   still waiting, since that patch would later overwrite this one. Patches that are due at the
///   same time run in the order they were approved.
/// - For a read: all of the secret's patches that became due earlier have finished, or no agent can
///   take the next of them. In the latter case, the job records that it ran ahead of a waiting
///   change.
/// - The job's request is approved and not overdue, and the requester is not disabled.
/// If two claims for the same secret run concurrently, one fails with a unique violation
/// (StorageError) and can be retried. The request's values are kept for at least as long as its
/// workflow allows for claimed jobs.
[[nodiscard]] std::vector<api::Job> claim(Transaction &tx, const Claimer &claimer);
/// Returns the agents to wake because a job is due or its lease has lapsed. These are the agents
/// that serve the job's store or, if the job has no store, the agents that may take it. `claim` may
/// still find no job for them.
[[nodiscard]] QSet<QUuid> agentsToWake(Transaction &tx);
/// Locks and returns the request's job if `agentId` holds a live lease on it. If `claimId` is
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
/// Extends a live lease to now + `leaseSeconds`, but no further than `maxSeconds` after the claim.
/// A lease is never shortened. Returns its expiry time, or nullopt if the claim is not live.
[[nodiscard]] std::optional<core::Timestamp> renew(Transaction &tx, const QUuid &jobId,
                                                   const QUuid &agentId, const QUuid &claimId,
                                                   int leaseSeconds, int maxSeconds);
/// Counts the claim as an attempt. For a patch, also records that an agent may write its values
/// from this point on.
/// Called when the claim is first used to fetch or post a value.
void markUsed(Transaction &tx, const QUuid &jobId);
enum class Recorded {
    Yes,
    /// There is no live lease under this claim.
    ClaimLost,
    /// The agent is about to create the secret, but the approvers or an earlier claim knew it to
    /// exist, so it must have been deleted. Nothing is recorded.
    Deleted,
    /// Another request has deleted the secret, or may have, since the job's request was submitted.
    /// Nothing is recorded.
    Overtaken,
};
/// Stores what an agent records before it writes. Counts the claim as an attempt, like `markUsed`.
[[nodiscard]] Recorded recordWrite(Transaction &tx, const QUuid &jobId, const QUuid &agentId,
                                   const QUuid &claimId, const WriteRecord &record);
/// Clears the write record. Called when the agent with the current claim reports that the job wrote
/// nothing.
void settleWrite(Transaction &tx, const QUuid &jobId);
/// Returns the version that the secret had before the job's write, or an empty string if no agent
/// recorded it. Returns nullopt if no agent could have written the job's values.
[[nodiscard]] std::optional<QString> versionIfWritten(Transaction &tx, const QUuid &jobId);

enum class Claim { Forget, KeepClaimer };
/// Returns the job to the queue with the given counters. With `KeepClaimer`, the last agent may
/// still complete the job until another agent claims the job.
void requeue(Transaction &tx, const QUuid &jobId, int attempts, int idleClaims, Claim claim);
/// Delays a job after `requeue`, because its secret store has a problem. `note` describes the
/// problem. No agent can claim the job for `pauseSeconds`.
void postpone(Transaction &tx, const QUuid &jobId, int pauseSeconds, const QString &note);
/// Ends a queued or claimed job. `text` is stored as the error if the job failed, and as its note
/// otherwise. Returns false if the job had already ended.
[[nodiscard]] bool finish(Transaction &tx, const QUuid &jobId, api::JobStatus status,
                          const QString &text);
/// Like `finish`, for a job that the caller has locked and found live. It costs no round trip.
void finishLocked(Transaction &tx, const QUuid &jobId, api::JobStatus status, const QString &text);
/// Sets the live job of an expired or withdrawn request to `expired`. Returns whether the request
/// had a live job.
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
