// The steps of a submission that start a set, join one, or replace one of its members.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::services {

/// Fills in `setId` and `setSize` of a new request, and locks its set. Does nothing for a request
/// that names no set, or for a correction. Returns InvalidValue, or WrongState if the set is full
/// or has ended.
[[nodiscard]] core::Result<void> joinSet(storage::Transaction &tx, domain::AccessRequest &request);

/// Puts a correction into the set of the locked request that it replaces, even if the client knows
/// nothing about sets. Drops the set's scheduled time from the correction if it has passed. Returns
/// InvalidValue or NotPending.
[[nodiscard]] core::Result<void> inheritSet(storage::Transaction &tx,
                                            const domain::AccessRequest &corrected,
                                            domain::AccessRequest &correction);

/// If the request that was just stored has filled its set, notifies the approvers of all members.
/// Returns an audit event for each earlier member that now appears in inboxes.
[[nodiscard]] std::vector<AuditEvent> openSetIfFull(storage::Transaction &tx,
                                                    const domain::AccessRequest &request);

/// Fails with WrongState for a member of a set that isn't full yet.
[[nodiscard]] core::Result<void> checkSetIsFull(storage::Transaction &tx,
                                                const domain::AccessRequest &request);

} // namespace sb::services
