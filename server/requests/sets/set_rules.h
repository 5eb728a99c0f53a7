// Which requests may join a set, and what people may do with its members.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/sets/stored_set.h"
#include "shared/core/result.h"

#include <span>

namespace sb::domain {

/// Checks that this kind of request can be in a set. Fails with InvalidValue.
[[nodiscard]] core::Result<void> checkCanBeInSet(const api::AccessRequest &request);

/// Checks that the request has the same type, store, environment and time as another member. Fails
/// with InvalidValue.
[[nodiscard]] core::Result<void> checkMatchesMember(const api::AccessRequest &request,
                                                    const api::AccessRequest &member,
                                                    core::Timestamp now);

/// Checks that the request can follow the `earlier` members of a new set. Fails with InvalidValue.
[[nodiscard]] core::Result<void> checkMayJoin(const api::AccessRequest &request,
                                              std::span<const AccessRequest> earlier,
                                              core::Timestamp now);

/// Returns false while the request only waits for the other members of its set. `waitsForSet` must
/// be filled in.
[[nodiscard]] bool needsVotes(const api::AccessRequest &request);

/// Adjusts what the caller may do with a member, because stopping one change stops the whole set.
void adjustActions(AccessRequest &member, const StoredSet &set, const Caller &caller);

} // namespace sb::domain
