// The submission step that looks for an active timed access, so that approvers are not asked again.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::services {

class RepeatReveals
{
public:
    /// Returns `wanted` as a repeat reveal if an active access covers it, and unchanged otherwise.
    /// If `wanted` specifies an access, only that one is considered, and the result is WrongState
    /// if it doesn't cover the request. Can also return FreshLoginRequired, or InvalidValue for a
    /// duration that the rules don't allow.
    [[nodiscard]] core::Result<domain::AccessRequest>
    underAccess(storage::Transaction &tx, const domain::CallContext &call,
                domain::AccessRequest wanted) const;

    /// Returns the audit event that links the first request to the repeat reveal.
    [[nodiscard]] static AuditEvent eventOf(const domain::AccessRequest &repeatReveal);
    /// Returns WrongState if a request that was just submitted is a repeat reveal whose access
    /// ended before it could be approved.
    [[nodiscard]] static core::Result<void> checkWasApproved(const domain::AccessRequest &stored);

private:
    [[nodiscard]] std::optional<domain::AccessRequest>
    findCovering(storage::Transaction &tx, const domain::AccessRequest &wanted) const;
};

} // namespace sb::services
