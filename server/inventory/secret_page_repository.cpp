#include "server/inventory/secret_page_repository.h"

#include "server/inventory/secret_repository.h"
#include "server/platform/database/id_array.h"
#include "server/projects/secret_name_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

QString secretPlaceColumns()
{
    return uR"(
    s.id, s.provider_type, nullif(s.cluster_name, '') AS cluster_name, s.kv_mount, s.secret_ref,
    s.store_id, sb_store_names(s.store_id) AS store_names,
    s.kv_mount = (SELECT default_mount FROM stores WHERE id = s.store_id) AS is_in_default_mount )"_s;
}

domain::ScopeTarget secretPlaceFrom(const Row &row)
{
    return {.location = {.providerType = row.text("provider_type"_L1),
                         .clusterName = row.optionalText("cluster_name"_L1),
                         .kvMount = row.optionalText("kv_mount"_L1),
                         .effectiveRef = row.text("secret_ref"_L1)},
            .isDefaultMount = row.flag("is_in_default_mount"_L1),
            .storeId = row.optionalUuid("store_id"_L1),
            .storeNames = row.textList("store_names"_L1)};
}

domain::SecretFacts secretFactsFrom(const QJsonObject &facts)
{
    const auto timeOf = [&](QLatin1StringView name) {
        return facts[name].isDouble() ? std::optional(core::Timestamp{facts[name].toInteger()})
                                      : std::nullopt;
    };
    domain::SecretFacts read{.knownAt = timeOf("known_at"_L1),
                             .isAbsent = facts["is_absent"_L1].toBool(),
                             .goneAt = timeOf("gone_at"_L1),
                             .isDeleted = facts["is_deleted"_L1].toBool(),
                             .isUnreadable = facts["is_unreadable"_L1].toBool(),
                             .isOneValue = facts["form"_L1].toString(u"keys"_s) != "keys"_L1,
                             .isBinary = facts["form"_L1].toString() == "binary"_L1,
                             .jsonError = facts["json_error"_L1].toString(),
                             .keys =
                                 facts["key_names"_L1].toString().split(u'\n', Qt::SkipEmptyParts),
                             .keyCount = facts["key_count"_L1].toInt(),
                             .isUnseen = facts["is_unseen"_L1].toBool(),
                             .isChangedOutside = facts["is_changed_outside"_L1].toBool(),
                             .isRefreshing = facts["is_refreshing"_L1].toBool()};
    const QJsonObject times = facts["set_at"_L1].toObject();
    for (auto time = times.begin(); time != times.end(); ++time)
        read.setAt.insert(time.key(), core::Timestamp{time.value().toInteger()});
    return read;
}

std::optional<SecretRow> secret_pages::find(Transaction &tx, const QUuid &id)
{
    static const QString findSecret =
        u"SELECT"_s + secretPlaceColumns() + uR"(, s.labels, s.version,
               CASE WHEN s.missing_at IS NOT NULL THEN 'missing' ELSE s.status END AS state,
               CASE WHEN s.status <> 'unknown' THEN s.last_seen_at END AS last_seen_at,
               s.changed_at, s.changed_outside_at, s.outside_changes, sb_secret_facts(s.id, NULL) AS facts, )"_s +
        secretDateColumns + u',' + hasWaitingChange + u"AS change_waits, "_s +
        secret_names::column(u"s.store_id"_s) + u"FROM secrets s WHERE s.id = sb_secret_id(?)"_s;

    const auto row = tx.queryRow(findSecret, {id});
    if (!row)
        return std::nullopt;
    const domain::ScopeTarget place = secretPlaceFrom(*row);
    SecretRow secret{
        .details = {.id = row->uuid("id"_L1),
                    .location = place.location,
                    .state = api::fromName<api::SecretState>(row->text("state"_L1)).value(),
                    .labels = row->jsonObject("labels"_L1),
                    .version = row->text("version"_L1),
                    .lastSeenAt = row->optionalTime("last_seen_at"_L1),
                    .changedAt = row->optionalTime("changed_at"_L1),
                    .changedOutsideAt = row->optionalTime("changed_outside_at"_L1),
                    .outsideChanges = row->flag("outside_changes"_L1)},
        .place = place,
        .dates = secretDatesFrom(*row),
        .facts = secretFactsFrom(row->jsonObject("facts"_L1)),
        .changeWaits = row->flag("change_waits"_L1)};
    secret.details.secretName =
        secret_names::from(std::span(&*row, 1)).nameOf(secret.details.location);
    return secret;
}

std::optional<domain::SecretDeletion> secret_pages::findDeletion(Transaction &tx, const QUuid &id)
{
    // If an agent has seen the secret since a delete, that delete doesn't explain why it's missing.
    // We also check `missing_at`, because a listing from before the delete can arrive late and
    // advance `last_seen_at`, but it leaves `missing_at` alone.
    static const QString findLatest = uR"(
        SELECT n.id, u.display_name, u.email, n.finished_at, n.status = 'executed' AS is_certain
        FROM access_requests n JOIN users u ON u.id = n.requester_id
        WHERE n.secret_id = ANY (sb_same_secrets(:id)) AND n.deletes_secret AND (n.status = 'executed' OR n.outcome = 'unknown')
          AND n.finished_at >= (SELECT least(s.last_seen_at, s.missing_at) FROM secrets s WHERE s.id = :id)
        ORDER BY n.finished_at DESC LIMIT 1)"_s;

    const auto row = tx.queryRow(findLatest, {{"id", id}});
    if (!row)
        return std::nullopt;
    return domain::SecretDeletion{.requestId = row->uuid("id"_L1),
                                  .requesterName = row->text("display_name"_L1),
                                  .requesterEmail = row->text("email"_L1),
                                  .at = row->time("finished_at"_L1),
                                  .isCertain = row->flag("is_certain"_L1)};
}

