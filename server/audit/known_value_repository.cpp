#include "server/audit/known_value_repository.h"

#include "server/platform/database/object_rows.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <limits>

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::PastRequest;
using domain::SecretPast;

namespace {

QString exposedUserIdsText(const ExposedUsers &exposedUsers)
{
    QStringList ids;
    for (const QUuid &id : exposedUsers.ids)
        ids.append(core::toText(id));
    return jsonText(ids);
}

SecretPast secretPastFrom(const Row &row)
{
    SecretPast secret{.id = row.uuid("id"_L1),
                      .location = {.providerType = row.text("provider_type"_L1),
                                   .clusterName = row.optionalText("store"_L1),
                                   .kvMount = row.optionalText("kv_mount"_L1),
                                   .effectiveRef = row.text("secret_ref"_L1)},
                      .hasStore = row.flag("has_store"_L1),
                      .isMissing = row.flag("is_missing"_L1),
                      .version = row.text("version"_L1),
                      .reportedAt = row.optionalTime("reported_at"_L1),
                      .changedAt = row.optionalTime("changed_at"_L1),
                      .hasPlainValues = row.flag("has_plain_values"_L1)};
    const QStringList keys = row.text("key_names"_L1).split(u'\n', Qt::SkipEmptyParts);
    if (!row.isNull("key_names"_L1) && keys.size() == row.integer("key_count"_L1))
        secret.keys = keys;
    for (const QString &micros : row.textList("outside_changes"_L1))
        secret.outsideChanges.push_back({micros.toLongLong()});
    return secret;
}

PastRequest pastRequestFrom(const Row &row, const QString &providerType)
{
    using Effect = PastRequest::Effect;
    const Effect unconfirmed = row.flag("is_in_doubt"_L1) ? Effect::InDoubt : Effect::None;
    PastRequest request{.id = row.uuid("id"_L1),
                        .requesterId = row.uuid("requester_id"_L1),
                        .owner = {.projectId = row.optionalUuid("project_id"_L1),
                                  .environment = row.optionalText("environment"_L1)},
                        .isChange = row.flag("is_change"_L1),
                        .effect = row.flag("is_done"_L1) ? Effect::Done : unconfirmed,
                        .isOpen = row.flag("is_open"_L1),
                        .createdAt = row.time("created_at"_L1),
                        .begunAt = row.time("begun_at"_L1),
                        .endedAt = row.time("ended_at"_L1),
                        .versionFound = row.text("version_found"_L1),
                        .versionLeft = row.text("version_after"_L1),
                        .keys = row.textList("target_keys"_L1),
                        .generatedKeys = row.jsonObject("generated_values"_L1).keys(),
                        .removedKeys = row.textList("removed_keys"_L1),
                        .undoesId = row.optionalUuid("undoes_id"_L1),
                        .hasFoundNothing = row.flag("found_nothing"_L1),
                        .mayHaveFoundNothing = row.flag("follows_delete"_L1)};
    request.isWhole = api::isOfWholeSecret(
        providerType, row.jsonObject("target_provider_config"_L1), request.keys);
    readColumn(row, "asked_values"_L1, request.askedValues);
    readColumn(row, "unchanged_keys"_L1, request.unchangedKeys);
    if (!row.isNull("database_user"_L1))
        request.databaseUser = api::fromName<api::DatabaseUserState>(row.text("database_user"_L1));
    const QJsonObject reveals = row.jsonObject("reveals"_L1);
    for (auto reveal = reveals.begin(); reveal != reveals.end(); ++reveal)
        request.reveals.emplace(reveal.key(), core::Timestamp{reveal.value().toInteger()});
    return request;
}

} // namespace

void known_values::addUnchangedKeys(Transaction &tx, const QUuid &requestId,
                                    const QStringList &keys)
{
    static const QString insertKeys =
        u"INSERT INTO unchanged_keys (request_id, key_names) VALUES (?, ?::jsonb)"_s;

    tx.send(insertKeys, {requestId, jsonText(keys)});
}

ExposedUsers known_values::findExposedUsers(Transaction &tx, const ExposedUserFilter &filter)
{
    static const QString listUsers = uR"(
        SELECT id, email, created_at FROM users WHERE id = ?::uuid OR email = ?::text OR (NOT ?::boolean AND NOT enabled))"_s;

    ExposedUsers exposedUsers{.since = {std::numeric_limits<std::int64_t>::max()}};
    for (const auto rows = tx.query(listUsers, {filter.userId, filter.email, filter.namesUser()});
         const Row &row : rows) {
        exposedUsers.ids.insert(row.uuid("id"_L1));
        exposedUsers.emails.emplace(row.uuid("id"_L1), row.text("email"_L1));
        exposedUsers.since = std::min(exposedUsers.since, row.time("created_at"_L1));
    }
    return exposedUsers;
}

