#include "server/agents/store_repository.h"

#include "server/agents/store_health.h"
#include "server/platform/database/object_rows.h"
#include "shared/api/provider_types.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString storeColumns = columnsOf<api::Store>(u"s"_s);

/// Returns a subquery for `value` of the last finished discovery `j` of `target`. Both arguments
/// are SQL expressions.
QString ofLastDiscovery(const QString &value, const QString &target)
{
    return uR"(
        (SELECT %1 FROM sync_jobs j
         WHERE j.discover_target = %2
           AND (j.status IN ('succeeded', 'failed') OR j.status = 'expired' AND j.store_troubles > 0)
         ORDER BY j.created_at DESC LIMIT 1))"_s.arg(value, target);
}

/// The number of secrets that the last discovery of `target` found. Unlike counting the store's
/// secrets, this is cheap enough to run in every sweep.
QString lastFoundColumn(const QString &target)
{
    return ofLastDiscovery(u"(j.result ->> 'found')::integer"_s, target) + u" AS last_found "_s;
}

/// Whether the last discovery of the mount `m` failed because the agent may not list the mount's
/// root. Agents don't send error codes, but every agent release includes the HTTP status in its
/// error message.
const QString isRootDenied = ofLastDiscovery(
    uR"(j.status = 'failed' AND strpos(j.error, '(403)') > 0 AND j.payload #>> '{target_provider_config,kvMount}' = m.mount)"_s,
    u"m.target"_s);

/// CTEs for everything that is discovered automatically, each row with the `discover_target` of its
/// jobs:
///
/// - `additional_mounts`: the mounts other than each store's default. A store has none until its
///   default is known, because the same secrets could otherwise be recorded both with and without a
///   mount.
/// - `mounts`: the additional and the default mounts.
/// - `folders`: the folder part of each target's prefix, in each mount whose root the agent may not
///   list. The agent has to list that folder anyway. An empty prefix means the root, and shares the
///   mount's jobs.
const QString withDiscoveredPlaces = uR"(
    WITH additional_mounts AS MATERIALIZED (
        SELECT DISTINCT s.id AS store_id, t.kv_mount AS mount, 'store:' || s.id || '/' || t.kv_mount AS target
        FROM (SELECT DISTINCT provider_type, cluster_name, kv_mount FROM store_targets WHERE kv_mount IS NOT NULL) AS t
        JOIN stores s ON s.provider_type = t.provider_type AND s.name = coalesce(t.cluster_name, s.name)
        WHERE s.auto_discover AND t.kv_mount <> s.default_mount),
    mounts AS (TABLE additional_mounts UNION ALL SELECT id, default_mount, 'store:' || id FROM stores WHERE auto_discover),
    denied_mounts AS MATERIALIZED (SELECT m.* FROM mounts m WHERE %1),
    folders AS MATERIALIZED (
        SELECT DISTINCT m.store_id, m.mount, f.prefix,
               CASE WHEN f.prefix = '' THEN m.target
                    ELSE 'store:' || m.store_id || '/' || m.mount || '//' || md5(f.prefix) END AS target
        FROM denied_mounts m JOIN stores s ON s.id = m.store_id
        JOIN store_targets t ON t.provider_type = s.provider_type AND s.name = coalesce(t.cluster_name, s.name)
                            AND m.mount = coalesce(t.kv_mount, s.default_mount)
        CROSS JOIN LATERAL (SELECT coalesce(substring(t.secret_ref_prefix FROM '^.*/'), '') AS prefix) AS f
        WHERE EXISTS (SELECT FROM denied_mounts)))"_s.arg(isRootDenied);

/// The error from the last discovery of the mount or folder `m`, or NULL. For an expired job, the
/// store's last error is in `note`.
const QString lastMountError = ofLastDiscovery(
    u"CASE WHEN j.status <> 'succeeded' THEN coalesce(j.error, j.note, '') END"_s, u"m.target"_s);

