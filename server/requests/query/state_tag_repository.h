// State tags: digests that change when a user who waits for a request or set has something new to
// see. They're much cheaper to compute than the response itself.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/contract/request_states.h"

#include <map>
#include <vector>

namespace sb::storage {

struct RequestViewer;

using StateTags = std::map<contract::WaitTarget, QByteArray>;

namespace state_tags {

/// Returns the tags of the targets that exist, with one statement. A request's tag also covers its
/// set. A set's tag ignores members that succeed while others are still open.
[[nodiscard]] StateTags find(Transaction &tx, const std::vector<contract::WaitTarget> &targets);

/// Returns the targets that the viewer may see. For a set, one visible member is enough.
[[nodiscard]] std::vector<contract::WaitTarget>
visibleAmong(Transaction &tx, const std::vector<contract::WaitTarget> &targets,
             const RequestViewer &viewer);

} // namespace state_tags

} // namespace sb::storage
