#include "server/projects/environment_repository.h"

#include "server/platform/database/conditions.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"
#include "server/platform/database/scope_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QHash>

namespace sb::storage {

using namespace Qt::StringLiterals;
using api::Environment;
using api::EnvironmentTarget;

namespace {

const QString selectClaim =
    u"SELECT e.project_id, e.name, e.type, w.max_age_seconds, "
    "(SELECT p.name FROM projects p WHERE p.id = e.project_id) AS project_name, "_s +
    columnsOf<EnvironmentTarget>(u"t"_s) +
    u" FROM store_targets t"
    " JOIN environments e ON e.id = t.environment_id"
    " LEFT JOIN environment_watches w ON w.environment_id = e.id "_s;

/// Selects the targets of an environment as one array, in a fixed order.
const QString selectEnvironment = u"SELECT "_s + columnsOf<Environment>(u"e"_s) + uR"(,
           coalesce((SELECT jsonb_agg(t ORDER BY t.provider_type, t.secret_ref_prefix, t.cluster_name, t.kv_mount)
                     FROM environment_targets t WHERE t.environment_id = e.id), '[]'::jsonb) AS targets,
           w.max_age_seconds, w.outside_changes, w.notification_channels
    FROM environments e LEFT JOIN environment_watches w ON w.environment_id = e.id )"_s;

/// SQL version of domain::maySeeEnvironment.
const QString isEnvironmentVisible = uR"(
        EXISTS (SELECT FROM jsonb_array_elements(?::jsonb) AS held (scope)
                WHERE coalesce(held.scope ->> 'project_id', e.project_id::text) = e.project_id::text
                  AND coalesce(held.scope ->> 'environment', e.name) = e.name))"_s;

const QString raiseRevision = u"UPDATE environments SET revision = revision + 1 WHERE id = ?"_s;

Environment environmentFrom(const Row &row)
{
    auto environment = objectFrom<Environment>(row);
    readColumn(row, "targets"_L1, environment.targets);
    if (!row.isNull("max_age_seconds"_L1))
        environment.watch = objectFrom<api::WatchRule>(row);
    return environment;
}

std::optional<Environment> environmentFrom(const std::optional<Row> &row)
{
    return row ? std::optional(environmentFrom(*row)) : std::nullopt;
}

std::vector<Environment> environmentsFrom(const std::vector<Row> &rows)
{
    std::vector<Environment> environments;
    environments.reserve(rows.size());
    for (const Row &row : rows)
        environments.push_back(environmentFrom(row));
    return environments;
}

std::vector<domain::EnvironmentClaim> claimsFrom(const std::vector<Row> &rows)
{
    std::vector<domain::EnvironmentClaim> claims;
    claims.reserve(rows.size());
    for (const Row &row : rows) {
        claims.push_back(
            {.projectId = row.uuid("project_id"_L1),
             .environment = row.text("name"_L1),
             .target = objectFrom<EnvironmentTarget>(row),
             .environmentType = api::fromName<api::EnvironmentType>(row.text("type"_L1)).value(),
             .maxAgeSeconds = row.integer("max_age_seconds"_L1),
             .projectName = row.text("project_name"_L1)});
    }
    return claims;
}

} // namespace

bool environments::lockExisting(Transaction &tx, const QUuid &id)
{
    static const QString lockEnvironmentKey =
        u"SELECT FROM environments WHERE id = ? FOR KEY SHARE"_s;
    return tx.queryRow(lockEnvironmentKey, {id}).has_value();
}

std::vector<domain::EnvironmentClaim> environments::listClaimsOn(Transaction &tx,
                                                                 const QStringList &secretRefs)
{
    // Looks up each reference's prefixes, because comparing every reference with every target is
    // slow.
    static const QString listTargets = selectClaim + uR"(
        WHERE t.secret_ref_prefix = ANY (ARRAY(
            SELECT DISTINCT left(secret.ref, used.size)
            FROM jsonb_array_elements_text(?::jsonb) AS secret (ref), unnest(sb_prefix_lengths()) AS used (size)))
        ORDER BY t.id)"_s;

    return claimsFrom(tx.query(listTargets, {jsonText(secretRefs)}));
}

std::vector<domain::EnvironmentClaim> environments::listAllClaims(Transaction &tx)
{
    static const QString listTargets = selectClaim + u"ORDER BY t.id"_s;

    return claimsFrom(tx.query(listTargets));
}

std::vector<domain::EnvironmentClaim> environments::listClaimsForFolder(Transaction &tx,
                                                                        const QString &folder)
{
    static const QString listTargets = selectClaim + uR"(
        WHERE t.id = ANY (ARRAY(
            SELECT id FROM environment_targets
            WHERE starts_with(lower(secret_ref_prefix COLLATE "C"), :folder) OR starts_with(:folder, lower(secret_ref_prefix COLLATE "C"))
            UNION
            SELECT min(id::text COLLATE "C")::uuid FROM environment_targets
            GROUP BY provider_type, kv_mount, cluster_name))
        ORDER BY t.id)"_s;

    return claimsFrom(tx.query(listTargets, {{"folder", folder.toLower()}}));
}

