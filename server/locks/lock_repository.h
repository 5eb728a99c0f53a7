// The lock files that agents have reported (table agent_locks).
#pragma once

#include "server/locks/store_locks.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "shared/lock/lock_file.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

struct AgentLock
{
    QUuid agentId = {};
    /// The agent's lock file, reduced to the place that covers the secret being looked up. It has
    /// no places if none covers that secret.
    lock::LockFile file = {};
};

/// Parses rows of sb_store_locks. Their places were already validated when the agents reported
/// them.
[[nodiscard]] domain::StoreLocks storeLocksFrom(const QJsonObject &byAgent);

namespace locks {

/// Returns an empty file if the agent has reported none.
[[nodiscard]] lock::LockFile findForUpdate(Transaction &tx, const QUuid &agentId);
/// Stores the agent's lock file. Returns false if it's the same as the stored one.
[[nodiscard]] bool store(Transaction &tx, const QUuid &agentId, const lock::LockFile &file);
/// Returns the locks of the agents that serve the secret's store, reduced to the places that
/// contain the secret.
[[nodiscard]] domain::StoreLocks listAt(Transaction &tx, const std::optional<QUuid> &storeId,
                                        const api::Location &secret);
/// Like listAt(), for each of the places, in the same order.
[[nodiscard]] std::vector<domain::StoreLocks>
listAtEach(Transaction &tx, std::span<const domain::ScopeTarget> places);
/// Finds the agent that reported this public key, among those that have a store with the secret's
/// store name. Anyone who can create an agent can report another agent's key, so we rank the
/// matches: first agents whose store also has this name on the server, then online before offline,
/// then older before newer.
[[nodiscard]] std::optional<AgentLock> findByKey(Transaction &tx, const QByteArray &agentKey,
                                                 const api::Location &secret);

} // namespace locks

} // namespace sb::storage
