#include "server/audit/report_repository.h"

#include "server/identity/roles/workflow_ability_repository.h"
#include "server/platform/database/object_rows.h"
#include "server/platform/transactions/audit_event_repository.h"
#include "server/projects/secret_name_repository.h"
#include "shared/api/rule_text.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

QString scopesJson(const std::vector<api::Scope> &scopes)
{
    QStringList objects;
    for (const api::Scope &scope : scopes)
        objects.append(jsonText(scope));
    return u'[' + objects.join(u',') + u']';
}

} // namespace

domain::KeyPage<api::AccessReportRow> reports::grants(Transaction &tx,
                                                      const std::vector<api::Scope> &leftOut,
                                                      const domain::PasswordLogins &passwordLogins,
                                                      const domain::KeyPageRequest &page)
{
    static const QString listGrants = uR"(
        SELECT e.email, e.display_name AS name, e.kind, e.enabled, e.second_factor, e.role_id, r.name AS role, r.permissions,
               coalesce((SELECT string_agg(coalesce('project=' || p.name, part.key || '=' || part.value), ', ' ORDER BY part.key)
                         FROM jsonb_each_text(e.scope) part
                         LEFT JOIN projects p ON p.id = CASE WHEN part.key = 'project_id' AND part.value ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
                                                             THEN part.value::uuid END), '') AS scope,
               e.scope AS bounds,
               coalesce((SELECT p.name FROM projects p
                         WHERE p.id = CASE WHEN e.scope ->> 'project_id' ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'
                                           THEN (e.scope ->> 'project_id')::uuid END), e.scope ->> 'project_id') AS project,
               e.from_groups, e.password_keeps_role,
               coalesce(u.email, a.name, s.name, e.actor) AS granted_by, e.granted_at, e.ends_at, e.last_login_at,
               (SELECT max(q.created_at) FROM access_requests q WHERE q.requester_id = e.user_id) AS last_request_at,
               (SELECT max(v.created_at) FROM approvals v WHERE v.approver_id = e.user_id) AS last_vote_at,
               (SELECT count(*) FROM api_tokens t WHERE t.user_id = e.user_id AND t.trust_id IS NULL AND t.revoked_at IS NULL AND t.expires_at > now()) AS tokens,
               (SELECT count(*) FROM user_trusts t WHERE t.user_id = e.user_id) AS trusts, e.id
        FROM (SELECT g.*, g.granted_by AS actor, h.email, h.display_name, h.kind, h.enabled, h.second_factor, h.last_login_at,
                     g.from_group AND h.enabled AND h.password_hash IS NOT NULL
                     AND (jsonb_exists(:emergency_users::jsonb, h.email)
                          OR :has_passwords::boolean AND NOT (:has_provider::boolean AND EXISTS (
                              SELECT FROM user_identities i WHERE i.user_id = h.id))) AS password_keeps_role
              FROM grant_sources g JOIN users h ON h.id = g.user_id
              WHERE g.scope NOT IN (SELECT jsonb_array_elements(:left_out::jsonb))
                AND (:email::text IS NULL OR (h.email >= :email AND (h.email, g.id) > (:email, ?::uuid)))
              ORDER BY h.email, g.id
              LIMIT ?) e
        JOIN roles r ON r.id = e.role_id)"_s +
                                      joinActors + uR"(
        ORDER BY e.email, e.id)"_s;

    tx.planForTheseValues();
    const auto email = page.after ? std::optional(page.after->at(0)) : std::nullopt;
    const auto id = page.after ? std::optional(page.after->at(1)) : std::nullopt;
    const auto rows =
        tx.query(listGrants, {{"emergency_users", jsonText(passwordLogins.emergencyUsers)},
                              {"has_passwords", passwordLogins.isOn},
                              {"has_provider", passwordLogins.hasProvider},
                              {"left_out", scopesJson(leftOut)},
                              {"email", email},
                              id,
                              page.limit + 1});
    QSet<QUuid> roleIds;
    for (const Row &row : rows)
        roleIds.insert(row.uuid("role_id"_L1));
    const auto abilities = workflowAbilitiesOf(tx, roleIds);
    std::vector<api::AccessReportRow> found;
    found.reserve(rows.size());
    for (const Row &row : rows) {
        api::Scope bounds;
        readColumn(row, "bounds"_L1, bounds);
        found.push_back(objectFrom<api::AccessReportRow>(row));
        found.back().whereText =
            bounds.empty() ? u"Everywhere"_s : api::whereText(bounds, row.text("project"_L1));
        abilities.value(row.uuid("role_id"_L1)).copyTo(found.back());
    }
    return keyPageOf(std::move(found), page.limit, [](const api::AccessReportRow &last) {
        return QStringList{last.email, core::toText(last.id)};
    });
}