EnvironmentTarget environments::withTodaysName(Transaction &tx, EnvironmentTarget target)
{
    static const QString findName = uR"(
        SELECT s.name FROM store_aliases a JOIN stores s ON s.id = a.store_id WHERE a.provider_type = ? AND a.name = ?)"_s;

    if (const auto row = target.clusterName
                             ? tx.queryRow(findName, {target.providerType, target.clusterName})
                             : std::nullopt)
        target.clusterName = row->text("name"_L1);
    return target;
}

bool environments::differOnlyInStoreNames(Transaction &tx, std::vector<EnvironmentTarget> before,
                                          std::vector<EnvironmentTarget> after)
{
    if (before.size() != after.size())
        return false;
    std::erase_if(before,
                  [&](const EnvironmentTarget &target) { return std::erase(after, target) > 0; });
    for (EnvironmentTarget &target : before) {
        // Treat a missing store name as the empty alias, which the store `default` has. We
        // don't do this for `after`, because removing the name from a target extends it to other
        // stores.
        target.clusterName = target.clusterName.value_or(QString());
        target = withTodaysName(tx, target);
    }
    for (EnvironmentTarget &target : after)
        target = withTodaysName(tx, target);
    return std::ranges::is_permutation(before, after);
}

std::optional<Environment> environments::find(Transaction &tx, const QUuid &id)
{
    static const QString findEnvironment = selectEnvironment + u"WHERE e.id = ?"_s;

    return environmentFrom(tx.queryRow(findEnvironment, {id}));
}

std::optional<Environment> environments::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockEnvironment = u"SELECT FROM environments WHERE id = ? FOR UPDATE"_s;

    // Read in a separate statement, so that we see any targets that were replaced while we waited
    // for the lock.
    if (!tx.queryRow(lockEnvironment, {id}))
        return std::nullopt;
    return find(tx, id);
}

std::vector<Environment> environments::listAll(Transaction &tx)
{
    // With thousands of environments, one query for all targets is much faster than one query per
    // environment.
    static const QString listTargets =
        u"SELECT t.environment_id, "_s + columnsOf<EnvironmentTarget>(u"t"_s) + uR"(
        FROM environment_targets t
        ORDER BY t.provider_type, t.secret_ref_prefix, t.cluster_name, t.kv_mount)"_s;
    static const QString listEnvironments = u"SELECT "_s + columnsOf<Environment>(u"e"_s) +
                                            u" FROM environments e ORDER BY e.project_id, e.name"_s;

    const auto targets = tx.query(listTargets);
    auto environments = objectsFrom<Environment>(tx.query(listEnvironments));
    QHash<QUuid, Environment *> byId;
    for (Environment &environment : environments)
        byId.insert(environment.id, &environment);
    for (const Row &row : targets) {
        // In a write transaction, each query has its own snapshot, so the environment may have been
        // deleted in between.
        if (Environment *owner = byId.value(row.uuid("environment_id"_L1)))
            owner->targets.push_back(objectFrom<EnvironmentTarget>(row));
    }
    return environments;
}

std::vector<Environment> environments::listInProjects(Transaction &tx,
                                                      const std::vector<QUuid> &projectIds)
{
    static const QString listEnvironments =
        selectEnvironment + u"WHERE e.project_id = ANY (?::uuid[]) ORDER BY e.project_id, e.name"_s;

    return environmentsFrom(tx.query(listEnvironments, {arrayOf(projectIds)}));
}

domain::KeyPage<Environment> environments::page(Transaction &tx,
                                                const std::vector<domain::Scope> &scopes,
                                                const std::optional<QUuid> &projectId,
                                                const domain::KeyPageRequest &page)
{
    static const QString pageOfEnvironments =
        selectEnvironment + u"WHERE %1 ORDER BY e.project_id, e.name LIMIT ?"_s;

    Conditions wanted;
    wanted.add(isEnvironmentVisible, {scopesText(scopes)});
    wanted.addIfSet(u"e.project_id = ?"_s, projectId);
    if (page.after)
        wanted.add(u"(e.project_id, e.name) > (?::uuid, ?::text)"_s,
                   {page.after->at(0), page.after->at(1)});
    // Read one more row than requested, to detect a next page.
    wanted.values.emplace_back(page.limit + 1);
    const auto rows = tx.query(pageOfEnvironments.arg(wanted.sql), wanted.values);
    return keyPageOf(environmentsFrom(rows), page.limit, [](const Environment &last) {
        return QStringList{core::toText(last.projectId), last.name};
    });
}

bool environments::insert(Transaction &tx, const Environment &environment)
{
    static const QString insertEnvironment =
        insertInto<Environment>(u"environments"_s) + u" ON CONFLICT DO NOTHING"_s;

    return tx.execute(insertEnvironment, newRowOf(environment)) == 1;
}

void environments::remove(Transaction &tx, const QUuid &id)
{
    static const QString deleteEnvironment = u"DELETE FROM environments WHERE id = ?"_s;

    tx.execute(deleteEnvironment, {id});
}

