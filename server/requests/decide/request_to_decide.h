// Reads only what is needed to decide a request, because every extra column slows the query down.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/request_job.h"

#include <map>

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

/// The caller must have locked the request.
[[nodiscard]] LockedRequest readToDecide(Transaction &tx, const QUuid &id, const QUuid &voterId);
/// The caller must have locked or inserted the request.
[[nodiscard]] domain::JobInputs readJobInputs(Transaction &tx, const QUuid &id);
/// Like `readJobInputs` for each member of a set, but without the newer values.
[[nodiscard]] std::map<QUuid, domain::JobInputs> readJobValuesOfSet(Transaction &tx,
                                                                    const QUuid &setId);

} // namespace requests

} // namespace sb::storage
