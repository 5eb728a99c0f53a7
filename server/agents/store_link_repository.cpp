#include "server/agents/store_link_repository.h"

#include "server/platform/database/object_rows.h"

#include <QJsonDocument>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::optional<QString> storesText(const std::optional<QJsonArray> &stores)
{
    return stores ? std::optional(jsonText(*stores)) : std::nullopt;
}

QJsonArray arrayIn(const Row &row, QLatin1StringView column)
{
    return QJsonDocument::fromJson(row.text(column).toUtf8()).array();
}

api::Store saveStore(Transaction &tx, const QString &providerType, const QString &name,
                     bool autoDiscover, bool awaitsAgent)
{
    // `adopted`: skips a store that already exists, because it still has its secrets.
    static const QString addRow = uR"(
        WITH added AS (
            INSERT INTO stores AS s (id, provider_type, name, auto_discover, awaits_agent, created_at) VALUES (:id, ?, ?, ?, ?, clock_timestamp())
            ON CONFLICT (provider_type, name) DO UPDATE
            SET is_forgotten = false, auto_discover = excluded.auto_discover, awaits_agent = excluded.awaits_agent, created_at = excluded.created_at
            RETURNING s.*),
        aliased AS (
            INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, '', id FROM added WHERE name = 'default'
            ON CONFLICT DO NOTHING),
        adopted AS (
            UPDATE secrets s SET store_id = added.id FROM added
            WHERE added.id = :id AND s.store_id IS NULL AND s.provider_type = added.provider_type AND s.cluster_name = added.name)
        SELECT )"_s + columnsOf<api::Store>() +
                                  u" FROM added"_s;

    return objectFrom<api::Store>(
        tx.queryRow(addRow,
                    {{"id", QUuid::createUuid()}, providerType, name, autoDiscover, awaitsAgent})
            .value());
}

} // namespace

bool store_links::isSettled(Transaction &tx, const QUuid &agentId,
                            const std::optional<QJsonArray> &stores)
{
    // An agent whose store types are unknown may serve any store that was added since it was
    // linked.
    static const QString findSettled = uR"(
        SELECT FROM agents a
        WHERE a.id = ? AND a.linked_at IS NOT NULL AND coalesce(?::jsonb, a.linked_stores) IS NOT DISTINCT FROM a.linked_stores
          AND CASE WHEN a.linked_stores IS NULL AND a.scope_providers IS NULL
                   THEN NOT EXISTS (SELECT FROM stores WHERE created_at > a.linked_at) ELSE true END)"_s;

    return tx.queryRow(findSettled, {agentId, storesText(stores)}).has_value();
}

std::optional<LinkedAgent> store_links::lockAgent(Transaction &tx, const QUuid &agentId)
{
    static const QString lockRow = uR"(
        SELECT to_jsonb(a.scope_providers) AS providers, to_jsonb(a.scope_clusters) AS clusters, a.linked_stores,
               to_jsonb(a.types_needing_name) AS types_needing_name
        FROM agents a WHERE a.id = ? AND a.status <> 'revoked' FOR NO KEY UPDATE)"_s;

    const auto row = tx.queryRow(lockRow, {agentId});
    if (!row)
        return std::nullopt;
    lockNames(tx);
    LinkedAgent agent{.typesNeedingName = row->textList("types_needing_name"_L1)};
    readColumn(*row, "providers"_L1, agent.scope.providers);
    readColumn(*row, "clusters"_L1, agent.scope.clusters);
    if (!row->isNull("linked_stores"_L1))
        agent.stores = arrayIn(*row, "linked_stores"_L1);
    return agent;
}

void store_links::lockNames(Transaction &tx)
{
    static const QString lockAll =
        u"SELECT FROM pg_advisory_xact_lock(hashtextextended('names of stores', 0))"_s;

    (void)tx.query(lockAll);
}

void store_links::holdNames(Transaction &tx)
{
    static const QString holdAll =
        u"SELECT FROM pg_advisory_xact_lock_shared(hashtextextended('names of stores', 0))"_s;

    tx.send(holdAll);
}

