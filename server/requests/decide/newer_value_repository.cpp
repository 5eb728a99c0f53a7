#include "server/requests/decide/newer_value_repository.h"

#include "server/inventory/plain_value_repository.h"
#include "server/platform/database/json_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/replica_lag.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// An SQL constant with the store types in which the key `value` is the whole secret.
QString typesWithValueKey()
{
    return u"'%1'::jsonb"_s.arg(jsonText(api::providerTypesWith(&api::ProviderType::hasValueKey)));
}

/// SQL expression: when the oldest value of `r` was submitted.
const QString oldestSubmission =
    u"coalesce((SELECT sb_ts(min(value::bigint)) FROM jsonb_each_text(r.kept_since)), r.created_at)"_s;

/// SQL expression: for each key of the pending change `r`, when its requester first asked for it in
/// a change that was rejected, withdrawn or corrected, as a JSON object with microseconds. Attempts
/// from before they last wrote the key don't count. The 30 days and the 200 rows limit the scan.
const QString firstAttempts = uR"(CASE WHEN r.status = 'pending' THEN (
    SELECT jsonb_object_agg(key, at) FROM (
        SELECT named.key, sb_us(min(e.created_at)) AS at
        FROM (SELECT e.* FROM unnest(ARRAY['rejected', 'cancelled']) AS ended (status) CROSS JOIN LATERAL (
                  SELECT e.secret_id, e.type, e.created_at, e.finished_at, e.target_keys FROM access_requests e
                  WHERE e.requester_id = r.requester_id AND e.status = ended.status
                    AND e.created_at > r.created_at - interval '30 days' AND e.created_at < r.created_at
                  ORDER BY e.created_at DESC LIMIT 200) AS e
              WHERE e.secret_id = ANY (same_ids) AND e.type = 'patch' AND e.finished_at > r.created_at - interval '7 days' OFFSET 0) AS e
        CROSS JOIN LATERAL (
            SELECT ARRAY(SELECT jsonb_array_elements_text(n.target_keys) FROM unnest(same_ids) AS one (id) CROSS JOIN LATERAL (
                SELECT n.target_keys FROM access_requests n
                WHERE n.secret_id = one.id AND n.status = 'executed' AND n.finished_at > e.created_at
                  AND (n.requester_id = r.requester_id AND n.type = 'patch' AND n.created_at > e.created_at) IS TRUE OFFSET 0) AS n) AS keys
            OFFSET 0) AS written
        CROSS JOIN jsonb_array_elements_text(e.target_keys) AS named (key)
        WHERE jsonb_exists(r.target_keys, named.key) AND named.key <> ALL (written.keys)
        GROUP BY named.key) AS firsts) END)"_s;

/// Returns an SQL expression with the last write to each key of `r` since it was submitted, or
/// since the key's time in `attempts`. `filter` selects among those. Undos, deletes and restores
/// have their own warnings.
QString lastWritesSince(const QString &attempts, const QString &filter = {})
{
    return uR"(
        CASE WHEN r.undoes_id IS NULL AND NOT r.deletes_secret THEN (
            SELECT jsonb_agg(to_jsonb(chosen) ORDER BY place) FROM (SELECT * FROM (
                SELECT DISTINCT ON (own.place) own.*, n.requester_id, n.is_certain, writer.*
                FROM (SELECT times.*, least(submitted, (SELECT sb_ts(min(value::bigint)) FROM jsonb_each_text(attempts))) AS at
                      FROM (SELECT %4 AS submitted, %1 AS attempts OFFSET 0) AS times OFFSET 0) AS since
                CROSS JOIN unnest(same_ids) AS one (id)
                CROSS JOIN LATERAL (
                    SELECT n.requester_id, n.finished_at, n.target_keys, n.status = 'executed' AS is_certain,
                           n.restores_secret OR sb_writes_whole_secret(n.target_provider_type, n.target_provider_config, n.target_keys, %2)
                           OR sb_writes_whole_secret(r.target_provider_type, r.target_provider_config, r.target_keys, %2) AS has_all_keys
                    FROM access_requests n
                    WHERE n.secret_id = one.id AND (n.status = 'executed' OR n.outcome = 'unknown') AND n.finished_at > since.at
                      AND (n.type = 'patch' AND NOT n.deletes_secret) IS TRUE OFFSET 0) AS n
                CROSS JOIN LATERAL (SELECT display_name, email FROM users WHERE id = n.requester_id OFFSET 0) AS writer
                JOIN jsonb_array_elements_text(r.target_keys) WITH ORDINALITY AS own (key, place)
                    ON (n.has_all_keys OR jsonb_exists(n.target_keys, own.key))
                       AND n.finished_at > least(since.submitted, sb_ts((since.attempts ->> own.key)::bigint))
                ORDER BY own.place, n.finished_at DESC) AS latest %3) AS chosen) END)"_s.arg(
        attempts, typesWithValueKey(), filter, oldestSubmission);
}

