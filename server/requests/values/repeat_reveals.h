// The part of a submission that finds a running access, so that approvers are not asked again.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::services {

class RepeatReveals
{
public:
    /// Returns `wanted` as a repeat reveal if a running access covers it, and otherwise unchanged.
    /// If it names an access, only that one counts, and the error is WrongState. Also returns
    /// FreshLoginRequired, and InvalidValue for a duration that the rules do not allow.
    [[nodiscard]] core::Result<domain::AccessRequest>
    underAccess(storage::Transaction &tx, const domain::CallContext &call,
                domain::AccessRequest wanted) const;

    /// Returns the audit event that links the first request to the repeat reveal.
    [[nodiscard]] static AuditEvent eventOf(const domain::AccessRequest &repeatReveal);

private:
    [[nodiscard]] std::optional<domain::AccessRequest>
    findCovering(storage::Transaction &tx, const domain::AccessRequest &wanted) const;
};

} // namespace sb::services
