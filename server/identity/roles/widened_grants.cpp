#include "server/identity/roles/widened_grants.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// The main query. It must follow a CTE named `held` that lists grants as (holder, role_id, scope).
const QString selectWidenedGrants = uR"(
    SELECT held.holder, r.name AS role, p.name AS project, held.scope ->> 'environment' AS environment
    FROM held
    JOIN roles r ON r.id = held.role_id
    LEFT JOIN projects p ON p.id::text = held.scope ->> 'project_id'
    WHERE jsonb_exists_any(held.scope, '{project_id,environment}') AND NOT jsonb_exists(held.scope, 'kv_mount')
      AND (jsonb_exists_any(r.permissions, '{secret.request,secret.approve,secret.list}')
           OR EXISTS (SELECT FROM workflow_definitions w WHERE w.approver_role_id = r.id))
      AND EXISTS (
        SELECT FROM environments e JOIN environment_targets t ON t.environment_id = e.id
        WHERE t.provider_type = 'vault' AND coalesce(held.scope ->> 'provider_type', 'vault') = 'vault'
          AND coalesce(held.scope ->> 'project_id', e.project_id::text) = e.project_id::text
          AND coalesce(held.scope ->> 'environment', e.name) = e.name
          AND coalesce(held.scope ->> 'cluster_name' = t.cluster_name, true)
          AND coalesce(starts_with(held.scope ->> 'secret_ref_prefix', t.secret_ref_prefix)
                       OR starts_with(t.secret_ref_prefix, held.scope ->> 'secret_ref_prefix'), true))
    ORDER BY held.holder, r.name, p.name, environment)"_s;

void append(std::vector<WidenedGrants> &gains, const std::vector<Row> &rows, bool isGroup)
{
    for (const Row &row : rows)
        gains.push_back({.holder = row.text("holder"_L1),
                         .isGroup = isGroup,
                         .role = row.text("role"_L1),
                         .project = row.text("project"_L1),
                         .environment = row.text("environment"_L1)});
}

} // namespace

std::vector<WidenedGrants> listReachGains(Transaction &tx)
{
    static const QString inspectSchema = uR"(
        SELECT to_regclass('group_roles') IS NOT NULL AS has_groups,
               EXISTS (SELECT FROM pg_class c
                       WHERE c.oid = to_regclass('access_requests') AND pg_has_role(c.relowner, 'USAGE')
                         AND NOT EXISTS (SELECT FROM pg_attribute a
                                         WHERE a.attrelid = c.oid AND a.attname = 'is_owned')) AS is_before)"_s;
    // The first release's schema has no `from_group` column, so we read it through to_jsonb(),
    // which gives NULL if it's missing.
    static const QString listOfUsers = uR"(
        WITH held AS (
            SELECT u.email AS holder, g.role_id, g.scope
            FROM user_roles g JOIN users u ON u.id = g.user_id
            WHERE NOT coalesce((to_jsonb(g) ->> 'from_group')::boolean, false)))"_s +
                                       selectWidenedGrants;
    static const QString listOfGroups =
        u"WITH held AS (SELECT group_name AS holder, role_id, scope FROM group_roles)"_s +
        selectWidenedGrants;

    std::vector<WidenedGrants> gains;
    const Row schema = tx.queryRow(inspectSchema).value();
    if (!schema.flag("is_before"_L1))
        return gains;
    append(gains, tx.query(listOfUsers), false);
    if (schema.flag("has_groups"_L1))
        append(gains, tx.query(listOfGroups), true);
    return gains;
}

} // namespace sb::storage
