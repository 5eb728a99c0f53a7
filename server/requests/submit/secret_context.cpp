#include "server/requests/submit/secret_context.h"

#include "server/platform/database/object_rows.h"
#include "shared/core/uuid_text.h"

#include <utility>

#include <QJsonArray>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectStores = uR"(
    WITH first_store AS MATERIALIZED (
        SELECT CASE WHEN :store_id::uuid IS NULL AND coalesce(:name::text, '') = ''
                         AND NOT EXISTS (SELECT FROM stores WHERE provider_type = :provider AND NOT is_forgotten AND NOT awaits_agent)
                    THEN sb_first_store_name(:provider) END AS name),
    meant AS MATERIALIZED (
        SELECT coalesce(:store_id::uuid, sb_store_called(:provider, :name), sb_store_called(:provider, f.name)) AS id,
               coalesce(f.name, nullif(:name, '')) AS name, f.name IS NOT NULL AS is_first
        FROM first_store f),
    candidates AS MATERIALIZED (
        SELECT s.id, s.name, sb_store_names(s.id) AS names, s.default_mount, s.created_at, s.awaits_agent,
               (meant.id IS NULL OR :store_id IS NOT NULL) AND sb_is_in_discovered_place(s.id, coalesce(:mount, s.default_mount), :ref) AS is_listed
        FROM meant CROSS JOIN LATERAL (SELECT * FROM stores WHERE id = meant.id
                                       UNION ALL SELECT * FROM stores WHERE meant.id IS NULL AND NOT is_forgotten AND NOT awaits_agent OFFSET 0) AS s
        WHERE s.provider_type = :provider),
    stores_meant AS MATERIALIZED (
        SELECT meant.id IS NOT NULL AS is_meant, jsonb_build_object(
                   'stores', (SELECT jsonb_agg(c ORDER BY c.created_at, c.id) FROM candidates c),
                   'rows', (SELECT jsonb_agg(named) FROM (SELECT id, store_id, cluster_name, kv_mount, status FROM secrets
                                                          WHERE provider_type = :provider AND secret_ref = :ref AND merged_into IS NULL) AS named)) AS found,
               EXISTS (SELECT FROM candidates c WHERE c.awaits_agent) AS awaits_agent, CASE WHEN meant.id IS NULL THEN meant.name END AS missing_store,
               CASE WHEN meant.id IS NULL AND meant.name IS NOT NULL
                    THEN (meant.is_first OR sb_is_expected_store(:provider, meant.name))
                         AND NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = :provider AND n.name = meant.name) END AS may_add_store,
               CASE WHEN sb_is_default_store(meant.name) OR EXISTS (SELECT FROM candidates c WHERE sb_is_default_store(c.name))
                    THEN sb_unknown_names(:provider) END AS unknown_names,
               EXISTS (SELECT FROM agents WHERE jsonb_exists(abilities, 'inspect') AND sb_is_online(agents)) AS has_inspector,
               EXISTS (SELECT FROM current_locks) AS has_locks
        FROM meant) )"_s;

const QString matchesSecret =
    u"t.provider_type = :provider AND starts_with(:ref, t.secret_ref_prefix)"_s;

/// The condition `matchesSecret` in a form that can use an index.
const QString matchesSecretByIndex = uR"(
    t.provider_type = :provider AND t.secret_ref_prefix = ANY (ARRAY(SELECT left(:ref, size) FROM generate_series(0, length(:ref)) AS size)))"_s;

std::optional<QString> textIfSet(const QJsonValue &value)
{
    return value.isString() ? std::optional(value.toString()) : std::nullopt;
}

/// Completes a SELECT from `stores_meant`. Returns a row for each claim, and one for each of the
/// projects' other environments. It uses LATERAL subqueries because with plain joins, PostgreSQL
/// would read up to several thousand projects, environments and targets.
QString selectWithClaims()
{
    return u"SELECT stores_meant.*, p.id, p.status = 'active' AS is_active, e.name AS environment, e.type, "_s +
           columnsOf<api::EnvironmentTarget>(u"t"_s) + uR"(
        FROM stores_meant
        LEFT JOIN (
            SELECT :project::uuid UNION
            SELECT (SELECT e.project_id FROM environments e WHERE e.id = t.environment_id) FROM environment_targets t WHERE )"_s +
           matchesSecretByIndex + uR"() AS wanted (id) ON wanted.id IS NOT NULL
        LEFT JOIN LATERAL (SELECT * FROM projects WHERE id = wanted.id OFFSET 0) AS p ON true
        LEFT JOIN LATERAL (SELECT * FROM environments WHERE project_id = p.id OFFSET 0) AS e ON true
        LEFT JOIN LATERAL (SELECT * FROM store_targets WHERE environment_id = e.id OFFSET 0) AS t ON )"_s +
           matchesSecret + u" ORDER BY t.id"_s;
}

domain::StoreFacts storeFactsFrom(const QJsonValue &json)
{
    return {.id = QUuid::fromString(json["id"_L1].toString()),
            .name = json["name"_L1].toString(),
            .names = json["names"_L1].toVariant().toStringList(),
            .defaultMount = textIfSet(json["default_mount"_L1]),
            .isListed = json["is_listed"_L1].toBool()};
}

