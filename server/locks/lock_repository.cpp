#include "server/locks/lock_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<lock::LockFile> locksFrom(const Row &row)
{
    const QJsonObject all = row.jsonObject("locks"_L1);
    std::vector<lock::LockFile> files;
    files.reserve(static_cast<std::size_t>(all.size()));
    for (const QJsonValue content : all)
        files.push_back(lock::lockFileFrom(content.toObject()).value());
    return files;
}

lock::LockFile locks::findForUpdate(Transaction &tx, const QUuid &agentId)
{
    static const QString findLock =
        u"SELECT content FROM agent_locks WHERE agent_id = ? FOR UPDATE"_s;

    const auto row = tx.queryRow(findLock, {agentId});
    return row ? lock::lockFileFrom(row->jsonObject("content"_L1)).value() : lock::LockFile();
}

bool locks::store(Transaction &tx, const QUuid &agentId, const lock::LockFile &file)
{
    static const QString storeLock = uR"(
        INSERT INTO agent_locks AS l (agent_id, content) VALUES (?, ?::jsonb)
        ON CONFLICT (agent_id) DO UPDATE SET content = excluded.content WHERE l.content <> excluded.content)"_s;

    return tx.execute(storeLock, {agentId, jsonText(file.source)}) == 1;
}

std::vector<lock::LockFile> locks::list(Transaction &tx)
{
    static const QString listLocks = u"SELECT "_s + locksColumn.toString();

    return locksFrom(tx.queryRow(listLocks, {}).value());
}

std::optional<AgentLock> locks::findByKey(Transaction &tx, const QByteArray &agentKey)
{
    static const QString findLock = uR"(
        SELECT agent_id, content FROM current_locks WHERE content ->> 'agent' = ?
        ORDER BY is_online DESC, created_at LIMIT 1)"_s;

    const auto row = tx.queryRow(findLock, {QString::fromLatin1(agentKey.toBase64())});
    if (!row)
        return std::nullopt;
    return AgentLock{.agentId = row->uuid("agent_id"_L1),
                     .file = lock::lockFileFrom(row->jsonObject("content"_L1)).value()};
}

} // namespace sb::storage