/// StoreRow::mountErrors for the store `s`. If the agent may not list a mount's root, the error of
/// one of the mount's folders is used instead. The EXISTS avoids reading every target unless some
/// discovery failed in the last two days (tst_inventory_plans). Older failures are left to
/// watch_gaps, which reports the mount.
const QString mountErrorsColumn = uR"(
    CASE WHEN EXISTS (SELECT FROM sync_jobs WHERE job_type = 'discover' AND status IN ('failed', 'expired')
                                              AND created_at > now() - interval '2 days' AND discover_target LIKE 'store:%')
         THEN (SELECT jsonb_object_agg(mount, error ORDER BY target) FILTER (WHERE error IS NOT NULL) FROM (
                   SELECT m.mount, m.target, %1 AS error
                   FROM ((TABLE additional_mounts EXCEPT TABLE denied_mounts) UNION ALL SELECT store_id, mount, target FROM folders) AS m
                   WHERE m.store_id = s.id) AS places)
    END AS mount_errors, )"_s.arg(lastMountError);

/// The stores `s`, each with a summary of its agents. Only online agents count for `trouble`,
/// because the last report of an offline agent may be outdated.
const QString storesWithAgents = uR"(
    stores s LEFT JOIN LATERAL (
        SELECT sa.store_id, count(*) AS agent_count,
               to_jsonb((array_agg(jsonb_strip_nulls(jsonb_build_object(
                   'id', a.id, 'name', a.name, 'status', a.status, 'default_mount', sa.report ->> 'default_mount',
                   'trouble', sa.report ->> 'trouble')) ORDER BY a.name))[1 : 50]) AS agents,
               jsonb_agg(DISTINCT coalesce(sa.report ->> 'default_mount', '')) AS agent_mounts,
               CASE WHEN bool_and(jsonb_exists(sa.report, 'trouble')) FILTER (WHERE sb_is_online(a))
                    THEN max(sa.report ->> 'trouble') FILTER (WHERE sb_is_online(a)) END AS trouble,
               bool_or(sb_is_online(a)) AS has_online_agent,
               bool_or(sa.reported_name <> '' OR jsonb_exists(a.abilities, 'discover_unnamed')) AS can_be_discovered,
               bool_or(jsonb_exists(a.abilities, 'orders')) AS has_lock
        FROM served_stores sa JOIN agents a ON a.id = sa.agent_id WHERE sa.store_id = s.id GROUP BY sa.store_id) AS served ON true )"_s;

const QString isDiscoveredColumn =
    u"s.last_discovery_at >= coalesce(s.default_mount_since, '-infinity') AS is_discovered, "_s;

const QString selectStore = withDiscoveredPlaces + uR"(,
    rules AS MATERIALIZED (SELECT DISTINCT provider_type, name FROM store_rules)
    SELECT served.*, s.awaits_agent, (SELECT count(*) FROM secrets x WHERE x.store_id = s.id AND x.status = 'present') AS secret_count,
           to_jsonb(ARRAY(SELECT name FROM store_aliases WHERE store_id = s.id ORDER BY name)) AS aliases,
           served.store_id IS NULL AND EXISTS (SELECT FROM rules r JOIN store_names n USING (name)
                                               WHERE n.store_id = s.id AND (r.provider_type = s.provider_type) IS NOT FALSE) AS is_in_rules,
           served.store_id IS NULL AND EXISTS (SELECT FROM served_stores o WHERE o.provider_type = s.provider_type AND (
               sb_is_default_store(s.name) OR o.agent_id IN (SELECT agent_id FROM store_agents WHERE store_id = s.id))) AS may_have_successor,
           CASE WHEN sb_is_default_store(s.name) THEN sb_unknown_names(s.provider_type) END AS unknown_names,
           CASE WHEN s.provider_type = 'vault-db' THEN (
               SELECT jsonb_agg(u.username ORDER BY u.username) FROM database_users u
               WHERE u.store_id = s.id AND u.removed_at IS NULL
                 AND (u.is_lease_lost OR u.id IN (SELECT id FROM database_users_to_remove WHERE is_overdue))) END AS overdue_users,
           CASE WHEN served.has_lock THEN (SELECT jsonb_object_agg(l.agent_id, to_jsonb(l))
                                           FROM sb_store_locks(s.id, s.provider_type, s.name) l) END AS locks, )"_s +
                            lastFoundColumn(u"'store:' || s.id"_s) + u", "_s + mountErrorsColumn +
                            isDiscoveredColumn + storeColumns + u" FROM"_s + storesWithAgents;

