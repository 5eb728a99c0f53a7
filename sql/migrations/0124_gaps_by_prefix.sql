-- The lint and the messages of watches find the target of a gap by its prefix. They no longer read all targets for each gap.

-- The parts of watched environments that the server cannot see. Only active projects count. `kind` is:
-- - not_discovered: no discovery has listed the place within two days.
-- - not_listed: a discovery could not list this folder or secret.
-- - no_targets: the environment has no target.
-- A place counts only for the environment whose target wins there.
CREATE OR REPLACE VIEW watch_gaps AS
WITH watched AS (
    SELECT w.environment_id FROM environment_watches w
    JOIN environments e ON e.id = w.environment_id JOIN projects p ON p.id = e.project_id WHERE p.status = 'active'),
looks AS (
    SELECT t.id AS target_id, t.environment_id, t.provider_type, coalesce(st.name, t.cluster_name, '') AS cluster_name,
           coalesce(t.kv_mount, d.kv_mount, st.default_mount) AS kv_mount, t.secret_ref_prefix AS claimed,
           d.prefix AS listed, d.not_listed, d.finished_at
    FROM watched JOIN store_targets t USING (environment_id)
    LEFT JOIN stores st ON st.provider_type = t.provider_type AND st.name = coalesce(t.cluster_name, st.name) AND NOT st.is_forgotten
    LEFT JOIN discoveries d ON d.store_id = st.id AND (t.kv_mount IS NULL OR t.kv_mount = coalesce(d.kv_mount, st.default_mount))
                           AND (starts_with(t.secret_ref_prefix, d.prefix) OR starts_with(d.prefix, t.secret_ref_prefix))),
-- A target without a mount also claims the secrets in mounts that nobody has discovered.
mounts AS MATERIALIZED (
    SELECT DISTINCT t.id AS target_id, t.environment_id, t.provider_type, s.store_id, s.cluster_name, s.kv_mount, t.secret_ref_prefix AS claimed
    FROM watched JOIN store_targets t USING (environment_id)
    JOIN secrets s ON s.secret_ref ~>=~ t.secret_ref_prefix AND s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))
    WHERE t.kv_mount IS NULL AND s.provider_type = t.provider_type AND s.cluster_name = coalesce(t.cluster_name, s.cluster_name)
      AND s.status = 'present' AND s.kv_mount IS NOT NULL),
gaps AS (
    SELECT target_id, environment_id, 'not_discovered' AS kind, provider_type, cluster_name, kv_mount, claimed AS place
    FROM looks GROUP BY target_id, environment_id, provider_type, cluster_name, kv_mount, claimed
    HAVING (max(finished_at) > now() - interval '2 days') IS NOT TRUE
    UNION ALL
    SELECT target_id, environment_id, 'not_discovered', provider_type, cluster_name, kv_mount, claimed FROM mounts m
    WHERE CASE WHEN NOT EXISTS (SELECT FROM looks l WHERE (l.target_id, l.cluster_name, l.kv_mount) = (m.target_id, m.cluster_name, m.kv_mount))
               THEN EXISTS (
        SELECT FROM secrets s
        WHERE s.secret_ref ~>=~ m.claimed AND s.secret_ref ~<~ (m.claimed || repeat(chr(1114111), 2))
          AND s.store_id = m.store_id AND s.kv_mount = m.kv_mount AND s.status = 'present'
          AND NOT EXISTS (SELECT FROM store_targets t
                          WHERE t.provider_type = m.provider_type AND length(t.secret_ref_prefix) > length(m.claimed)
                            AND starts_with(s.secret_ref, t.secret_ref_prefix)
                            AND (t.cluster_name IS NULL OR t.cluster_name = m.cluster_name) AND (t.kv_mount IS NULL OR t.kv_mount = m.kv_mount))) END
    UNION ALL
    SELECT target_id, environment_id, 'not_listed', provider_type, cluster_name, kv_mount,
           CASE WHEN starts_with(closed.place, claimed) THEN closed.place ELSE claimed END
    FROM looks l CROSS JOIN LATERAL jsonb_array_elements_text(l.not_listed) AS closed (place)
    WHERE (starts_with(closed.place, claimed) OR right(closed.place, 1) = '/' AND starts_with(claimed, closed.place))
      AND NOT EXISTS (SELECT FROM looks newer
                      WHERE newer.target_id = l.target_id AND newer.cluster_name = l.cluster_name
                        AND newer.kv_mount IS NOT DISTINCT FROM l.kv_mount AND newer.finished_at > l.finished_at
                        AND (starts_with(closed.place, newer.listed) OR starts_with(l.claimed, newer.listed))))
-- A place that a more precise target claims is that of another environment.
SELECT environment_id, kind, provider_type, cluster_name, kv_mount, place FROM gaps g
WHERE g.target_id = (
    SELECT t.id FROM store_targets t
    WHERE t.provider_type = g.provider_type
      AND t.secret_ref_prefix = ANY (ARRAY(SELECT left(g.place, size) FROM unnest((SELECT sb_prefix_lengths())) AS size))
      AND (t.cluster_name IS NULL OR t.cluster_name = g.cluster_name) AND (t.kv_mount IS NULL OR t.kv_mount = g.kv_mount)
    ORDER BY length(t.secret_ref_prefix) DESC, num_nonnulls(t.cluster_name, t.kv_mount) DESC, t.cluster_name IS NULL LIMIT 1)
UNION
SELECT environment_id, 'no_targets', '', '', NULL, '' FROM watched w
WHERE NOT EXISTS (SELECT FROM store_targets t WHERE t.environment_id = w.environment_id);
