// An emergency approval of a set of changes is all or nothing: it must cover every member that
// lacks approvals.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::services {

/// Returns the requests that an emergency approval of the locked `request` covers. That's only
/// `request`, unless it's in a set of changes. `shownIds` are the members that the caller was
/// shown.
///
/// For a set of changes, returns WrongState without `shownIds`, NotEligible if the caller lacks the
/// emergency role for a member, and PreconditionFailed if `shownIds` aren't exactly the members
/// that lack approvals.
[[nodiscard]] core::Result<std::vector<domain::AccessRequest>>
requestsInEmergency(storage::Transaction &tx, const domain::Caller &caller,
                    const domain::AccessRequest &request, const QList<QUuid> &shownIds);

} // namespace sb::services