SecretContext storesFrom(const Row &row)
{
    SecretContext context{.awaitsAgent = row.flag("awaits_agent"_L1),
                          .missingStore = row.optionalText("missing_store"_L1),
                          .mayAddStore = row.flag("may_add_store"_L1),
                          .unknownNames = row.textList("unknown_names"_L1),
                          .hasInspector = row.flag("has_inspector"_L1),
                          .hasLocks = row.flag("has_locks"_L1)};
    const QJsonObject found = row.jsonObject("found"_L1);
    for (const QJsonValue one : found["stores"_L1].toArray())
        context.stores.push_back(storeFactsFrom(one));
    if (row.flag("is_meant"_L1) && !context.stores.empty())
        context.resolvedStore = std::exchange(context.stores, {}).front();
    for (const QJsonValue one : found["rows"_L1].toArray())
        context.rows.push_back({.id = QUuid::fromString(one["id"_L1].toString()),
                                .storeId = core::uuidFromText(one["store_id"_L1].toString()),
                                .clusterName = one["cluster_name"_L1].toString(),
                                .kvMount = textIfSet(one["kv_mount"_L1]),
                                .isPresent = one["status"_L1] == "present"_L1,
                                .wasSeen = one["status"_L1] != "unknown"_L1});
    return context;
}

/// Reads the rows of selectWithClaims().
void addClaims(const std::vector<Row> &rows, SecretContext &context)
{
    for (const Row &row : rows) {
        if (row.isNull("id"_L1))
            continue;
        ProjectFacts &owner = context.projects[row.uuid("id"_L1)];
        owner.isActive = row.flag("is_active"_L1);
        if (row.isNull("environment"_L1))
            continue;
        const QString name = row.text("environment"_L1);
        const auto type = api::fromName<api::EnvironmentType>(row.text("type"_L1)).value();
        owner.environmentTypes.insert(name, type);
        if (!row.isNull("provider_type"_L1))
            context.claims.push_back({.projectId = row.uuid("id"_L1),
                                      .environment = name,
                                      .target = objectFrom<api::EnvironmentTarget>(row),
                                      .environmentType = type});
    }
}

} // namespace

std::optional<FirstPlace> findFirstPlace(Transaction &tx, const QUuid &requestId,
                                         const QString &providerType)
{
    static const QString findPlace = uR"(
        SELECT s.store_id, st.is_forgotten, r.cluster_name,
               CASE WHEN NOT jsonb_exists(r.target_provider_config, 'kvMount') THEN s.kv_mount END AS kv_mount
        FROM access_requests r JOIN secrets s ON s.id = sb_secret_id(r.secret_id) LEFT JOIN stores st ON st.id = s.store_id
        WHERE r.id = ? AND s.provider_type = ?)"_s;

    const auto row = tx.queryRow(findPlace, {requestId, providerType});
    if (!row)
        return std::nullopt;
    return FirstPlace{.storeId = row->optionalUuid("store_id"_L1),
                      .isStoreForgotten = row->flag("is_forgotten"_L1),
                      .clusterName = row->optionalText("cluster_name"_L1),
                      .kvMount = row->optionalText("kv_mount"_L1)};
}

SecretContext findSecretContext(Transaction &tx, const domain::Location &location,
                                const std::optional<QUuid> &storeId,
                                const std::optional<QUuid> &namedProject)
{
    static const QString findContext = selectStores + selectWithClaims();

    const auto rows = tx.query(findContext, {{"provider", location.providerType},
                                             {"ref", location.effectiveRef},
                                             {"project", namedProject},
                                             {"store_id", storeId},
                                             {"name", location.clusterName},
                                             {"mount", location.kvMount}});
    SecretContext context = storesFrom(rows.front());
    addClaims(rows, context);
    return context;
}

StoreAndClaims findStoreAndClaims(Transaction &tx, const domain::Location &location,
                                  const std::optional<QUuid> &storeId)
{
    static const QString findByStore = uR"(
        WITH stores_meant AS MATERIALIZED (
            SELECT (SELECT jsonb_build_object('id', id, 'name', name, 'names', sb_store_names(id), 'default_mount', default_mount)
                    FROM stores WHERE id = :store_id AND provider_type = :provider) AS store) )"_s +
                                       selectWithClaims();

    if (!storeId) {
        SecretContext whole = findSecretContext(tx, location, std::nullopt, std::nullopt);
        return {.store = std::move(whole.resolvedStore), .claims = std::move(whole.claims)};
    }
    const auto rows = tx.query(findByStore, {{"provider", location.providerType},
                                             {"ref", location.effectiveRef},
                                             {"project", std::nullopt},
                                             {"store_id", storeId}});
    SecretContext context;
    addClaims(rows, context);
    StoreAndClaims found{.claims = std::move(context.claims)};
    if (!rows.front().isNull("store"_L1))
        found.store = storeFactsFrom(rows.front().jsonObject("store"_L1));
    return found;
}

} // namespace sb::storage
