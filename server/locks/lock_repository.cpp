#include "server/locks/lock_repository.h"

#include "server/platform/database/json_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

lock::Place reportedPlaceFrom(const QJsonObject &place)
{
    const QJsonValue mount = place.value("kv_mount"_L1);
    return {.where = {.providerType = place.value("provider_type"_L1).toString(),
                      .kvMount = mount.isString() ? std::optional(mount.toString()) : std::nullopt,
                      .effectiveRef = place.value("secret_ref_prefix"_L1).toString()},
            .unsignedJobs = place.value("unsigned"_L1).toVariant().toStringList()};
}

} // namespace

domain::StoreLocks storeLocksFrom(const QJsonObject &byAgent)
{
    domain::StoreLocks found;
    for (const QJsonValue row : byAgent) {
        domain::StoreLock &one = found.emplace_back(
            domain::StoreLock{.agentId = QUuid::fromString(row["agent_id"_L1].toString()),
                              .agentName = row["agent_name"_L1].toString(),
                              .hasLock = row["has_lock"_L1].toBool(),
                              .isReported = row["places"_L1].isArray()});
        for (const QJsonValue place : row["places"_L1].toArray())
            one.places.push_back(reportedPlaceFrom(place.toObject()));
    }
    std::ranges::sort(found, {}, &domain::StoreLock::agentName);
    return found;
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

domain::StoreLocks locks::listAt(Transaction &tx, const std::optional<QUuid> &storeId,
                                 const api::Location &secret)
{
    static const QString listLocks = uR"(
        SELECT jsonb_object_agg(agent_id, to_jsonb(one)) AS locks
        FROM (SELECT agent_id, agent_name, has_lock, sb_places_at(places, coalesce(:mount, default_mount), :ref) AS places
              FROM sb_store_locks(:id, :provider, :store)) AS one
        WHERE EXISTS (SELECT FROM sb_store_locks(:id, :provider, :store, ARRAY(SELECT agent_id FROM current_locks))))"_s;

    return storeLocksFrom(tx.queryRow(listLocks, {{"id", storeId},
                                                  {"provider", secret.providerType},
                                                  {"store", secret.clusterName},
                                                  {"mount", secret.kvMount},
                                                  {"ref", secret.effectiveRef}})
                              .value()
                              .jsonObject("locks"_L1));
}

std::vector<domain::StoreLocks> locks::listAtEach(Transaction &tx,
                                                  std::span<const domain::ScopeTarget> places)
{
    static const QString listLocks = uR"(
        SELECT wanted.at, jsonb_object_agg(one.agent_id, to_jsonb(one)) AS locks
        FROM jsonb_to_recordset(?::jsonb) AS wanted (at integer, id uuid, provider text, store text, mount text, ref text)
        CROSS JOIN LATERAL (
            SELECT agent_id, agent_name, has_lock, sb_places_at(places, coalesce(mount, default_mount), ref) AS places
            FROM sb_store_locks(id, provider, store)) AS one
        WHERE EXISTS (SELECT FROM current_locks)
        GROUP BY wanted.at HAVING bool_or(one.places IS NOT NULL))"_s;

    const auto orNull = [](const std::optional<QString> &text) {
        return text ? QJsonValue(*text) : QJsonValue();
    };
    QJsonArray wanted;
    for (const domain::ScopeTarget &place : places)
        wanted.append(
            QJsonObject{{u"at"_s, wanted.size()},
                        {u"id"_s, place.storeId ? core::toText(*place.storeId) : QJsonValue()},
                        {u"provider"_s, place.location.providerType},
                        {u"store"_s, orNull(place.location.clusterName)},
                        {u"mount"_s, orNull(place.location.kvMount)},
                        {u"ref"_s, place.location.effectiveRef}});
    std::vector<domain::StoreLocks> found(places.size());
    for (const auto rows = tx.query(listLocks, {jsonText(wanted)}); const Row &row : rows)
        found.at(static_cast<std::size_t>(row.integer("at"_L1))) =
            storeLocksFrom(row.jsonObject("locks"_L1));
    return found;
}

std::optional<AgentLock> locks::findByKey(Transaction &tx, const QByteArray &agentKey,
                                          const api::Location &secret)
{
    static const QString findLock = uR"(
        SELECT agent_id, jsonb_set(l.content, '{places}', sb_places_at(s.places, :mount, :ref)) AS content
        FROM sb_store_locks(NULL, :provider, :store, ARRAY(SELECT agent_id FROM current_locks WHERE content ->> 'agent' = :key)) s
        JOIN current_locks l USING (agent_id)
        ORDER BY agent_id IN (SELECT o.agent_id FROM served_stores o WHERE o.store_id = sb_store_called(:provider, coalesce(:store, ''))) DESC,
                 l.is_online DESC, l.created_at LIMIT 1)"_s;

    const auto row = tx.queryRow(findLock, {{"key", QString::fromLatin1(agentKey.toBase64())},
                                            {"provider", secret.providerType},
                                            {"store", secret.clusterName},
                                            {"mount", secret.kvMount},
                                            {"ref", secret.effectiveRef}});
    if (!row)
        return std::nullopt;
    const QJsonObject content = row->jsonObject("content"_L1);
    const bool hasPlace = !content.value("places"_L1).toArray().isEmpty();
    return AgentLock{.agentId = row->uuid("agent_id"_L1),
                     .file = hasPlace ? lock::lockFileFrom(content).value()
                                      : lock::LockFile{.agent = agentKey}};
}

} // namespace sb::storage