/// Reads only the columns that the store's health depends on, and computes the health.
StoreRow judgedStoreFrom(const Row &row)
{
    auto store = objectFrom<StoreRow>(row);
    readColumn(row, "agent_count"_L1, store.agentCount);
    readColumn(row, "secret_count"_L1, store.secretCount);
    store.trouble = row.text("trouble"_L1);
    store.canBeDiscovered = row.flag("can_be_discovered"_L1);
    domain::judgeHealth(store, {.hasOnlineAgent = row.flag("has_online_agent"_L1),
                                .isDiscovered = row.flag("is_discovered"_L1),
                                .canBeDiscovered = store.canBeDiscovered});
    return store;
}

StoreRow storeFrom(const Row &row)
{
    StoreRow store = judgedStoreFrom(row);
    readColumn(row, "agents"_L1, store.agents);
    readColumn(row, "last_found"_L1, store.lastFound);
    store.awaitsAgent = row.flag("awaits_agent"_L1);
    store.agentMounts = row.textList("agent_mounts"_L1);
    store.locks = row.jsonObject("locks"_L1);
    store.mountErrors = row.jsonObject("mount_errors"_L1);
    // The store's `discoveryNote` already reports the default mount's error.
    if (store.discoveryNote.startsWith(domain::failedDiscoveryNote({})))
        store.mountErrors.remove(store.defaultMount);
    store.aliases = row.textList("aliases"_L1);
    store.databaseUserNote = domain::unremovedUsersText(row.textList("overdue_users"_L1));
    store.naming = {.isInRules = row.flag("is_in_rules"_L1),
                    .mayHaveSuccessor = row.flag("may_have_successor"_L1),
                    .unknownNames = row.textList("unknown_names"_L1)};
    return store;
}

} // namespace

std::vector<api::Store> stores::listOtherMountsOf(Transaction &tx, const QUuid &agentId)
{
    static const QString listStores =
        u"SELECT own.report ->> 'default_mount' AS reported_mount, "_s + storeColumns + uR"(
        FROM served_stores own JOIN stores s ON s.id = own.store_id
        WHERE own.agent_id = ? AND own.report ->> 'default_mount' <> s.default_mount)"_s;

    std::vector<api::Store> found;
    for (const auto rows = tx.query(listStores, {agentId}); const Row &row : rows) {
        found.push_back(objectFrom<api::Store>(row));
        found.back().reportedMount = row.text("reported_mount"_L1);
    }
    return found;
}

std::vector<api::Store> stores::acceptFirstMounts(Transaction &tx)
{
    // Once every store has a default mount, the EXISTS saves PostgreSQL from reading all agents'
    // reports. MATERIALIZED keeps it from rereading them for each new store.
    static const QString acceptMounts = uR"(
        WITH reported AS MATERIALIZED (SELECT store_id, report ->> 'default_mount' AS mount FROM served_stores),
             agreed AS MATERIALIZED (SELECT store_id, min(mount) AS mount FROM reported GROUP BY store_id
                                     HAVING count(DISTINCT mount) = 1 AND count(mount) = count(*))
        UPDATE stores s SET default_mount = agreed.mount, default_mount_since = now()
        FROM agreed
        WHERE s.id = agreed.store_id AND s.default_mount IS NULL
          AND EXISTS (SELECT FROM stores WHERE default_mount IS NULL AND NOT is_forgotten AND NOT awaits_agent
                                         AND jsonb_exists(?::jsonb, provider_type))
        RETURNING )"_s + storeColumns;

    QStringList typesWithMounts = api::providerTypeNames();
    typesWithMounts.removeIf([](const QString &type) { return !api::hasMounts(type); });
    return objectsFrom<api::Store>(tx.query(acceptMounts, {jsonText(typesWithMounts)}));
}

