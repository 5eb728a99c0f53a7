// Which requests may join a set, and what people may do with its members.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/sets/stored_set.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Checks `setId` and `setSize` as they were sent. Fails with InvalidValue.
[[nodiscard]] core::Result<void> checkSetFields(const api::AccessRequest &request);

/// Checks that this kind of request can be in a set. Fails with InvalidValue.
[[nodiscard]] core::Result<void> checkCanBeInSet(const api::AccessRequest &request);

/// Checks that the request has the same type, store, environment and time as another member. Fails
/// with InvalidValue.
[[nodiscard]] core::Result<void> checkMatchesMember(const api::AccessRequest &request,
                                                    const api::AccessRequest &member,
                                                    core::Timestamp now);

/// Fails with WrongState if the set has ended or is full.
[[nodiscard]] core::Result<void> checkHasRoom(const StoredSet &set);

/// Fails with WrongState until all members have been submitted. Without this rule, the requester
/// could hold back the last member to choose when the others are written.
[[nodiscard]] core::Result<void> checkIsFull(int submitted, int size);

/// Returns whether the request is open for votes as far as its set is concerned. False until the
/// set is full, and while the request only waits for the other members. `set` and `waitsForSet`
/// must be filled in.
[[nodiscard]] bool needsVotes(const api::AccessRequest &request);

/// Adjusts what the caller may do with a member, because stopping one change stops the whole set.
void adjustActions(AccessRequest &member, const StoredSet &set, const Caller &caller);

} // namespace sb::domain
