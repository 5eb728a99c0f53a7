// Adds the state of a request's set to the request. Requests without a set need no query.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/sets/stored_set.h"

#include <vector>

#include <QHash>

namespace sb::storage {
struct RequestViewer;
}

namespace sb::services {

/// Fills in `set` and `waitsForSet` for each of the `requests` that is in a set. Returns the sets
/// by their IDs. Without a `viewer`, the state suits any reader, so it omits who rejected the set
/// and its open undo.
QHash<QUuid, domain::StoredSet> addSetStates(storage::Transaction &tx,
                                             const std::vector<api::AccessRequest *> &requests,
                                             const storage::RequestViewer *viewer = nullptr);

/// Like addSetStates(), for one request.
[[nodiscard]] std::optional<domain::StoredSet>
addSetState(storage::Transaction &tx, api::AccessRequest &request,
            const storage::RequestViewer *viewer = nullptr);

/// Like addSetState(), for the response to a vote. Rechecking every earlier vote after each new one
/// would take quadratic time. So this only rechecks the other members' votes, which may no longer
/// count, once no member seems to need approval.
[[nodiscard]] std::optional<domain::StoredSet> addSetStateAfterVote(storage::Transaction &tx,
                                                                    api::AccessRequest &request);

} // namespace sb::services