bool stores::mayCorrectMount(Transaction &tx, const QUuid &id, const QString &mount)
{
    // Every request has a row in `secrets`, so checking that table covers requests too. Rows
    // without a store count as well, because they may have been in this one.
    static const QString findUnused = uR"(
        SELECT s.id FROM stores s
        WHERE s.id = ?
          AND NOT EXISTS (SELECT FROM served_stores a WHERE a.store_id = s.id AND a.report ->> 'default_mount' IS DISTINCT FROM ?::text)
          AND NOT EXISTS (SELECT FROM secrets x WHERE x.provider_type = s.provider_type AND (x.store_id = s.id) IS NOT FALSE))"_s;
    static const QString findRule = uR"(
        SELECT mount FROM (SELECT selector ->> 'kv_mount' FROM policy_rules
                           UNION ALL SELECT kv_mount FROM environment_targets
                           UNION ALL SELECT scope ->> 'kv_mount' FROM group_roles
                           UNION ALL SELECT scope ->> 'kv_mount' FROM user_roles) AS named (mount)
        WHERE mount IN ((SELECT default_mount FROM stores WHERE id = ?), ?::text)
        LIMIT 1)"_s;

    return tx.queryRow(findUnused, {id, mount}) && !tx.queryRow(findRule, {id, mount});
}

std::optional<api::Store> stores::lock(Transaction &tx, const QUuid &id)
{
    static const QString lockStore =
        u"SELECT "_s + storeColumns + u" FROM stores s WHERE id = ? FOR NO KEY UPDATE"_s;

    return objectFrom<api::Store>(tx.queryRow(lockStore, {id}));
}

std::optional<StoreRow> stores::find(Transaction &tx, const QUuid &id)
{
    static const QString findStore = selectStore + u"WHERE s.id = ?"_s;

    return tx.queryRow(findStore, {id}).transform(storeFrom);
}

domain::Page<StoreRow> stores::list(Transaction &tx, const domain::PageRequest &page,
                                    bool withForgotten)
{
    static const QString listStores = selectStore + uR"(
        WHERE (?::boolean OR NOT s.is_forgotten AND NOT s.awaits_agent)
          AND (:after::bigint IS NULL OR (s.created_at, s.id) > (sb_ts(:after), ?::uuid))
        ORDER BY s.created_at, s.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    domain::Page<StoreRow> found;
    for (const auto rows =
             tx.query(listStores, {withForgotten, {"after", afterTime}, afterId, page.limit + 1});
         const Row &row : rows) {
        if (found.items.size() == static_cast<std::size_t>(page.limit)) {
            found.next = {found.items.back().createdAt, found.items.back().id};
            break;
        }
        found.items.push_back(storeFrom(row));
    }
    return found;
}

std::vector<StoreRow> stores::listAll(Transaction &tx)
{
    static const QString listStores =
        selectStore +
        u"WHERE NOT s.is_forgotten AND NOT s.awaits_agent ORDER BY s.created_at, s.id"_s;

    std::vector<StoreRow> all;
    for (const Row &row : tx.query(listStores))
        all.push_back(storeFrom(row));
    return all;
}

