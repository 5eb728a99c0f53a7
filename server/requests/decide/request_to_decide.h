// Reads only what is needed to decide a request, because every extra column slows the query down.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/request_job.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

struct LockedRequest
{
    /// Contains the stored columns, the approval count, the emergency, and whether the request's
    /// timed access is active. That is not enough to build a response.
    domain::AccessRequest request = {};
    domain::JobInputs jobInputs = {};
    /// expires_at has passed.
    bool isOverdue = false;
    /// The voter is eligible to vote on the request, ignoring any signature requirement
    /// (sb_may_reject).
    bool isEligible = false;
};

namespace requests {

/// Locks the request and returns it, including any changes made by the previous lock holder.
[[nodiscard]] std::optional<LockedRequest> lockToDecide(Transaction &tx, const QUuid &id,
                                                        const QUuid &voterId);
/// The caller must have locked or inserted the request.
[[nodiscard]] domain::JobInputs readJobInputs(Transaction &tx, const QUuid &id);

} // namespace requests

} // namespace sb::storage
