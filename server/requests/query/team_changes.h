// The finished changes of a secret, as seen by its team: everyone who has secret.list and
// secret.request for the secret's current place (invariant S20).
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"
#include "server/requests/query/secret_history_repository.h"
#include "shared/api/finished_change.h"

namespace sb::services {

/// Whether the request is a finished change, and the caller is on the team of its secret.
[[nodiscard]] bool isTeamChange(storage::Transaction &tx, const domain::Caller &caller,
                                const domain::AccessRequest &request);

/// Lists the matching changes for which `isTeamChange` holds, oldest first.
[[nodiscard]] core::Result<std::vector<api::FinishedChange>>
listTeamChanges(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                const storage::ChangeFilter &filter);

} // namespace sb::services
