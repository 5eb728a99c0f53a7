-- The environments and due dates of a team's secrets are found without reading the secrets and targets of other teams.

CREATE INDEX environment_targets_by_prefix ON environment_targets (secret_ref_prefix text_pattern_ops);
CREATE INDEX environment_targets_by_length ON environment_targets (length(secret_ref_prefix));
-- A scope has its project as a text, which need not be a UUID.
CREATE INDEX environments_by_project_text ON environments ((project_id::text));
CREATE INDEX environment_watches_by_age ON environment_watches (max_age_seconds);
CREATE INDEX projects_oldest ON projects (created_at, id);
CREATE INDEX secrets_changed_outside ON secrets (changed_outside_at) WHERE changed_outside_at IS NOT NULL;

-- The lengths that the prefixes of targets have. Only the beginnings of a name with these lengths can be a prefix. Jumps from length to
-- length in the index.
CREATE FUNCTION sb_prefix_lengths() RETURNS integer[] LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN ARRAY(
        WITH RECURSIVE used (size) AS (
            SELECT min(length(secret_ref_prefix)) FROM environment_targets
            UNION ALL
            SELECT (SELECT min(length(t.secret_ref_prefix)) FROM environment_targets t WHERE length(t.secret_ref_prefix) > used.size)
            FROM used WHERE used.size IS NOT NULL)
        SELECT size FROM used WHERE size IS NOT NULL);
END $$;

-- NULL if the secret is never due. `max_age` is that of its environment. A shorter one never gives a later date.
CREATE FUNCTION sb_due_at(s secrets, max_age bigint) RETURNS timestamptz LANGUAGE sql STABLE PARALLEL SAFE AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second')) END
$$;

-- Each listed secret with each target that matches it. The highest `claim_rank` wins, as in domain::winningClaim.
CREATE VIEW secret_claims AS
SELECT s.id AS secret_id, t.environment_id, t.secret_ref_prefix,
       length(t.secret_ref_prefix) * 4 + (t.cluster_name IS NOT NULL)::integer * 2 + (t.kv_mount IS NOT NULL)::integer AS claim_rank
FROM store_targets t
JOIN secrets s ON s.secret_ref ~>=~ t.secret_ref_prefix AND s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))
WHERE s.provider_type = t.provider_type AND (t.cluster_name IS NULL OR t.cluster_name = s.cluster_name)
  AND (t.kv_mount IS NULL OR t.kv_mount = s.kv_mount) AND s.status <> 'unknown';

CREATE OR REPLACE VIEW secret_environments AS
SELECT DISTINCT ON (secret_id) secret_id, environment_id FROM secret_claims ORDER BY secret_id, claim_rank DESC;

CREATE VIEW placed_secrets AS
SELECT s.id AS secret_id, e.environment_id, sb_due_at(s, w.max_age_seconds) AS due_at
FROM secrets s LEFT JOIN secret_environments e ON e.secret_id = s.id LEFT JOIN environment_watches w USING (environment_id);

CREATE OR REPLACE VIEW due_secrets AS SELECT * FROM placed_secrets WHERE due_at IS NOT NULL;

-- The environment and the due date of at least these secrets. From a tenth of all secrets on, it is faster to return all.
CREATE FUNCTION sb_placed_secrets(ids uuid[]) RETURNS SETOF placed_secrets
LANGUAGE plpgsql STABLE ROWS 20 SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    sizes integer[];
BEGIN
    IF cardinality(ids) > 1000 AND cardinality(ids) > (SELECT reltuples / 10 FROM pg_class WHERE oid = 'secrets'::regclass) THEN
        RETURN QUERY SELECT * FROM placed_secrets;
    ELSIF cardinality(ids) > 0 THEN
        sizes := sb_prefix_lengths();
        RETURN QUERY
        SELECT s.id, winner.environment_id, sb_due_at(s, winner.max_age_seconds)
        FROM secrets s LEFT JOIN LATERAL (
            SELECT c.environment_id, (SELECT w.max_age_seconds FROM environment_watches w WHERE w.environment_id = c.environment_id)
            FROM secret_claims c
            WHERE c.secret_id = s.id AND c.secret_ref_prefix = ANY (ARRAY(SELECT left(s.secret_ref, size) FROM unnest(sizes) AS size))
            ORDER BY c.claim_rank DESC LIMIT 1) AS winner ON true
        WHERE s.id = ANY (ids);
    END IF;
END $$;
