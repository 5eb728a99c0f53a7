// The steps of JobQueue and WrapExchange that only jobs for temporary database users need
// (docs/agent-protocol.md). The caller must have locked the job.
#pragma once

#include "server/execution/job_queue.h"

namespace sb::services {

/// True for a read that creates a temporary database user.
[[nodiscard]] bool isDatabaseUserRead(const api::Job &job);

/// Adds the user's name and duration to the payload of such a read, which has just been claimed.
void addDatabaseUserToPayload(storage::Transaction &tx, api::Job &job);

/// Returns whether this claim has already recorded this lease.
[[nodiscard]] bool isLeaseRecorded(storage::Transaction &tx, const api::Job &job,
                                   const QUuid &claimId, const QString &leaseId);
/// Records the user that the live claim of a read has created, or the lease that the live claim of
/// a removal has found. Has the errors of JobQueue::recordDatabaseUser.
[[nodiscard]] core::Result<MaybeAudited<bool>>
recordLease(storage::Transaction &tx, const api::Job &job, const ReportedLease &lease);

/// Returns WrongState if a read tries to post a value of a user that the server couldn't remove.
/// `claimId` is the one that the agent has sent.
[[nodiscard]] core::Result<void> checkUserIsRecorded(storage::Transaction &tx, const api::Job &job,
                                                     const std::optional<QUuid> &claimId);

/// Turns a success into a failure unless the read has recorded a user and posted both values.
[[nodiscard]] JobOutcome withDatabaseUserChecked(storage::Transaction &tx, const api::Job &job,
                                                 const JobOutcome &outcome);

/// Records the result of a finished removal job. Only a failed job leads to another attempt.
[[nodiscard]] std::vector<AuditEvent> endRemoval(storage::Transaction &tx, const api::Job &job,
                                                 const JobOutcome &outcome);

} // namespace sb::services