QMap<QString, int> stores::countByHealth(Transaction &tx)
{
    // `judgeHealth` only needs to know whether a store has any secrets. We avoid EXISTS, because
    // PostgreSQL would expect an early match and scan the whole table for an empty store.
    static const QString listStores = uR"(
        SELECT served.*, (SELECT (x.store_id = s.id)::integer FROM secrets x WHERE x.status = 'present' AND x.store_id >= s.id
                          ORDER BY x.store_id LIMIT 1) AS secret_count, )"_s +
                                      isDiscoveredColumn + storeColumns + u" FROM"_s +
                                      storesWithAgents +
                                      u"WHERE NOT s.is_forgotten AND NOT s.awaits_agent"_s;

    QMap<QString, int> counts;
    for (const Row &row : tx.query(listStores))
        ++counts[judgedStoreFrom(row).health.value().text()];
    return counts;
}

std::vector<IdleDiscovery> stores::listIdle(Transaction &tx)
{
    // When computing `idle_ms`, ignore a job that expired without any agent trying it, and a job
    // for a former default mount.
    static const QString listDiscoveries = withDiscoveredPlaces + uR"(
        SELECT d.*, s.discover_interval_seconds,
               CASE WHEN (newest.status <> 'expired' OR newest.store_troubles > 0) AND (newest.mount = d.mount) IS NOT FALSE
                    THEN (sb_us(now()) - sb_us(newest.created_at)) / 1000 END AS idle_ms, )"_s +
                                           lastFoundColumn(u"d.target"_s) + uR"(
        FROM (SELECT store_id, mount, NULL AS prefix, target FROM mounts UNION ALL SELECT * FROM folders WHERE prefix <> '') AS d
        JOIN stores s ON s.id = d.store_id
        LEFT JOIN LATERAL (SELECT j.status, j.created_at, j.store_troubles, j.payload #>> '{target_provider_config,kvMount}' AS mount
                           FROM sync_jobs j WHERE j.discover_target = d.target
                           ORDER BY j.created_at DESC LIMIT 1) AS newest ON true
        WHERE (newest.status IN ('queued', 'claimed')) IS NOT TRUE
        ORDER BY newest.created_at NULLS FIRST, d.target)"_s;

    std::vector<IdleDiscovery> idle;
    for (const Row &row : tx.query(listDiscoveries)) {
        IdleDiscovery &discovery =
            idle.emplace_back(IdleDiscovery{.storeId = row.uuid("store_id"_L1),
                                            .mount = row.optionalText("mount"_L1),
                                            .prefix = row.optionalText("prefix"_L1),
                                            .target = row.text("target"_L1)});
        readColumn(row, "discover_interval_seconds"_L1, discovery.ownIntervalSeconds);
        readColumn(row, "last_found"_L1, discovery.lastFound);
        if (!row.isNull("idle_ms"_L1))
            discovery.idleFor = std::chrono::milliseconds(row.integer("idle_ms"_L1));
    }
    return idle;
}

FolderDiscoveries stores::countFolderDiscoveries(Transaction &tx, const QUuid &id)
{
    static const QString countFolders = withDiscoveredPlaces + uR"(,
        own AS (SELECT m.* FROM folders m JOIN stores s ON s.id = m.store_id AND s.default_mount = m.mount WHERE s.id = ?)
        SELECT count(*) AS total, count(%1) AS failed,
               to_jsonb(ARRAY(SELECT DISTINCT jsonb_array_elements_text(d.not_listed) FROM own o
                              JOIN discoveries d ON d.store_id = o.store_id AND d.kv_mount = o.mount AND d.prefix = o.prefix)) AS not_listed
        FROM own m)"_s.arg(lastMountError);

    const Row row = tx.queryRow(countFolders, {id}).value();
    return {.total = row.integer("total"_L1),
            .failed = row.integer("failed"_L1),
            .notListed = row.textList("not_listed"_L1)};
}

