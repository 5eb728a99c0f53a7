#include "server/inventory/secret_repository.h"

#include "server/platform/common/scope_match.h"
#include "server/platform/database/object_rows.h"
#include "shared/codec/json_writer.h"

#include <algorithm>
#include <span>

#include <QJsonDocument>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Rows per statement. Keeps each far below the statement timeout and the maximum size of a bound
/// text.
constexpr std::size_t upsertBatch = 5000;

QString sightingsText(std::span<const domain::SecretSighting> sightings)
{
    codec::JsonWriter json;
    json.beginArray();
    for (const domain::SecretSighting &sighting : sightings) {
        json.beginObject()
            .field(u"ref", sighting.secretRef)
            .field(u"labels", sighting.labels)
            .fieldIfPresent(u"version", sighting.version)
            .fieldIfPresent(u"checksum", sighting.checksum);
        if (sighting.createdAtSource)
            json.field(u"created", sighting.createdAtSource->micros);
        if (sighting.updatedAtSource)
            json.field(u"updated", sighting.updatedAtSource->micros);
        json.endObject();
    }
    json.endArray();
    return QString::fromUtf8(json.take());
}

/// Applies the rule of domain::placeOf and domain::scopeCovers to all scopes of a viewer. Finds the
/// places that the scopes cover first, and then the secrets in them. A scope with a project or
/// environment covers the targets of matching environments, where the two agree. Without a mount in
/// either, such a place is in every mount. `rival` holds the more precise targets
/// (domain::isMorePrecise), which exclude secrets from such a place.
const QString placesOfViewer = uR"(
        WITH scope AS MATERIALIZED (
            SELECT * FROM jsonb_to_recordset(?::jsonb)
                AS g (project_id text, environment text, environment_type text, provider_type text,
                      secret_ref_prefix text, cluster_name text, kv_mount text)),
        place AS MATERIALIZED (
            SELECT provider_type, cluster_name, kv_mount, coalesce(secret_ref_prefix, '') AS prefix, NULL::uuid AS target
            FROM scope WHERE num_nonnulls(project_id, environment, environment_type) = 0
            UNION ALL
            SELECT t.provider_type, coalesce(g.cluster_name, t.cluster_name), coalesce(g.kv_mount, t.kv_mount),
                   CASE WHEN starts_with(g.secret_ref_prefix, t.secret_ref_prefix) THEN g.secret_ref_prefix
                        ELSE t.secret_ref_prefix END, t.id
            FROM scope g
            JOIN environments e ON (g.project_id IS NULL OR g.project_id = e.project_id::text)
                               AND (g.environment IS NULL OR g.environment = e.name)
                               AND (g.environment_type IS NULL OR g.environment_type = e.type)
            JOIN environment_targets t ON t.environment_id = e.id
            WHERE num_nonnulls(g.project_id, g.environment, g.environment_type) > 0
              AND (g.provider_type IS NULL OR g.provider_type = t.provider_type)
              AND (g.cluster_name IS NULL OR t.cluster_name IS NULL OR g.cluster_name = t.cluster_name)
              AND (g.kv_mount IS NULL OR t.kv_mount IS NULL OR g.kv_mount = t.kv_mount)
              AND (g.secret_ref_prefix IS NULL OR starts_with(g.secret_ref_prefix, t.secret_ref_prefix)
                                               OR starts_with(t.secret_ref_prefix, g.secret_ref_prefix))),
        rival AS MATERIALIZED (
            SELECT t.id AS target, o.cluster_name, o.kv_mount, o.secret_ref_prefix AS prefix
            FROM environment_targets o
            CROSS JOIN LATERAL generate_series(0, length(o.secret_ref_prefix)) AS part (size)
            JOIN environment_targets t ON t.provider_type = o.provider_type
                                      AND t.secret_ref_prefix = left(o.secret_ref_prefix, part.size)
            WHERE EXISTS (SELECT FROM place WHERE target IS NOT NULL)
              AND (length(o.secret_ref_prefix), num_nonnulls(o.cluster_name, o.kv_mount), o.cluster_name IS NOT NULL) >
                  (length(t.secret_ref_prefix), num_nonnulls(t.cluster_name, t.kv_mount), t.cluster_name IS NOT NULL)))"_s;