std::vector<domain::KnownStore> store_links::listKnown(Transaction &tx, const QUuid &agentId)
{
    static const QString listStores = uR"(
        SELECT s.id, s.provider_type, s.name, s.is_forgotten, s.awaits_agent,
               to_jsonb(ARRAY(SELECT name FROM store_aliases WHERE store_id = s.id)) AS aliases,
               EXISTS (SELECT FROM served_stores o WHERE o.store_id = s.id AND jsonb_exists(o.report, 'cluster_name')) AS is_reported_by_name,
               (SELECT jsonb_agg(jsonb_build_object('id', a.id, 'reported', l.reported_name, 'name', l.meant_name,
                                                    'is_serving', l.is_current AND a.status <> 'revoked'))
                FROM store_agents l JOIN agents a ON a.id = l.agent_id
                WHERE l.store_id = s.id AND (sb_is_default_store(s.name) OR l.agent_id = ?)) AS servers
        FROM stores s)"_s;

    std::vector<domain::KnownStore> known;
    for (const auto rows = tx.query(listStores, {agentId}); const Row &row : rows) {
        known.push_back({.id = row.uuid("id"_L1),
                         .providerType = row.text("provider_type"_L1),
                         .name = row.text("name"_L1),
                         .aliases = row.textList("aliases"_L1),
                         .isForgotten = row.flag("is_forgotten"_L1),
                         .awaitsAgent = row.flag("awaits_agent"_L1),
                         .isReportedByName = row.flag("is_reported_by_name"_L1)});
        for (const QJsonValue one : arrayIn(row, "servers"_L1))
            known.back().servers.push_back({.agentId = QUuid::fromString(one["id"_L1].toString()),
                                            .reportedName = one["reported"_L1].toString(),
                                            .effectiveName = one["name"_L1].toString(),
                                            .isServing = one["is_serving"_L1].toBool()});
    }
    return known;
}

api::Store store_links::addStore(Transaction &tx, const QString &providerType, const QString &name,
                                 bool autoDiscover)
{
    return saveStore(tx, providerType, name, autoDiscover, false);
}

QUuid store_links::addAwaitingStore(Transaction &tx, const QString &providerType,
                                    const QString &name)
{
    return saveStore(tx, providerType, name, false, true).id;
}

void store_links::save(Transaction &tx, const QUuid &agentId,
                       const std::optional<QJsonArray> &stores, const domain::StoreLinks &links)
{
    static const QString saveLinks = uR"(
        WITH wanted AS (SELECT * FROM jsonb_to_recordset(?::jsonb) AS w (id uuid, reported text, meant text)),
        ended AS (UPDATE store_agents SET is_current = false WHERE agent_id = :agent AND is_current AND store_id NOT IN (SELECT id FROM wanted)),
        linked AS (
            INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name)
            SELECT :agent, id, reported, meant FROM wanted
            ON CONFLICT (agent_id, store_id) DO UPDATE
            SET reported_name = excluded.reported_name, meant_name = excluded.meant_name, is_current = true)
        UPDATE agents SET linked_stores = ?::jsonb, linked_at = CASE WHEN ? THEN clock_timestamp() END, store_note = ?,
                          types_needing_name = ARRAY(SELECT jsonb_array_elements_text(?::jsonb))
        WHERE id = :agent)"_s;

    QJsonArray rows;
    for (const domain::StoreLink &link : links.links)
        rows.append(QJsonObject{{u"id"_s, link.storeId.value().toString(QUuid::WithoutBraces)},
                                {u"reported"_s, link.reported.name},
                                {u"meant"_s, link.effectiveName}});
    tx.execute(saveLinks, {jsonText(rows),
                           {"agent", agentId},
                           storesText(stores),
                           links.isSettled,
                           links.note,
                           jsonText(links.typesNeedingName)});
}

std::vector<ServedStore> store_links::listServed(Transaction &tx, const QUuid &agentId,
                                                 const QString &providerType)
{
    static const QString listStores = uR"(
        SELECT store_id, name, reported_name, report ->> 'default_mount' AS default_mount FROM served_stores
        WHERE agent_id = ? AND provider_type = ?)"_s;

    std::vector<ServedStore> served;
    const auto rows = tx.query(listStores, {agentId, providerType});
    served.reserve(rows.size());
    for (const Row &row : rows)
        served.push_back({.storeId = row.uuid("store_id"_L1),
                          .name = row.text("name"_L1),
                          .reportedName = row.text("reported_name"_L1),
                          .defaultMount = row.text("default_mount"_L1)});
    return served;
}