std::vector<ReportedGroupRole> reports::groupRoles(Transaction &tx,
                                                   const std::vector<api::Scope> &leftOut)
{
    static const QString listGroupRoles = uR"(
        SELECT g.group_name, g.role_id, r.name AS role, g.scope, p.name AS project
        FROM group_roles g JOIN roles r ON r.id = g.role_id LEFT JOIN projects p ON p.id::text = g.scope ->> 'project_id'
        WHERE g.scope NOT IN (SELECT jsonb_array_elements(:left_out::jsonb))
        ORDER BY g.group_name, r.name, g.scope)"_s;

    std::vector<ReportedGroupRole> all;
    for (const auto rows = tx.query(listGroupRoles, {{"left_out", scopesJson(leftOut)}});
         const Row &row : rows) {
        all.push_back({.group = row.text("group_name"_L1),
                       .roleId = row.uuid("role_id"_L1),
                       .role = row.text("role"_L1),
                       .project = row.text("project"_L1)});
        readColumn(row, "scope"_L1, all.back().scope);
    }
    addWorkflowAbilities(tx, all, &ReportedGroupRole::roleId);
    return all;
}

DoubtfulAccounts reports::doubtfulAccounts(Transaction &tx)
{
    static const QString findAccounts = uR"(
        SELECT (SELECT jsonb_agg(DISTINCT h.email ORDER BY h.email) FROM users_with_too_many_groups t JOIN users h ON h.id = t.user_id
                WHERE h.enabled) AS with_too_many_groups,
               (SELECT jsonb_agg(h.email ORDER BY h.email) FROM scim_users s JOIN users h ON h.id = s.user_id
                WHERE h.enabled AND NOT s.active AND EXISTS (SELECT FROM scim_tokens WHERE revoked_at IS NULL)) AS deactivated,
               (SELECT jsonb_agg(DISTINCT h.email ORDER BY h.email)
                FROM user_groups i JOIN group_roles r USING (group_name) JOIN users h ON h.id = i.user_id
                WHERE h.enabled AND NOT EXISTS (SELECT FROM grant_sources g WHERE g.user_id = h.id AND g.role_id = r.role_id
                                                AND g.scope = r.scope AND g.ends_at IS NULL)) AS regaining,
               (SELECT jsonb_agg(DISTINCT h.email ORDER BY h.email)
                FROM scim_members m JOIN scim_users s ON s.id = m.scim_user_id JOIN users h ON h.id = s.user_id
                JOIN scim_groups g ON g.id = m.group_id
                WHERE m.is_suspended AND s.active AND h.enabled AND EXISTS (SELECT FROM scim_tokens WHERE revoked_at IS NULL)
                  AND coalesce(g.external_id, g.display_name) IN (SELECT group_name FROM group_roles)
                  AND NOT EXISTS (SELECT FROM user_identities i WHERE i.user_id = h.id AND i.groups <> '[]')) AS unconfirmed)"_s;

    const Row row = tx.queryRow(findAccounts).value();
    return {.withTooManyGroups = row.textList("with_too_many_groups"_L1),
            .deactivated = row.textList("deactivated"_L1),
            .regaining = row.textList("regaining"_L1),
            .unconfirmed = row.textList("unconfirmed"_L1)};
}

