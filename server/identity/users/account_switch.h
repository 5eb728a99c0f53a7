// Enables and disables accounts. Disabling one also ends its sessions, tokens and other access.
#pragma once

#include "server/identity/roles/last_admin.h"
#include "server/platform/transactions/audit_log.h"

#include <functional>
#include <vector>

namespace sb::services {

/// Who is making the change. SCIM only enables accounts that it disabled itself.
enum class SwitchedBy { Administrator, Scim };

/// The requests, and the links for entering their values, that were ended because their owner was
/// disabled.
struct EndedRequests
{
    /// Audit events, to be committed with the change.
    std::vector<AuditEvent> events = {};
    int stopped = 0;
    /// Number of requests that could no longer be stopped.
    int tooLate = 0;
    int links = 0;
};

/// Ends the approved requests, timed accesses and value-entry links of a user who was disabled in
/// this transaction.
using RequestEnder = std::function<EndedRequests(storage::Transaction &, const QUuid &userId)>;

class AccountSwitch
{
public:
    explicit AccountSwitch(RequestEnder endRequests) : m_endRequests(std::move(endRequests)) {}

    /// Enables or disables the account. Disabling it ends the user's sessions, tokens, trusts and
    /// value-entry links, as well as invitations to and from the user, and stops their approved
    /// requests. Enabling it doesn't restore any of these. The caller must hold the lock on the
    /// user's row, and write the events in the same transaction. If this returns LastAdmin, the
    /// caller must roll back.
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    turn(storage::Transaction &tx, const api::User &user, bool enabled, const LastAdmin &lastAdmin,
         SwitchedBy by = SwitchedBy::Administrator) const;

private:
    RequestEnder m_endRequests;
};

} // namespace sb::services