std::vector<DueStore> stores::listDue(Transaction &tx, const QStringList &ids)
{
    // An agent runs only one discovery at a time, to leave room for requests. Retries for an
    // additional mount don't count as running, because otherwise a broken mount would hold up the
    // default one.
    static const QString listStores = uR"(
        WITH due AS MATERIALIZED (SELECT * FROM stores WHERE jsonb_exists(?::jsonb, id::text))
        SELECT DISTINCT ON (s.id) a.id AS agent_id, )"_s +
                                      storeColumns + uR"(
        FROM due s JOIN served_stores sa ON sa.store_id = s.id JOIN agents a ON a.id = sa.agent_id
        WHERE EXISTS (SELECT FROM due) AND sb_is_online(a) AND NOT jsonb_exists(sa.report, 'trouble')
          AND (sa.reported_name <> '' OR jsonb_exists(a.abilities, 'discover_unnamed'))
          AND a.id NOT IN (SELECT own.agent_id FROM sync_jobs j
                           JOIN served_stores own ON split_part(j.discover_target, '/', 1) = 'store:' || own.store_id
                           WHERE j.job_type = 'discover' AND j.status IN ('queued', 'claimed')
                             AND (j.store_troubles = 0 OR j.discover_target = 'store:' || own.store_id))
        ORDER BY s.id, a.last_seen_at DESC)"_s;

    std::vector<DueStore> due;
    const auto rows = tx.query(listStores, {jsonText(ids)});
    due.reserve(rows.size());
    for (const Row &row : rows)
        due.push_back({.store = objectFrom<api::Store>(row), .agentId = row.uuid("agent_id"_L1)});
    return due;
}

void stores::setDiscovery(Transaction &tx, const QUuid &id, bool isOn,
                          std::optional<int> intervalSeconds)
{
    static const QString setColumns =
        u"UPDATE stores SET auto_discover = ?, discover_interval_seconds = ? WHERE id = ?"_s;

    tx.execute(setColumns, {isOn, intervalSeconds, id});
}

void stores::setDefaultMount(Transaction &tx, const QUuid &id, const QString &mount)
{
    static const QString setMount =
        u"UPDATE stores SET default_mount = ?, default_mount_since = now(), discovery_note = '' WHERE id = ?"_s;

    tx.execute(setMount, {mount, id});
}

void stores::noteDiscovery(Transaction &tx, const QUuid &id, bool hasSucceeded, const QString &note)
{
    static const QString noteEnd = uR"(
        UPDATE stores SET last_discovery_at = CASE WHEN ? THEN now() ELSE last_discovery_at END, discovery_note = ?
        WHERE id = ?)"_s;

    tx.execute(noteEnd, {hasSucceeded, note, id});
}

UnremovedUsers stores::unremovedUsers(Transaction &tx, const QUuid &id)
{
    static const QString listUsers = uR"(
        SELECT jsonb_agg(username ORDER BY username) FILTER (WHERE removed_at IS NULL) AS names,
               sb_us(max(ends_at) FILTER (WHERE ends_at > now())) AS last_end
        FROM database_users WHERE store_id = ? AND (removed_at IS NULL OR awaits_revocation))"_s;

    const Row row = tx.queryRow(listUsers, {id}).value();
    return {.names = row.textList("names"_L1), .lastEnd = row.optionalTime("last_end"_L1)};
}

void stores::forget(Transaction &tx, const QUuid &id)
{
    static const QString hideStore = uR"(
        WITH unlisted AS (DELETE FROM discoveries WHERE store_id = :id),
        abandoned AS (UPDATE sync_jobs SET status = 'expired', finished_at = now() WHERE job_type = 'revoke' AND status = 'queued' AND store_id = :id)
        UPDATE stores SET is_forgotten = true, default_mount = NULL, default_mount_since = NULL, auto_discover = false,
                          last_discovery_at = NULL, discovery_note = ''
        WHERE id = :id)"_s;

    tx.execute(hideStore, {{"id", id}});
}

} // namespace sb::storage