const QString liesThere = uR"((
              (p.provider_type IS NULL OR p.provider_type = s.provider_type)
              AND (p.cluster_name IS NULL OR p.cluster_name = s.cluster_name)
              AND (p.kv_mount IS NOT DISTINCT FROM s.kv_mount OR (p.kv_mount IS NULL AND p.target IS NOT NULL))
              AND starts_with(s.secret_ref, p.prefix)
              AND NOT EXISTS (
                SELECT FROM rival r
                WHERE r.target = p.target
                  AND (r.cluster_name IS NULL OR r.cluster_name = s.cluster_name)
                  AND (r.kv_mount IS NULL OR r.kv_mount = s.kv_mount)
                  AND starts_with(s.secret_ref, r.prefix))))"_s;

const QString matchesFilter = uR"(
              (?::uuid IS NULL OR s.id BETWEEN ?::uuid AND ?::uuid)
          AND (?::text IS NULL OR s.cluster_name = ?)
          AND (?::text IS NULL OR s.provider_type = ?)
          AND (?::text IS NULL OR starts_with(s.secret_ref, ?))
          AND (?::text IS NULL OR s.status = ?)
          AND (?::jsonb IS NULL OR s.labels @> ?::jsonb)
          AND (?::jsonb IS NULL OR lower(concat_ws(' ', s.secret_ref, s.cluster_name, s.kv_mount, s.provider_type))
               LIKE ALL (ARRAY(SELECT lower(pattern) FROM jsonb_array_elements_text(?::jsonb) AS wanted (pattern)))))"_s;

const QString secretColumns = u' ' + columnsOf<api::DiscoveredSecret>(u"s"_s) + u' ';

/// Returns a pattern for LIKE that matches texts with the word.
QString patternFor(QString word)
{
    word.replace(u'\\', u"\\\\"_s).replace(u'%', u"\\%"_s).replace(u'_', u"\\_"_s);
    return u'%' + word + u'%';
}

std::vector<SqlValue> valuesOf(const SecretFilter &filter)
{
    const auto labels =
        filter.labels.isEmpty() ? std::nullopt : std::optional(jsonText(filter.labels));
    QStringList patterns;
    for (const QString &word : filter.words)
        patterns.append(patternFor(word));
    const auto words = patterns.isEmpty() ? std::nullopt : std::optional(jsonText(patterns));
    const auto firstId = filter.ids ? std::optional(filter.ids->first) : std::nullopt;
    const auto lastId = filter.ids ? std::optional(filter.ids->last) : std::nullopt;
    return {firstId,
            firstId,
            lastId,
            filter.clusterName,
            filter.clusterName,
            filter.providerType,
            filter.providerType,
            filter.refPrefix,
            filter.refPrefix,
            filter.status,
            filter.status,
            labels,
            labels,
            words,
            words};
}

/// `rows` may be one more than the page holds.
void fillPage(SecretPage &secrets, const std::vector<Row> &rows, int limit)
{
    for (const Row &row : rows) {
        if (secrets.items.size() == static_cast<std::size_t>(limit)) {
            secrets.next = secrets.items.back().id;
            break;
        }
        secrets.items.push_back(objectFrom<api::DiscoveredSecret>(row));
    }
}

/// Access that a plain filter can express.
struct Within
{
    SecretFilter filter = {};
    bool isAnyMount = true;
    std::optional<QString> kvMount = {};
};

/// Returns nullopt if the decision needs environments or several scopes.
std::optional<Within> withinOf(const SecretViewer &viewer)
{
    if (viewer.all)
        return Within{};
    const QJsonObject scope = viewer.scopes.first().toObject();
    if (viewer.scopes.size() != 1 || domain::namesOwner(domain::scopeFromStored(scope)))
        return std::nullopt;
    const auto rule = [&](QLatin1StringView key) {
        return scope.contains(key) ? std::optional(scope.value(key).toString()) : std::nullopt;
    };
    return Within{.filter = {.clusterName = rule("cluster_name"_L1),
                             .providerType = rule("provider_type"_L1),
                             .refPrefix = rule("secret_ref_prefix"_L1)},
                  .isAnyMount = false,
                  .kvMount = rule("kv_mount"_L1)};
}