void store_links::rename(Transaction &tx, const QUuid &storeId, const QString &name)
{
    // Signed orders keep the store name that they were signed with.
    static const QString renameRequests = uR"(
        UPDATE access_requests SET cluster_name = ? WHERE store_id = ? AND status IN ('pending', 'approved') AND order_text = '')"_s;
    static const QString renameStore = uR"(
        WITH taken AS (DELETE FROM store_aliases WHERE store_id = :id AND name = :name),
        kept AS (INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, name, id FROM stores WHERE id = :id AND name <> :name)
        UPDATE stores SET name = :name WHERE id = :id)"_s;

    tx.execute(renameRequests, {name, storeId});
    tx.execute(renameStore, {{"id", storeId}, {"name", name}});
}

std::vector<StoreAlias> store_links::listAliases(Transaction &tx, const QStringList &names)
{
    static const QString listNames = uR"(
        SELECT a.store_id, a.provider_type, a.name AS alias, s.name FROM store_aliases a JOIN stores s ON s.id = a.store_id
        WHERE jsonb_exists(?::jsonb, a.name) ORDER BY a.provider_type, a.name)"_s;

    std::vector<StoreAlias> aliases;
    if (names.isEmpty())
        return aliases;
    for (const auto rows = tx.query(listNames, {jsonText(names)}); const Row &row : rows)
        aliases.push_back({.storeId = row.uuid("store_id"_L1),
                           .providerType = row.text("provider_type"_L1),
                           .alias = row.text("alias"_L1),
                           .name = row.text("name"_L1)});
    return aliases;
}

void store_links::dropAlias(Transaction &tx, const QUuid &storeId, const QString &alias)
{
    static const QString dropName = u"DELETE FROM store_aliases WHERE store_id = ? AND name = ?"_s;

    tx.execute(dropName, {storeId, alias});
}

std::optional<AliasUser> store_links::findAgentUsing(Transaction &tx, const QUuid &storeId,
                                                     const QString &name)
{
    static const QString findAgent = uR"(
        SELECT a.name, (:name = ANY (a.scope_clusters) AND s.name <> ALL (a.scope_clusters)) IS TRUE AS must_be_replaced
        FROM store_agents l JOIN agents a ON a.id = l.agent_id JOIN stores s ON s.id = l.store_id
        WHERE l.store_id = ? AND l.is_current AND a.status <> 'revoked'
          AND (l.meant_name = :name OR :name = ANY (a.scope_clusters) AND l.meant_name <> ALL (a.scope_clusters))
        ORDER BY a.name LIMIT 1)"_s;

    const auto row = tx.queryRow(findAgent, {storeId, {"name", name}});
    if (!row)
        return std::nullopt;
    return AliasUser{.agentName = row->text("name"_L1),
                     .mustBeReplaced = row->flag("must_be_replaced"_L1)};
}

std::optional<QUuid> store_links::findHolder(Transaction &tx, const QString &providerType,
                                             const QString &name)
{
    static const QString findStore = uR"(
        SELECT (SELECT store_id FROM store_names WHERE provider_type = ? AND name = ?) AS id)"_s;

    return tx.queryRow(findStore, {providerType, name}).value().optionalUuid("id"_L1);
}

QStringList store_links::kindsOfRules(Transaction &tx, const QString &providerType,
                                      const QStringList &names)
{
    static const QString listKinds = uR"(
        SELECT to_jsonb(ARRAY(SELECT DISTINCT kind FROM store_rules
                              WHERE (provider_type = ?) IS NOT FALSE AND jsonb_exists(?::jsonb, name) ORDER BY kind)) AS kinds)"_s;

    return tx.queryRow(listKinds, {providerType, jsonText(names)}).value().textList("kinds"_L1);
}

} // namespace sb::storage