QString newerValuesOf(const QString &sameIds, const QString &lastWrites = u"NULL"_s)
{
    return u"jsonb_build_object('keys', sb_newer_values(r, %1, %2), 'last_writes', %3)"_s.arg(
        sameIds, typesWithValueKey(), lastWrites);
}

QString columnWith(const QString &expression)
{
    return u"CASE WHEN r.type = 'patch' AND r.status IN ('pending', 'approved') THEN %1 END AS newer_values"_s
        .arg(expression);
}

std::optional<core::Timestamp> timeOfMicros(const QJsonValue &micros)
{
    return micros.isDouble() ? std::optional(core::Timestamp{micros.toInteger()}) : std::nullopt;
}

domain::NewerValue newerValueFrom(const QJsonValue &json)
{
    domain::NewerValue value{.key = json["key"_L1].toString()};
    if (const QJsonValue write = json["write"_L1]; write.isObject())
        value.write = {.requestId = QUuid::fromString(write["id"_L1].toString()),
                       .requesterId = QUuid::fromString(write["requester_id"_L1].toString()),
                       .at = {write["at"_L1].toInteger()},
                       .isCertain = write["is_certain"_L1].toBool()};
    if (const QJsonValue outside = json["outside"_L1]; outside.isObject()) {
        const QJsonValue previous = outside["previous"_L1];
        const QJsonValue exists = previous["exists"_L1];
        value.outside = {
            .at = {outside["at"_L1].toInteger()},
            .seenAt = {outside["seen_at"_L1].toInteger()},
            .previous = {.exists = exists.isBool() ? std::optional(exists.toBool()) : std::nullopt,
                         .version = {.name = previous["version"_L1].toString(),
                                     .createdAt = timeOfMicros(previous["version_created_at"_L1])},
                         .seenAt = timeOfMicros(previous["seen_at"_L1])}};
    }
    return value;
}

/// The columns that `changesFrom` reads, for a request `r` next to a column `same_ids`.
QString changeColumns()
{
    return newer_values::column(u"same_ids"_s) + u", "_s + newer_values::deletedSinceColumn();
}

domain::ChangesSince changesFrom(const Row &row)
{
    return {.values = newer_values::from(row), .isDeleted = row.flag("deleted_since"_L1)};
}

