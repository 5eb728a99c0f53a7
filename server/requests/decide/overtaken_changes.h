// Fails the approved changes that would overwrite a newer value. A set that no agent has started on
// fails as a whole, so that it isn't left half written.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/newer_values.h"

namespace sb::services {

/// Returns why the request must fail, or an empty string if it can go to an agent. The text names
/// no person, so it can be audited.
[[nodiscard]] QString whyOvertaken(const api::AccessRequest &request,
                                   const domain::ChangesSince &since);

/// Adds the name of the person who overtook a request to its failure reason, if someone did.
void nameWriter(storage::Transaction &tx, const api::AccessRequest &failed,
                const domain::ChangesSince &since);

/// Fails the overtaken ones among `changes`, which are one request or members of one set, and then
/// the rest of that set. The caller must have locked them. Changes nothing if none is overtaken or
/// an agent has fetched a value. Returns the audit events.
[[nodiscard]] std::vector<AuditEvent>
failOvertaken(storage::Transaction &tx, const QHash<QUuid, domain::ChangesSince> &changes);

} // namespace sb::services
