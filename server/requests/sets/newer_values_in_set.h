// The vote on any member of a set of changes may start the writes of all of them, so each member
// warns about the newer values that the others would overwrite.
#pragma once

#include "server/requests/access_request_repository.h"

namespace sb::services {

/// Sets RequestWarnings::hasNewerValueInSet. The requests must all be in the same set, if any.
void markNewerValuesInSet(storage::Transaction &tx,
                          const std::vector<storage::OpenedRequest *> &members);

} // namespace sb::services
