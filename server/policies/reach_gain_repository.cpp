#include "server/policies/reach_gain_repository.h"

#include "server/platform/common/scope_match.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// A default mount's store is NULL if it matches any store. A grant for a project or environment
/// gains nothing unless it names a mount, because it already covered their targets in every mount.
const QString listGains = uR"(
    WITH defaults (store, mount, since) AS (
        SELECT st.name, st.default_mount, st.default_mount_since FROM stores st
        WHERE st.default_mount_since > now() - interval '30 days'
          AND EXISTS (SELECT FROM secrets s WHERE s.provider_type = st.provider_type AND s.first_seen_at < st.default_mount_since
                                              AND (s.store_id = st.id) IS NOT FALSE)),
    grants (holder, role_id, scope, created_at) AS (
        SELECT u.email, g.role_id, g.scope, g.granted_at FROM user_roles g JOIN users u ON u.id = g.user_id
        WHERE g.scope <> '{}' AND NOT g.from_group
        UNION ALL SELECT 'group ' || group_name, role_id, scope, created_at FROM group_roles),
    rules (kind, name, holder, scope, created_at) AS (
        SELECT 'policy', name, NULL, selector, created_at FROM policy_rules WHERE enabled AND jsonb_exists(selector, 'kv_mount')
        UNION ALL
        SELECT 'target', p.name || '/' || e.name, NULL,
               jsonb_strip_nulls(jsonb_build_object('cluster_name', t.cluster_name, 'kv_mount', t.kv_mount,
                                                    'secret_ref_prefix', nullif(t.secret_ref_prefix, ''))), e.created_at
        FROM environment_targets t JOIN environments e ON e.id = t.environment_id JOIN projects p ON p.id = e.project_id
        WHERE t.kv_mount IS NOT NULL
        UNION ALL
        SELECT 'grant', r.name, g.holder, g.scope, g.created_at FROM grants g JOIN roles r ON r.id = g.role_id
        WHERE g.scope <> '{}' AND (jsonb_exists(g.scope, 'kv_mount') OR NOT jsonb_exists_any(g.scope, '{project_id,environment,environment_type}')))
    SELECT r.kind, r.name, CASE WHEN p.name IS NULL THEN r.scope ELSE r.scope - 'project_id' || jsonb_build_object('project', p.name) END AS scope,
           jsonb_agg(DISTINCT r.holder) FILTER (WHERE r.holder IS NOT NULL) AS holders,
           jsonb_agg(DISTINCT d.mount) FILTER (WHERE d.mount IS NOT NULL) AS mounts
    FROM rules r JOIN defaults d ON r.created_at < d.since
     AND (r.scope ->> 'provider_type' = 'vault' AND r.scope ->> 'cluster_name' = d.store AND r.scope ->> 'kv_mount' = d.mount) IS NOT FALSE
    LEFT JOIN projects p ON p.id::text = r.scope ->> 'project_id'
    GROUP BY r.kind, r.name, r.scope, p.name
    ORDER BY r.kind = 'grant', r.kind, r.name, p.name, r.scope::text)"_s;

} // namespace

std::vector<domain::ReachGain> reach_gains::listRecent(Transaction &tx)
{
    std::vector<domain::ReachGain> gains;
    const auto rows = tx.query(listGains);
    gains.reserve(rows.size());
    for (const Row &row : rows)
        gains.push_back({.kind = row.text("kind"_L1),
                         .name = row.text("name"_L1),
                         .scope = domain::scopeFromStored(row.jsonObject("scope"_L1)),
                         .holders = row.textList("holders"_L1),
                         .mounts = row.textList("mounts"_L1)});
    return gains;
}

} // namespace sb::storage