std::vector<SecretPast> known_values::listSecrets(Transaction &tx, const ExposedUsers &exposedUsers,
                                                  const std::optional<QStringList> &from)
{
    // The oldest agent versions don't report a store. Until a store of some type exists, all
    // requests for that type go to the same place, so `has_store` is true for its secrets.
    static const QString listTouched = uR"(
        SELECT s.id, s.provider_type, nullif(s.cluster_name, '') AS store, s.kv_mount, s.secret_ref,
               s.store_id IS NOT NULL OR s.cluster_name <> '' OR s.provider_type NOT IN (SELECT provider_type FROM stores) AS has_store,
               s.status = 'missing' AS is_missing, s.version,
               nullif(s.known_until, '-infinity') AS reported_at, s.changed_at, s.key_names, s.key_count,
               s.plain_values IS NOT NULL AS has_plain_values,
               to_jsonb(ARRAY(SELECT sb_us(c.noticed_at)::text FROM secrets o JOIN outside_changes c ON c.secret_id = o.id
                              WHERE o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref
                                AND coalesce(o.merged_into, o.id) = s.id)) AS outside_changes
        FROM secrets s
        WHERE s.id = ANY (ARRAY(
                SELECT sb_secret_id(touched.secret_id) FROM (
                    SELECT r.secret_id FROM access_requests r
                    WHERE r.requester_id = ANY (ARRAY(SELECT jsonb_array_elements_text(:users::jsonb)::uuid))
                    UNION
                    SELECT r.secret_id FROM access_requests r, jsonb_array_elements(r.asked_values) AS asked
                    WHERE r.asked_values <> '[]' AND jsonb_exists(:users::jsonb, asked ->> 'user_id')) AS touched))
          AND (:path::text IS NULL OR (s.secret_ref, s.id) >= (:path, :id::uuid))
        ORDER BY s.secret_ref, s.id)"_s;

    const auto path = from ? std::optional(from->at(0)) : std::nullopt;
    const auto id = from ? std::optional(from->at(1)) : std::nullopt;
    std::vector<SecretPast> secrets;
    const auto rows = tx.query(
        listTouched, {{"users", exposedUserIdsText(exposedUsers)}, {"path", path}, {"id", id}});
    secrets.reserve(rows.size());
    for (const Row &row : rows)
        secrets.push_back(secretPastFrom(row));
    return secrets;
}

std::vector<SecretPast> known_values::withRequests(Transaction &tx,
                                                   const ExposedUsers &exposedUsers,
                                                   std::span<const SecretPast> secrets)
{
    // `begun_at` comes from the audit trail, because a job only records its last claim. `is_open`
    // is false for a disabled user's change, because it won't be written. Deletes and restores are
    // skipped, because they don't replace a value.
    static const QString listRequests = uR"(
        SELECT s.id AS main_id, r.id, r.requester_id, r.project_id, r.environment, r.type = 'patch' AS is_change,
               r.type = 'read' OR r.status = 'executed' AS is_done,
               r.outcome = 'unknown' OR (r.status = 'approved' AND (SELECT j.handed_out FROM sync_jobs j WHERE j.id = r.job_id)) AS is_in_doubt,
               r.status IN ('pending', 'approved') AND (SELECT u.enabled FROM users u WHERE u.id = r.requester_id) AS is_open,
               r.created_at, coalesce(r.finished_at, clock_timestamp()) AS ended_at,
               coalesce((SELECT min(e.occurred_at) FILTER (WHERE e.action = 'job.claim') FROM audit_events e WHERE e.correlation_id = r.id),
                        r.created_at) AS begun_at,
               coalesce(r.version_read, r.version_before) AS version_found, r.version_after, r.target_keys, r.target_provider_config,
               r.generated_values, r.removed_keys, r.asked_values, r.undoes_id,
               r.key_results @> '{"other_key_count": 0}'
                   AND NOT EXISTS (SELECT FROM jsonb_array_elements(r.key_results -> 'keys') AS one WHERE one ->> 'state' <> 'new') AS found_nothing,
               CASE WHEN r.type = 'patch' AND r.status = 'executed' AND r.key_results IS NULL THEN (
                   SELECT n.deletes_secret FROM access_requests n
                   WHERE n.secret_id = r.secret_id AND n.type = 'patch' AND n.status = 'executed' AND n.finished_at < r.finished_at
                   ORDER BY n.finished_at DESC LIMIT 1) END AS follows_delete,
               (SELECT k.key_names FROM unchanged_keys k WHERE k.request_id = r.id) AS unchanged_keys,
               CASE WHEN r.target_provider_type = 'vault-db' THEN (
                   SELECT CASE WHEN u.removed_at IS NOT NULL THEN 'removed' WHEN sb_database_user_has_ended(u) THEN 'not_removed' ELSE 'active' END
                   FROM database_users u WHERE u.claim_id = (SELECT j.claim_id FROM sync_jobs j WHERE j.id = r.job_id)) END AS database_user,
               (SELECT jsonb_object_agg(w.key_name, sb_us(w.consumed_at)) FROM secret_wraps w
                WHERE w.request_id = r.id AND w.consumed_by_user IS NOT NULL) AS reveals
        FROM secrets s
        JOIN secrets o ON o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref AND coalesce(o.merged_into, o.id) = s.id
        JOIN access_requests r ON r.secret_id = o.id
        WHERE s.id = ANY (ARRAY(SELECT jsonb_array_elements_text(:secrets::jsonb)::uuid))
          AND NOT r.deletes_secret AND NOT r.restores_secret
          AND CASE WHEN r.type = 'patch' THEN r.status IN ('pending', 'approved', 'executed') OR r.outcome = 'unknown'
                   ELSE jsonb_exists(:users::jsonb, r.requester_id::text)
                    AND (SELECT true FROM secret_wraps w WHERE w.request_id = r.id AND w.consumed_by_user IS NOT NULL LIMIT 1) END
        ORDER BY r.created_at, r.id)"_s;

    std::vector<SecretPast> filled(secrets.begin(), secrets.end());
    QStringList ids;
    for (const SecretPast &secret : secrets)
        ids.append(core::toText(secret.id));
    for (const auto rows = tx.query(listRequests, {{"secrets", jsonText(ids)},
                                                   {"users", exposedUserIdsText(exposedUsers)}});
         const Row &row : rows) {
        SecretPast &secret = *std::ranges::find(filled, row.uuid("main_id"_L1), &SecretPast::id);
        secret.requests.push_back(pastRequestFrom(row, secret.location.providerType));
    }
    return filled;
}

} // namespace sb::storage
