// The lock files that agents have reported (table agent_locks).
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/lock/lock_file.h"

#include <optional>

#include <QUuid>

namespace sb::storage {

struct AgentLock
{
    QUuid agentId = {};
    lock::LockFile file = {};
};

/// A column with the lock files of all agents, for `locksFrom`.
inline constexpr QStringView locksColumn =
    u"(SELECT jsonb_object_agg(agent_id, content) FROM current_locks) AS locks";
[[nodiscard]] std::vector<lock::LockFile> locksFrom(const Row &row);

namespace locks {

/// Returns an empty file if the agent has reported none.
[[nodiscard]] lock::LockFile findForUpdate(Transaction &tx, const QUuid &agentId);
/// Returns false if the agent had reported the same file before.
[[nodiscard]] bool store(Transaction &tx, const QUuid &agentId, const lock::LockFile &file);
[[nodiscard]] std::vector<lock::LockFile> list(Transaction &tx);
/// Anybody who can create agents can report the public key of another. So an older agent comes
/// before a newer one, unless it is offline.
[[nodiscard]] std::optional<AgentLock> findByKey(Transaction &tx, const QByteArray &agentKey);

} // namespace locks

} // namespace sb::storage