ClaimFacts claimFactsFrom(const Row &row, const api::Job &job)
{
    ClaimFacts facts{
        .since = changesFrom(row),
        .base = {.latest = domain::observedVersionOf(
                     {.version = {.name = row.text("version"_L1),
                                  .createdAt = row.optionalTime("version_created_at"_L1)},
                      .missingAt = row.optionalTime("missing_at"_L1),
                      .knownSince = row.optionalTime("known_since"_L1)})},
        .writtenAt = row.optionalTime("written_at"_L1),
        .setId = row.optionalUuid("set_id"_L1),
        .mayHavePlainKeys = row.flag("has_plain_keys"_L1)};
    if (!job.requestId)
        return facts;
    facts.plainKeys = row.textList("plain_keys"_L1);
    facts.base.keys = row.textList("target_keys"_L1);
    facts.base.submittedAt = row.time("created_at"_L1);
    const QJsonObject kept = row.jsonObject("kept_since"_L1);
    for (auto each = kept.begin(); each != kept.end(); ++each)
        facts.base.keptSince.insert(each.key(), {each->toInteger()});
    return facts;
}

} // namespace

QString newer_values::column(const QString &sameIds)
{
    return columnWith(newerValuesOf(sameIds));
}

QString newer_values::columnWithLastWrites()
{
    return columnWith(newerValuesOf(u"same_ids"_s, lastWritesSince(firstAttempts)));
}

QString newer_values::boundedColumn()
{
    const QString values = newerValuesOf(
        u"same_ids"_s,
        lastWritesSince(u"NULL::jsonb"_s, u"WHERE requester_id <> r.requester_id LIMIT 1"_s));
    // Each of the request's keys is compared with each write, so fewer keys allow more writes.
    return columnWith(uR"(
        CASE WHEN EXISTS (
            SELECT FROM unnest(same_ids) AS one (id),
                 %1 AS oldest,
                 LATERAL (SELECT FROM access_requests n
                          WHERE n.secret_id = one.id AND (n.status = 'executed' OR n.outcome = 'unknown') AND n.finished_at > oldest AND n.type = 'patch'
                          UNION ALL
                          SELECT FROM outside_versions o WHERE o.secret_id = one.id AND o.written_at > oldest OFFSET 0) AS writes
            OFFSET greatest(100 / greatest(jsonb_array_length(r.target_keys), 1), 3))
        THEN '{"is_skipped": true}' ELSE %2 END)"_s.arg(oldestSubmission, values));
}

bool newer_values::hasUncomparedWrites(const Row &row)
{
    return row.jsonObject("newer_values"_L1).contains("is_skipped"_L1);
}

QString newer_values::deletedSinceColumn()
{
    return uR"(
        EXISTS (SELECT FROM unnest(same_ids) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n
            WHERE n.secret_id = one.id AND n.deletes_secret AND (n.status = 'executed' OR n.outcome = 'unknown')
              AND n.finished_at > r.created_at AND n.id IS DISTINCT FROM r.undoes_id OFFSET 0)) AS deleted_since)"_s;
}

std::vector<domain::NewerValue> newer_values::from(const Row &row)
{
    std::vector<domain::NewerValue> values;
    for (const QJsonValue key : row.jsonObject("newer_values"_L1).value("keys"_L1).toArray())
        values.push_back(newerValueFrom(key));
    return values;
}

std::vector<domain::LastWrite> newer_values::lastWritesFrom(const Row &row)
{
    std::vector<domain::LastWrite> writes;
    for (const QJsonValue one : row.jsonObject("newer_values"_L1).value("last_writes"_L1).toArray())
        writes.push_back({.key = one["key"_L1].toString(),
                          .requesterId = QUuid::fromString(one["requester_id"_L1].toString()),
                          .requester = core::personText(one["display_name"_L1].toString(),
                                                        one["email"_L1].toString()),
                          .isCertain = one["is_certain"_L1].toBool()});
    return writes;
}

