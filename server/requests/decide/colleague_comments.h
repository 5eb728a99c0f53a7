// The comments that an approver must see before voting: the latest one from each colleague.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"
#include "shared/core/result.h"

#include <span>

namespace sb::services {

/// Sets `colleagueComments` and `colleagueComment` of each request that is pending, or whose
/// emergency approval awaits review. Correcting a request must not make an objection disappear, so
/// this includes comments on the requests that it replaces, if the caller may see them.
void addColleagueComments(storage::Transaction &tx, const domain::Caller &caller,
                          const std::vector<api::AccessRequest *> &requests);
void addColleagueComments(storage::Transaction &tx, const domain::Caller &caller,
                          std::span<api::AccessRequest> requests);

/// Returns PreconditionFailed if `seen` lacks the ID of a colleague's latest comment. In a set of
/// changes, this covers every pending member that the caller may see, because one vote can release
/// them all. Does nothing if `seen` is unset. The caller must lock the request before reading it.
/// Adding a comment takes the same lock, so a comment is either checked here or added after the
/// vote.
[[nodiscard]] core::Result<void> checkSeenComments(storage::Transaction &tx,
                                                   const domain::Caller &caller,
                                                   api::AccessRequest request,
                                                   const std::optional<QStringList> &seen);

} // namespace sb::services