domain::Page<api::RequestReportRow> reports::requests(Transaction &tx, const ReportFilter &filter,
                                                      const domain::PageRequest &page)
{
    // We use subqueries because with a join, PostgreSQL might scan a whole table for every page.
    static const QString listRequests = uR"(
        SELECT r.id, r.created_at, (SELECT u.email FROM users u WHERE u.id = r.requester_id) AS requester, r.type,
               coalesce((SELECT p.name FROM projects p WHERE p.id = r.project_id), r.project_id::text) AS project,
               r.environment, r.environment_type, r.target_provider_type AS provider, r.cluster_name AS store, r.kv_mount,
               r.effective_ref AS secret, r.target_keys AS keys,
               (r.type = 'read' AND r.target_keys = '[]') OR r.target_provider_config @> '{"wholeValue": true}'
                   OR r.deletes_secret OR r.restores_secret AS all_keys, r.deletes_secret, r.restores_secret,
               nullif(r.removed_keys, '[]') AS removed_keys, r.justification, r.ticket, r.workflow_name AS workflow, v.votes, r.status, r.outcome,
               r.decided_at, r.finished_at, r.version_before, r.version_after,
               CASE WHEN r.type = 'read' THEN (SELECT min(w.consumed_at) FROM secret_wraps w
                                               WHERE w.request_id = r.id AND w.consumed_by_user IS NOT NULL) END AS revealed_at,
               r.access_request_id, r.min_approvers = 0 AND r.access_request_id IS NULL AS no_approver,
               v.has_own OR m.user_id = r.requester_id AS self_approved,
               m.emergency_by, m.reason AS emergency_reason, m.reviewed_by, m.reviewed_at, m.review_comment, r.store_id,
               d.database_users, d.database_users_removed_at, )"_s +
                                        secret_names::column(u"r.store_id"_s) + uR"(
        FROM (SELECT * FROM access_requests
              WHERE (:project::uuid IS NULL OR project_id = :project) AND (:type::text IS NULL OR environment_type = :type)
                AND (:since::bigint IS NULL OR created_at >= sb_ts(:since))
                AND (:until::bigint IS NULL OR created_at < sb_ts(:until))
                AND (:after::bigint IS NULL OR (created_at, id) < (sb_ts(:after), ?::uuid))
              ORDER BY created_at DESC, id DESC
              LIMIT ?) r
        CROSS JOIN LATERAL (
            SELECT json_agg(json_build_object('voter', (SELECT u.email FROM users u WHERE u.id = a.approver_id), 'decision', a.decision,
                                              'at', a.created_at, 'counts', a.counted) ORDER BY a.created_at, a.id) AS votes,
                   bool_or(a.approver_id = r.requester_id AND a.decision = 'approve' AND a.counted) AS has_own
            FROM approvals a WHERE a.request_id = r.id) v
        CROSS JOIN LATERAL (
            SELECT jsonb_agg(u.username ORDER BY u.created_at) AS database_users,
                   CASE WHEN bool_and(u.removed_at IS NOT NULL) THEN max(u.removed_at) END AS database_users_removed_at
            FROM database_users u WHERE r.target_provider_type = 'vault-db' AND u.request_id = r.id) d
        LEFT JOIN LATERAL (
            SELECT e.*, (SELECT u.email FROM users u WHERE u.id = e.user_id) AS emergency_by,
                   (SELECT u.email FROM users u WHERE u.id = e.reviewer_id) AS reviewed_by
            FROM emergencies e WHERE r.is_emergency AND e.request_id = r.id LIMIT 1) m ON true
        ORDER BY r.created_at DESC, r.id DESC)"_s;

    tx.planForTheseValues();
    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    const auto rows = tx.query(listRequests, {{"project", filter.projectId},
                                              {"type", filter.environmentType},
                                              {"since", filter.since},
                                              {"until", filter.until},
                                              {"after", afterTime},
                                              afterId,
                                              page.limit + 1});
    domain::Page<api::RequestReportRow> found;
    found.items.reserve(rows.size());
    const api::SecretNames names = secret_names::from(rows);
    for (const Row &row : rows) {
        if (std::ssize(found.items) == page.limit) {
            found.next = {found.items.back().createdAt, found.items.back().id};
            break;
        }
        auto &request = found.items.emplace_back(objectFrom<api::RequestReportRow>(row));
        request.secretName = names.nameOf({.providerType = request.provider,
                                           .clusterName = request.store,
                                           .kvMount = request.kvMount,
                                           .effectiveRef = request.secret},
                                          row.optionalUuid("store_id"_L1));
    }
    return found;
}

QDate reports::archivedBefore(Transaction &tx)
{
    static const QString findLatest = uR"(
        SELECT max(metadata ->> 'before') AS day FROM audit_events WHERE action = ? AND metadata -> 'requests' <> '0')"_s;

    return QDate::fromString(tx.queryRow(findLatest, {archiveAction}).value().text("day"_L1),
                             Qt::ISODate);
}

std::optional<std::pair<core::Timestamp, core::Timestamp>>
reports::lostPeriod(Transaction &tx, const ReportFilter &filter)
{
    static const QString findLosses = uR"(
        SELECT sb_us(min(began)) AS began, sb_us(max(ended)) AS ended
        FROM (SELECT coalesce((metadata ->> 'last_event_at')::timestamptz, occurred_at) AS began, occurred_at AS ended
              FROM audit_events WHERE action = ? AND metadata -> 'kept_open' = 'false' OFFSET 0) AS loss
        WHERE (:since::bigint IS NULL OR sb_us(ended) > :since) AND (:until::bigint IS NULL OR sb_us(began) < :until))"_s;

    const Row row =
        tx.queryRow(findLosses, {restoreAction, {"since", filter.since}, {"until", filter.until}})
            .value();
    if (row.isNull("ended"_L1))
        return std::nullopt;
    return std::pair(row.time("began"_L1), row.time("ended"_L1));
}

bool reports::hasRecentEvent(Transaction &tx, const QString &actor, const QString &action,
                             const QJsonObject &filter)
{
    // Compare only the filter's members, because the audit trail adds metadata of its own, such as
    // the token's name.
    static const QString findEvent = uR"(
        SELECT FROM audit_events
        WHERE action = ? AND occurred_at > now() - interval '1 hour' AND actor = ? AND status = 'success'
          AND (SELECT coalesce(jsonb_object_agg(key, value), '{}') FROM jsonb_each(metadata)
               WHERE key IN ('project_id', 'environment_type', 'since', 'until', 'user_id')) = ?::jsonb
        LIMIT 1)"_s;

    return tx.queryRow(findEvent, {action, actor, jsonText(filter)}).has_value();
}

} // namespace sb::storage