std::vector<ClaimFacts> newer_values::findForClaims(Transaction &tx, std::span<const api::Job> jobs)
{
    // The subquery keeps PostgreSQL from joining whole tables, because it expects 100 jobs.
    static const QString findFacts = uR"(
        SELECT job.place, facts.*, %2 AS has_plain_keys
        FROM jsonb_to_recordset(:jobs::jsonb) AS job (place integer, secret uuid, request uuid) CROSS JOIN LATERAL (
            SELECT s.version, s.version_created_at, s.missing_at, nullif(s.known_since, '-infinity') AS known_since,
                   (SELECT max(n.finished_at) FROM access_requests n
                    WHERE n.secret_id = s.id AND n.status = 'executed' AND n.finished_at > now() - :lag * interval '1 second'
                      AND n.version_after = s.version) AS written_at,
                   r.target_keys, r.plain_keys, r.created_at, r.kept_since, CASE WHEN r.type = 'patch' THEN r.set_id END AS set_id, %1
            FROM (SELECT sb_secret_id(job.secret) AS id, sb_same_secrets(job.secret) AS same_ids OFFSET 0) AS wanted
            JOIN secrets s ON s.id = wanted.id
            LEFT JOIN access_requests r ON r.id = job.request OFFSET 0) AS facts)"_s.arg(
        changeColumns(), plain_values::isInUse);

    QJsonArray wanted;
    for (std::size_t place = 0; place < jobs.size(); ++place) {
        const api::Job &job = jobs[place];
        if (job.secretId)
            wanted.append(QJsonObject{
                {u"place"_s, static_cast<int>(place)},
                {u"secret"_s, core::toText(*job.secretId)},
                {u"request"_s, job.requestId ? core::toText(*job.requestId) : QJsonValue()}});
    }
    std::vector<ClaimFacts> facts(jobs.size());
    if (wanted.isEmpty())
        return facts;
    for (const auto rows =
             tx.query(findFacts, {{"jobs", jsonText(wanted)}, {"lag", api::maxReplicaLagSeconds}});
         const Row &row : rows) {
        const auto place = static_cast<std::size_t>(row.integer("place"_L1));
        facts.at(place) = claimFactsFrom(row, jobs[place]);
    }
    return facts;
}

ClaimFacts newer_values::findForClaim(Transaction &tx, const api::Job &job)
{
    return findForClaims(tx, {&job, 1}).front();
}

QHash<QUuid, domain::ChangesSince> newer_values::findInSet(Transaction &tx, const QUuid &setId)
{
    static const QString listMembers = uR"(
        SELECT r.id, %1
        FROM access_requests r CROSS JOIN LATERAL (SELECT sb_same_secrets(r.secret_id) AS same_ids OFFSET 0) AS same
        WHERE r.set_id = ? AND (r.status IN ('pending', 'approved')) IS TRUE)"_s.arg(
        changeColumns());

    QHash<QUuid, domain::ChangesSince> found;
    for (const auto rows = tx.query(listMembers, {setId}); const Row &row : rows) {
        if (auto since = changesFrom(row); since.isDeleted || !since.values.empty())
            found.insert(row.uuid("id"_L1), since);
    }
    return found;
}

void newer_values::keepDates(Transaction &tx, const QUuid &correctionId, const QStringList &keys)
{
    static const QString keep = uR"(
        UPDATE access_requests r SET kept_since = (
            SELECT jsonb_object_agg(key, sb_us(sb_first_submitted(earlier.kept_since, earlier.created_at, key)))
            FROM access_requests earlier, jsonb_array_elements_text(?::jsonb) AS kept (key) WHERE earlier.id = r.corrects_id)
        WHERE r.id = ?)"_s;

    tx.execute(keep, {jsonText(keys), correctionId});
}

void newer_values::allowUntil(Transaction &tx, const QUuid &requestId, core::Timestamp until)
{
    static const QString allow =
        u"UPDATE access_requests SET newer_values_shown_until = sb_ts(?) WHERE id = ?"_s;

    tx.execute(allow, {until, requestId});
}

std::optional<core::Timestamp> newer_values::allowedUntil(Transaction &tx, const QUuid &requestId)
{
    static const QString findTime =
        u"SELECT newer_values_shown_until FROM access_requests WHERE id = ?"_s;

    return tx.queryRow(findTime, {requestId}).value().optionalTime("newer_values_shown_until"_L1);
}