/// Follows a list `seen` of all matching secrets, and returns its length with the page.
const QString pageOfSeen = uR"(,
        page AS (
            SELECT id FROM seen
            WHERE ?::uuid IS NULL OR (cluster_name, secret_ref, id) >
                  (SELECT l.cluster_name, l.secret_ref, l.id FROM secrets l WHERE l.id = ?)
            ORDER BY cluster_name, secret_ref, id
            LIMIT ? OFFSET ?)
        SELECT every.total, )"_s +
                           secretColumns + uR"(
        FROM (SELECT count(*) AS total FROM seen) every
        LEFT JOIN (page JOIN secrets s USING (id)) ON true
        ORDER BY s.cluster_name, s.secret_ref, s.id)"_s;

SecretPage pageFrom(const std::vector<Row> &rows, int limit)
{
    SecretPage secrets{.total = rows.front().integer("total"_L1)};
    // An empty page still has a total.
    if (rows.front().optionalUuid("id"_L1))
        fillPage(secrets, rows, limit);
    return secrets;
}

SecretPage listWithin(Transaction &tx, const Within &within, const SecretFilter &filter,
                      const SecretPageRequest &page)
{
    static const QString fromSecrets =
        u"FROM secrets s WHERE "_s + matchesFilter + u" AND "_s + matchesFilter + uR"(
          AND (?::boolean OR s.kv_mount IS NULL)
          AND (?::text IS NULL OR s.kv_mount = ?))"_s;
    // No index supports the search, so one statement reads the table once for count and page.
    static const QString searchSecrets =
        u"WITH seen AS MATERIALIZED (SELECT s.cluster_name, s.secret_ref, s.id "_s + fromSecrets +
        u')' + pageOfSeen;
    static const QString countSecrets = u"SELECT count(*) AS total "_s + fromSecrets;
    // Secrets are never deleted or reordered, so the last id identifies the start of the next page.
    static const QString listSecrets = u"SELECT"_s + secretColumns + fromSecrets + uR"(
          AND (?::uuid IS NULL OR (s.cluster_name, s.secret_ref, s.id) >
               (SELECT l.cluster_name, l.secret_ref, l.id FROM secrets l WHERE l.id = ?))
        ORDER BY s.cluster_name, s.secret_ref, s.id
        LIMIT ? OFFSET ?)"_s;

    std::vector<SqlValue> values = valuesOf(filter);
    const std::vector<SqlValue> own = valuesOf(within.filter);
    values.insert(values.end(), own.begin(), own.end());
    values.insert(values.end(),
                  {within.isAnyMount || within.kvMount, within.kvMount, within.kvMount});
    if (!filter.words.isEmpty()) {
        values.insert(values.end(), {page.after, page.after, page.limit + 1, page.offset});
        return pageFrom(tx.query(searchSecrets, values), page.limit);
    }
    SecretPage secrets{.total = tx.query(countSecrets, values).front().integer("total"_L1)};
    values.insert(values.end(), {page.after, page.after, page.limit + 1, page.offset});
    fillPage(secrets, tx.query(listSecrets, values), page.limit);
    return secrets;
}

/// Reads count and page in one statement, because most of the work is finding the visible secrets.
SecretPage listSeen(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter,
                    const SecretPageRequest &page)
{
    static const QString listSecrets = placesOfViewer + uR"(,
        seen AS MATERIALIZED (
            SELECT DISTINCT s.cluster_name, s.secret_ref, s.id
            FROM place p
            JOIN secrets s ON s.secret_ref ~>=~ p.prefix AND s.secret_ref ~<~ (p.prefix || repeat(chr(1114111), 2))
            WHERE )"_s + liesThere + u" AND "_s +
                                       matchesFilter + u")"_s + pageOfSeen;

    std::vector<SqlValue> values = valuesOf(filter);
    values.insert(values.begin(), jsonText(viewer.scopes));
    values.insert(values.end(), {page.after, page.after, page.limit + 1, page.offset});
    return pageFrom(tx.query(listSecrets, values), page.limit);
}

} // namespace

