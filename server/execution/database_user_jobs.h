// The steps of JobQueue and WrapExchange that only jobs for temporary database users need
// (docs/agent-protocol.md). The caller must have locked the job.
#pragma once

#include "server/execution/job_queue.h"

namespace sb::services {

/// True for a read that creates a temporary database user.
[[nodiscard]] bool isDatabaseUserRead(const api::Job &job);

/// Adds the database user's name and lifetime to the payload of a job that was just claimed. Does
/// nothing unless the job is a read that creates a database user.
void addDatabaseUserToPayload(storage::Transaction &tx, api::Job &job);

/// Returns whether this claim has already recorded this lease.
[[nodiscard]] bool isLeaseRecorded(storage::Transaction &tx, const api::Job &job,
                                   const QUuid &claimId, const QString &leaseId);
/// Records the database user that a read job has created, or the lease that a removal job has
/// found. The job's claim must be live. See JobQueue::recordDatabaseUser for the errors.
[[nodiscard]] core::Result<MaybeAudited<bool>>
recordLease(storage::Transaction &tx, const api::Job &job, const ReportedLease &lease);

/// Returns WrongState if a read posts a database user's values before it has recorded that user,
/// because the server would be unable to remove the user. `claimId` is the ID that the agent sent.
[[nodiscard]] core::Result<void> checkUserIsRecorded(storage::Transaction &tx, const api::Job &job,
                                                     const std::optional<QUuid> &claimId);

/// Returns `outcome`, but turns the success of a database user read into a failure unless the read
/// has recorded a user and posted both values.
[[nodiscard]] JobOutcome withDatabaseUserChecked(storage::Transaction &tx, const api::Job &job,
                                                 const JobOutcome &outcome);

/// Records the result of a finished removal job. Only a failed job leads to another attempt.
[[nodiscard]] std::vector<AuditEvent> endRemoval(storage::Transaction &tx, const api::Job &job,
                                                 const JobOutcome &outcome);

} // namespace sb::services
