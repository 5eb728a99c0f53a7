-- The columns are those of domain::KnownState. Earlier servers took a tag or a return for a new value, so no age counts as exact until
-- an agent tells the time of its version.
ALTER TABLE secrets
    ADD COLUMN version_created_at timestamptz,
    ADD COLUMN has_older_value boolean NOT NULL DEFAULT false,
    ADD COLUMN is_age_exact boolean NOT NULL DEFAULT false,
    -- When an agent has last found a version that the server did not expect, with or without a watch.
    ADD COLUMN other_version_at timestamptz;

-- By the rule of domain::dueOf.
CREATE OR REPLACE VIEW due_secrets AS
SELECT * FROM (
    SELECT s.id AS secret_id, e.environment_id,
           coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                    least(s.expires_at_source,
                          coalesce(s.changed_at, s.first_seen_at) + nullif(w.max_age_seconds, 0) * interval '1 second')) AS due_at
    FROM secrets s LEFT JOIN secret_environments e ON e.secret_id = s.id LEFT JOIN environment_watches w USING (environment_id)
    WHERE s.status = 'present' AND NOT s.never_due) AS dated
WHERE due_at IS NOT NULL;

-- For an executed patch: the age and the own date of its secret, before and after it. Its undo needs them.
ALTER TABLE access_requests ADD COLUMN replaced_dates jsonb;

UPDATE secrets s SET has_older_value = true
FROM access_requests r JOIN secrets named ON named.id = r.secret_id
WHERE s.id = coalesce(named.merged_into, named.id) AND r.type = 'patch' AND r.status = 'executed' AND r.version_after = s.version
  AND (r.undoes_id IS NOT NULL OR r.removed_keys @> r.target_keys);

CREATE OR REPLACE FUNCTION sb_watch_message(wanted uuid, listed jsonb[]) RETURNS jsonb LANGUAGE plpgsql STABLE SET TimeZone = 'UTC' AS $$ BEGIN
    RETURN (
        SELECT jsonb_strip_nulls(jsonb_build_object(
            'environment_id', e.id, 'project_name', p.name, 'environment', e.name, 'environment_type', e.type,
            'secrets', (SELECT jsonb_agg(jsonb_build_object('secret_id', s.id, 'provider_type', s.provider_type, 'cluster_name', s.cluster_name,
                                                            'kv_mount', s.kv_mount, 'secret_ref', s.secret_ref, 'state', one.state, 'at', one.at,
                                                            'least_age_since',
                                                            CASE WHEN NOT s.is_age_exact AND s.own_due_at IS NULL AND one.at IS DISTINCT FROM s.expires_at_source
                                                                 THEN coalesce(s.changed_at, s.first_seen_at) END)
                                         ORDER BY one.at, s.secret_ref, s.id)
                        FROM jsonb_to_recordset(to_jsonb(listed)) AS one (secret_id uuid, state text, at timestamptz)
                        JOIN secrets s ON s.id = one.secret_id)))
        FROM environments e JOIN projects p ON p.id = e.project_id WHERE e.id = wanted);
END $$;