std::map<QString, QUuid> secrets::upsert(Transaction &tx, const domain::DiscoveryReport &place,
                                         const std::vector<domain::SecretSighting> &sightings)
{
    // Sorted, so that two reports for the same place wait for each other instead of deadlocking.
    static const QString upsertSecrets = uR"(
        INSERT INTO secrets AS known (cluster_name, provider_type, secret_ref, provider_config, labels, version,
                                      checksum, created_at_source, updated_at_source)
        SELECT ?, ?, item.ref, ?::jsonb, item.labels, item.version, item.checksum, sb_ts(item.created),
               sb_ts(item.updated)
        FROM jsonb_to_recordset(?::jsonb)
             AS item (ref text, labels jsonb, version text, checksum text, created bigint, updated bigint)
        ORDER BY item.ref COLLATE "C"
        ON CONFLICT (cluster_name, provider_type, secret_ref, kv_mount) DO UPDATE
        SET provider_config = excluded.provider_config, labels = excluded.labels, version = excluded.version,
            checksum = excluded.checksum,
            created_at_source = coalesce(excluded.created_at_source, known.created_at_source),
            updated_at_source = coalesce(excluded.updated_at_source, known.updated_at_source),
            status = 'present', last_seen_at = now()
        RETURNING id, secret_ref)"_s;

    std::map<QString, QUuid> ids;
    const std::span<const domain::SecretSighting> all(sightings);
    for (std::size_t at = 0; at < all.size(); at += upsertBatch) {
        const auto batch = all.subspan(at, std::min(upsertBatch, all.size() - at));
        for (const Row &row :
             tx.query(upsertSecrets, {place.clusterName, place.providerType,
                                      jsonText(place.providerConfig), sightingsText(batch)}))
            ids.emplace(row.text("secret_ref"_L1), row.uuid("id"_L1));
    }
    return ids;
}

void secrets::excuse(Transaction &tx, const domain::DiscoveryReport &place, const QStringList &refs)
{
    // Same order as in `upsert`.
    static const QString excuseSecrets = uR"(
        UPDATE secrets SET excused_at = now()
        WHERE id IN (SELECT s.id
                     FROM jsonb_array_elements_text(?::jsonb) AS closed (ref)
                     JOIN secrets s ON s.secret_ref ~>=~ closed.ref
                                   AND s.secret_ref ~<~ (closed.ref || repeat(chr(1114111), 2))
                     WHERE s.cluster_name = ? AND s.provider_type = ? AND s.status = 'present'
                       AND s.kv_mount IS NOT DISTINCT FROM nullif(?::jsonb ->> 'kvMount', '')
                       AND (s.secret_ref = closed.ref OR right(closed.ref, 1) = '/')
                     ORDER BY s.secret_ref COLLATE "C"
                     FOR UPDATE OF s))"_s;

    if (!refs.isEmpty())
        tx.execute(excuseSecrets, {jsonText(QJsonArray::fromStringList(refs)), place.clusterName,
                                   place.providerType, jsonText(place.providerConfig)});
}

SecretPage secrets::list(Transaction &tx, const SecretViewer &viewer, const SecretFilter &filter,
                         const SecretPageRequest &page)
{
    tx.planForTheseValues();
    const auto within = withinOf(viewer);
    return within ? listWithin(tx, *within, filter, page) : listSeen(tx, viewer, filter, page);
}

std::optional<api::DiscoveredSecret> secrets::find(Transaction &tx, const SecretViewer &viewer,
                                                   const QUuid &id)
{
    static const QString findSecret =
        placesOfViewer + u"SELECT"_s + secretColumns +
        u"FROM secrets s WHERE s.id = ? AND (?::boolean OR EXISTS (SELECT FROM place p WHERE "_s +
        liesThere + u"))"_s;

    return objectFrom<api::DiscoveredSecret>(
        tx.queryRow(findSecret, {jsonText(viewer.scopes), id, viewer.all}));
}

std::vector<secrets::GoneMissing> secrets::markMissing(Transaction &tx, std::int64_t seconds,
                                                       int limit)
{
    // Skips rows that an agent's report is updating at this moment.
    static const QString markSecretsMissing = uR"(
        WITH gone AS (
            UPDATE secrets SET status = 'missing'
            WHERE id IN (SELECT id FROM secrets
                         WHERE status = 'present' AND greatest(last_seen_at, excused_at) < now() - ? * interval '1 second'
                         ORDER BY greatest(last_seen_at, excused_at)
                         LIMIT ?
                         FOR UPDATE SKIP LOCKED)
            RETURNING cluster_name, provider_type)
        SELECT cluster_name, provider_type, count(*) AS how_many
        FROM gone GROUP BY cluster_name, provider_type ORDER BY cluster_name, provider_type)"_s;

    std::vector<GoneMissing> gone;
    for (const Row &row : tx.query(markSecretsMissing, {seconds, limit}))
        gone.push_back({.clusterName = row.text("cluster_name"_L1),
                        .providerType = row.text("provider_type"_L1),
                        .count = static_cast<int>(row.integer("how_many"_L1))});
    return gone;
}

} // namespace sb::storage
