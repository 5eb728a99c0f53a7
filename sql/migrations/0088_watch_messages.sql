-- A message about a watched environment has no request. It keeps its content (domain::WatchReport), so that each attempt sends the same.
ALTER TABLE notification_outbox ALTER COLUMN request_id DROP NOT NULL, ADD COLUMN report jsonb;

ALTER TABLE environment_watches
    -- How urgent each secret and gap was at the last look, so that only what has become more urgent causes a message.
    ADD COLUMN told jsonb NOT NULL DEFAULT '{}',
    ADD COLUMN told_at timestamptz NOT NULL DEFAULT '-infinity';

-- Where the watch of an environment sees nothing (domain::WatchGap).
CREATE VIEW watch_gaps AS
WITH watched AS (
    SELECT w.environment_id FROM environment_watches w
    JOIN environments e ON e.id = w.environment_id JOIN projects p ON p.id = e.project_id WHERE p.status = 'active'),
looks AS (
    SELECT t.id AS target_id, t.environment_id, t.provider_type, coalesce(st.name, t.cluster_name, '') AS cluster_name,
           coalesce(t.kv_mount, d.kv_mount, st.default_mount) AS kv_mount, t.secret_ref_prefix AS claimed,
           d.prefix AS listed, d.not_listed, d.finished_at
    FROM watched JOIN environment_targets t USING (environment_id)
    LEFT JOIN stores st ON st.provider_type = t.provider_type AND st.name = coalesce(t.cluster_name, st.name)
    LEFT JOIN discoveries d ON d.store_id = st.id AND (t.kv_mount IS NULL OR t.kv_mount = coalesce(d.kv_mount, st.default_mount))
                           AND (starts_with(t.secret_ref_prefix, d.prefix) OR starts_with(d.prefix, t.secret_ref_prefix))),
gaps AS (
    SELECT target_id, environment_id, 'not_discovered' AS kind, provider_type, cluster_name, kv_mount, claimed AS place
    FROM looks GROUP BY target_id, environment_id, provider_type, cluster_name, kv_mount, claimed
    HAVING (max(finished_at) > now() - interval '2 days') IS NOT TRUE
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
    SELECT t.id FROM environment_targets t
    WHERE t.provider_type = g.provider_type AND starts_with(g.place, t.secret_ref_prefix)
      AND (t.cluster_name IS NULL OR t.cluster_name = g.cluster_name) AND (t.kv_mount IS NULL OR t.kv_mount = g.kv_mount)
    ORDER BY length(t.secret_ref_prefix) DESC, num_nonnulls(t.cluster_name, t.kv_mount) DESC, t.cluster_name IS NULL LIMIT 1)
UNION
SELECT environment_id, 'no_targets', '', '', NULL, '' FROM watched w
WHERE NOT EXISTS (SELECT FROM environment_targets t WHERE t.environment_id = w.environment_id);

-- The part of a domain::WatchReport that names the environment and its secrets. Each of `listed` has secret_id, state and at.
CREATE FUNCTION sb_watch_report(wanted uuid, listed jsonb[]) RETURNS jsonb LANGUAGE plpgsql STABLE SET timezone = 'UTC' AS $$ BEGIN
    RETURN (
        SELECT jsonb_strip_nulls(jsonb_build_object(
            'environment_id', e.id, 'project_name', p.name, 'environment', e.name, 'environment_type', e.type,
            'secrets', (SELECT jsonb_agg(jsonb_build_object('secret_id', s.id, 'provider_type', s.provider_type, 'cluster_name', s.cluster_name,
                                                            'kv_mount', s.kv_mount, 'secret_ref', s.secret_ref, 'state', one.state, 'at', one.at)
                                         ORDER BY one.at, s.secret_ref, s.id)
                        FROM jsonb_to_recordset(to_jsonb(listed)) AS one (secret_id uuid, state text, at timestamptz)
                        JOIN secrets s ON s.id = one.secret_id)))
        FROM environments e JOIN projects p ON p.id = e.project_id WHERE e.id = wanted);
END $$;
