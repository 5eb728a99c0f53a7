// Adds the set state to requests. Requests without a set need no query.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/sets/stored_set.h"

#include <vector>

#include <QHash>

namespace sb::services {

/// Sets `set` and `waitsForSet` of each member among `requests`. Returns the sets by their IDs.
QHash<QUuid, domain::StoredSet> addSetStates(storage::Transaction &tx,
                                             const std::vector<api::AccessRequest *> &requests);

/// Like addSetStates(), for one request.
[[nodiscard]] std::optional<domain::StoredSet> addSetState(storage::Transaction &tx,
                                                           api::AccessRequest &request);

/// Like addSetState(), for the response to a vote. Checking every earlier vote after each new one
/// would take quadratic time, so a lapsed vote on another member is only noticed here once no
/// member seems to need approval.
[[nodiscard]] std::optional<domain::StoredSet> addSetStateAfterVote(storage::Transaction &tx,
                                                                    api::AccessRequest &request);

} // namespace sb::services
