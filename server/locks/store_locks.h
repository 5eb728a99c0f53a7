// Summarizes the lock files of a store's agents. The agents don't rely on any of this.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/lock_file.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::domain {

/// The lock status of one agent that serves a store.
struct StoreLock
{
    QUuid agentId = {};
    QString agentName = {};
    /// True if the agent runs with a lock file.
    bool hasLock = false;
    /// True if the server has a copy of that file.
    bool isReported = false;
    /// The lock file's places for this store, or for one secret in it. They don't include the
    /// store's name or any people.
    std::vector<lock::Place> places = {};
};

/// Sorted by agent name. Empty if none of the store's agents has a lock file.
using StoreLocks = std::vector<StoreLock>;

/// Returns an agent that has a locked place.
[[nodiscard]] std::optional<QUuid> lockingAgentOf(const StoreLocks &locks);

/// Returns NotInLock if every agent would refuse a job of this type, with or without an order.
/// `locks` must only contain the places that cover `secret`.
[[nodiscard]] core::Result<void> checkIsInLocks(const StoreLocks &locks,
                                                const api::Location &secret, api::RequestType type);

/// Describes which agent locks what. Empty if nothing is locked.
[[nodiscard]] QString lockText(const StoreLocks &locks);

/// Names the agents that would serve a locked secret without an order. Empty if none would.
[[nodiscard]] QString lockNote(const StoreLocks &locks);

} // namespace sb::domain