QString newer_values::nameOf(Transaction &tx, const QUuid &userId)
{
    static const QString findName =
        u"SELECT coalesce(nullif(display_name, ''), email) AS name FROM users WHERE id = ?"_s;

    return tx.queryRow(findName, {userId}).value().text("name"_L1);
}

void newer_values::nameWriter(Transaction &tx, const QUuid &requestId, const QUuid &writerId,
                              const QString &reason)
{
    static const QString name =
        u"UPDATE access_requests SET overtaken_by = ?, failure_reason = ? WHERE id = ?"_s;

    tx.execute(name, {writerId, reason, requestId});
}

OutdatedKeys newer_values::findOutdatedKeys(Transaction &tx, const QUuid &secretId,
                                            const QStringList &keys, const QUuid &userId)
{
    // A reveal counts from when the agent read the value. Someone who reads a secret every day has
    // a long history, so only their last 100 reads are considered.
    static const QString listKeys = uR"(
        WITH same AS MATERIALIZED (SELECT unnest(sb_same_secrets(:secret::uuid)) AS id),
        revealed AS MATERIALIZED (
            SELECT w.key_name AS key, max(own.finished_at) AS at
            FROM same CROSS JOIN LATERAL (
                SELECT n.id, n.finished_at FROM access_requests n
                WHERE n.secret_id = same.id AND n.status = 'executed' AND (n.type = 'read' AND n.requester_id = :user::uuid) IS TRUE
                ORDER BY n.finished_at DESC LIMIT 100) AS own
            CROSS JOIN LATERAL (SELECT key_name FROM secret_wraps WHERE request_id = own.id AND consumed_by_user IS NOT NULL OFFSET 0) AS w
            WHERE jsonb_exists(:keys::jsonb, w.key_name) GROUP BY w.key_name),
        writes AS MATERIALIZED (
            SELECT n.* FROM same CROSS JOIN LATERAL (
                SELECT finished_at, target_keys, requester_id = :user::uuid AS is_own, status = 'executed' AS is_certain,
                       sb_writes_whole_secret(target_provider_type, target_provider_config, target_keys, %1) AS has_all_keys
                FROM access_requests
                WHERE secret_id = same.id AND (status = 'executed' OR outcome = 'unknown') AND type = 'patch'
                  AND finished_at > (SELECT min(at) FROM revealed) OFFSET 0) AS n)
        SELECT revealed.key, greatest(last.foreign_at, s.changed_in_store_at) AS changed_at,
               (last.foreign_at > greatest(revealed.at, last.own_at)) IS TRUE AS is_certain
        FROM revealed
        CROSS JOIN LATERAL (
            SELECT max(finished_at) FILTER (WHERE NOT is_own) AS foreign_at, max(finished_at) FILTER (WHERE is_own AND is_certain) AS own_at
            FROM writes WHERE has_all_keys OR jsonb_exists(target_keys, revealed.key)
                           OR revealed.key = 'value' AND jsonb_exists(%1, (SELECT provider_type FROM secrets WHERE id = :secret::uuid))) AS last
        JOIN secrets s ON s.id = (SELECT sb_secret_id(:secret::uuid))
        WHERE greatest(last.foreign_at, s.changed_in_store_at) > greatest(revealed.at, last.own_at)
        ORDER BY revealed.key)"_s.arg(typesWithValueKey());

    OutdatedKeys found;
    for (const auto rows =
             tx.query(listKeys, {{"secret", secretId}, {"user", userId}, {"keys", jsonText(keys)}});
         const Row &row : rows) {
        found.keys.append(row.text("key"_L1));
        found.changedAt = std::max(found.changedAt, row.time("changed_at"_L1));
        found.areCertain = found.areCertain && row.flag("is_certain"_L1);
    }
    return found;
}

} // namespace sb::storage