QHash<QUuid, domain::ScopeTarget> secret_pages::findPlaces(Transaction &tx, const QSet<QUuid> &ids)
{
    static const QString listPlaces =
        u"SELECT wanted.id AS wanted_id,"_s + secretPlaceColumns() + uR"(
        FROM unnest((SELECT ?::uuid[])) AS wanted (id) JOIN secrets s ON s.id = (SELECT sb_secret_id(wanted.id)))"_s;

    QHash<QUuid, domain::ScopeTarget> places;
    for (const auto rows = tx.query(listPlaces, {arrayOf(ids)}); const Row &row : rows)
        places.insert(row.uuid("wanted_id"_L1), secretPlaceFrom(row));
    return places;
}

std::vector<SecretAtPlace> secret_pages::listNamesakes(Transaction &tx, const QUuid &projectId,
                                                       const QString &environment,
                                                       const QString &name)
{
    // OFFSET makes PostgreSQL start from the project, go to its targets, and then look up each
    // path. A target's prefix may or may not end with a slash.
    static const QString listSecrets = u"SELECT"_s + secretPlaceColumns() + uR"(
        FROM environments e
        CROSS JOIN LATERAL (SELECT * FROM store_targets WHERE environment_id = e.id OFFSET 0) AS t
        CROSS JOIN LATERAL (
            SELECT * FROM secrets
            WHERE provider_type = t.provider_type
              AND secret_ref IN (t.secret_ref_prefix || :name::text, t.secret_ref_prefix || '/' || :name::text) OFFSET 0) AS s
        WHERE e.project_id = :project AND e.name <> :environment AND s.status <> 'unknown'
          AND (t.cluster_name IS NULL OR t.cluster_name = s.cluster_name) AND (t.kv_mount IS NULL OR t.kv_mount = s.kv_mount)
        ORDER BY e.name, s.cluster_name, s.secret_ref, s.id)"_s;

    std::vector<SecretAtPlace> secrets;
    const auto rows = tx.query(
        listSecrets, {{"name", name}, {"project", projectId}, {"environment", environment}});
    secrets.reserve(rows.size());
    for (const Row &row : rows)
        secrets.push_back({.id = row.uuid("id"_L1), .place = secretPlaceFrom(row)});
    return secrets;
}

bool secret_pages::isUnseen(Transaction &tx, const std::optional<QUuid> &storeId,
                            const api::Location &location)
{
    static const QString findDiscovery = uR"(
        SELECT WHERE sb_is_in_discovered_place(:store, :mount, :ref)
                 AND NOT EXISTS (SELECT FROM secrets s WHERE s.store_id = :store AND s.secret_ref = :ref AND s.status = 'present'
                                                         AND (s.kv_mount = :mount) IS NOT FALSE))"_s;

    return tx
        .queryRow(findDiscovery,
                  {{"store", storeId}, {"mount", location.kvMount}, {"ref", location.effectiveRef}})
        .has_value();
}

void secret_pages::setDue(Transaction &tx, const QUuid &id, const api::SecretDueEdit &due)
{
    static const QString setDates =
        u"UPDATE secrets SET own_due_at = sb_ts(?), never_due = ? WHERE id = ?"_s;

    tx.execute(setDates, {due.dueAt, due.neverDue, id});
}

void secret_pages::setWatch(Transaction &tx, const QUuid &id, bool watchesOutsideChanges)
{
    // Turning monitoring off also removes the secret from the list of changed secrets, and clears
    // its warning.
    static const QString setFlag = uR"(
        UPDATE secrets SET outside_changes = :watches, changed_outside_at = CASE WHEN :watches THEN changed_outside_at END
        WHERE id = ?)"_s;

    tx.execute(setFlag, {{"watches", watchesOutsideChanges}, id});
}

bool secret_pages::acknowledge(Transaction &tx, const QUuid &id, core::Timestamp noticedAt,
                               const QUuid &userId)
{
    static const QString endMark = uR"(
        WITH ended AS (
            UPDATE secrets SET changed_outside_at = NULL WHERE id = :id AND changed_outside_at = sb_ts(:noticed) RETURNING id),
        noted AS (
            UPDATE outside_changes c SET acknowledged_by = :user, acknowledged_at = now()
            FROM ended WHERE c.secret_id = ANY (sb_same_secrets(ended.id)) AND sb_secret_id(c.secret_id) = ended.id AND c.noticed_at = sb_ts(:noticed))
        SELECT FROM ended)"_s;

    return tx.queryRow(endMark, {{"id", id}, {"noticed", noticedAt}, {"user", userId}}).has_value();
}

} // namespace sb::storage