void environments::setType(Transaction &tx, const QUuid &id, api::EnvironmentType type)
{
    static const QString changeType =
        u"UPDATE environments SET type = ?, revision = revision + 1 WHERE id = ?"_s;

    tx.execute(changeType, {api::toName(type), id});
}

std::vector<std::pair<QString, domain::WatchGap>>
environments::listWatchGaps(Transaction &tx, domain::WatchOrigin origin)
{
    // If no watch has this origin, the EXISTS avoids searching for the gaps of all other watches.
    static const QString listGaps = uR"(
        SELECT * FROM (
            SELECT g.*, p.name || '/' || e.name AS name,
                   row_number() OVER (PARTITION BY e.id ORDER BY g.kind, g.provider_type, g.cluster_name, g.kv_mount, g.place) AS nth
            FROM watch_gaps g JOIN environments e ON e.id = g.environment_id JOIN projects p ON p.id = e.project_id
            WHERE (SELECT is_by_protect = :by_protect FROM environment_watches WHERE environment_id = e.id)) AS gaps
        WHERE nth <= 100 AND EXISTS (SELECT FROM environment_watches WHERE is_by_protect = :by_protect)
        ORDER BY name, nth)"_s;

    std::vector<std::pair<QString, domain::WatchGap>> gaps;
    const auto rows = tx.query(listGaps, {{"by_protect", origin == domain::WatchOrigin::Protect}});
    gaps.reserve(rows.size());
    for (const Row &row : rows)
        gaps.emplace_back(row.text("name"_L1), objectFrom<domain::WatchGap>(row));
    return gaps;
}

domain::UnwatchedEnvironments environments::findUnwatched(Transaction &tx,
                                                          const std::vector<domain::Scope> &scopes)
{
    static const QString listUnwatched = uR"(
        SELECT p.name || '/' || e.name AS name, count(*) OVER () AS total
        FROM environments e JOIN projects p ON p.id = e.project_id LEFT JOIN environment_watches w ON w.environment_id = e.id
        WHERE p.status = 'active' AND w.outside_changes IS NOT TRUE AND %1
        ORDER BY e.type <> 'prod', 1 LIMIT 3)"_s.arg(isEnvironmentVisible);

    domain::UnwatchedEnvironments unwatched;
    for (const auto rows = tx.query(listUnwatched, {scopesText(scopes)}); const Row &row : rows) {
        unwatched.firstNames.append(row.text("name"_L1));
        unwatched.count = row.integer("total"_L1);
    }
    return unwatched;
}

bool environments::noticesOutsideChanges(Transaction &tx, const QUuid &projectId,
                                         const QString &name)
{
    static const QString findWatch = uR"(
        SELECT FROM environments e JOIN environment_watches w ON w.environment_id = e.id
        WHERE e.project_id = ? AND e.name = ? AND w.outside_changes)"_s;

    return tx.queryRow(findWatch, {projectId, name}).has_value();
}

void environments::setWatch(Transaction &tx, const QUuid &id,
                            const std::optional<api::WatchRule> &watch)
{
    static const QString deleteWatch =
        u"DELETE FROM environment_watches WHERE environment_id = ?"_s;
    static const QString storeWatch = uR"(
        INSERT INTO environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels)
        VALUES (?, ?, ?, ?::jsonb)
        ON CONFLICT (environment_id) DO UPDATE
        SET max_age_seconds = excluded.max_age_seconds, outside_changes = excluded.outside_changes,
            notification_channels = excluded.notification_channels, is_by_protect = false)"_s;

    tx.execute(raiseRevision, {id});
    if (watch)
        tx.execute(storeWatch, {id, watch->maxAgeSeconds, watch->outsideChanges,
                                jsonText(watch->notificationChannels)});
    else
        tx.execute(deleteWatch, {id});
}

void environments::lockClaims(Transaction &tx)
{
    static const QString lockTargets =
        u"SELECT pg_advisory_xact_lock(hashtextextended('environment targets', 0))"_s;

    (void)tx.query(lockTargets);
}

void environments::replaceTargets(Transaction &tx, const QUuid &id,
                                  const std::vector<EnvironmentTarget> &targets)
{
    static const QString deleteTargets =
        u"DELETE FROM environment_targets WHERE environment_id = ?"_s;
    static const QString insertTarget = uR"(
        INSERT INTO environment_targets (environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix)
        VALUES (?, ?, ?, ?, ?))"_s;

    tx.execute(raiseRevision, {id});
    tx.execute(deleteTargets, {id});
    for (const EnvironmentTarget &target : targets)
        tx.execute(insertTarget, {id, target.providerType, target.clusterName, target.kvMount,
                                  target.secretRefPrefix});
}

void environments::advanceProtectedRevision(Transaction &tx, const Environment &environment)
{
    static const QString advance =
        u"UPDATE made_environments SET revision = revision + 1 WHERE environment_id = ? AND revision + 1 = ?"_s;

    tx.execute(advance, {environment.id, environment.revision});
}

} // namespace sb::storage
