-- A secret is one row, and every request and job points to it. The status `unknown` is for rows that no agent has found or written.
-- A row is provisional while its store or its mount cannot be told: its cluster_name is empty although no such store exists, or its
-- kv_mount is NULL. Once they are known it gets them. If another row has that place, one of the two is merged into the other.
ALTER TABLE secrets
    DROP CONSTRAINT secrets_status_check, ADD CHECK (status IN ('present', 'missing', 'unknown')),
    DROP CONSTRAINT secrets_place,
    ADD COLUMN merged_into uuid,
    -- A discovery of its store has listed it.
    ADD COLUMN is_discovered boolean NOT NULL DEFAULT true,
    -- The agent that has told its status and version has looked at some time between these two.
    ADD COLUMN known_since timestamptz NOT NULL DEFAULT now(),
    ADD COLUMN known_until timestamptz NOT NULL DEFAULT now(),
    -- Since when an agent is known not to find it.
    ADD COLUMN missing_at timestamptz;
UPDATE secrets SET known_since = last_seen_at, known_until = last_seen_at;
CREATE UNIQUE INDEX secrets_place ON secrets (cluster_name, provider_type, secret_ref, kv_mount) NULLS NOT DISTINCT WHERE merged_into IS NULL;
CREATE INDEX secrets_without_mount ON secrets (provider_type, cluster_name) WHERE kv_mount IS NULL AND merged_into IS NULL;
DROP INDEX secrets_in_order;
CREATE INDEX secrets_in_order ON secrets (cluster_name, secret_ref, id) INCLUDE (kv_mount, provider_type) WHERE status <> 'unknown';

INSERT INTO secrets (cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
SELECT cluster_name, target_provider_type, effective_ref, jsonb_strip_nulls(jsonb_build_object('kvMount', kv_mount)),
       'unknown', false, '-infinity', '-infinity'
FROM (SELECT DISTINCT coalesce(cluster_name, '') AS cluster_name, target_provider_type, effective_ref, nullif(kv_mount, '') AS kv_mount
      FROM access_requests) AS named
ON CONFLICT DO NOTHING;

-- The change of the column writes the table anew and then builds its indexes. An UPDATE would take several times as long.
CREATE FUNCTION sb_secret_at(provider text, cluster text, mount text, ref text) RETURNS uuid
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ BEGIN
    RETURN (SELECT s.id FROM secrets s
            WHERE s.cluster_name = coalesce(cluster, '') AND s.provider_type = provider AND s.secret_ref = ref
              AND s.kv_mount IS NOT DISTINCT FROM nullif(mount, '') AND s.merged_into IS NULL);
END $$;
DROP INDEX access_requests_changes, access_requests_open, access_requests_with_access;
ALTER TABLE access_requests
    ADD COLUMN secret_id uuid,
    -- kv_mount was the default mount of the store at the submission.
    ADD COLUMN is_default_mount boolean NOT NULL DEFAULT false,
    ADD COLUMN undone_by_id uuid;
ALTER TABLE access_requests
    ALTER COLUMN secret_id TYPE uuid USING sb_secret_at(target_provider_type, cluster_name, kv_mount, effective_ref),
    ALTER COLUMN secret_id SET NOT NULL;
DROP FUNCTION sb_secret_at;

CREATE INDEX access_requests_by_secret ON access_requests (secret_id, created_at);
CREATE INDEX access_requests_done ON access_requests (secret_id, finished_at) WHERE status = 'executed' OR outcome = 'unknown';
CREATE INDEX access_requests_open ON access_requests (secret_id) WHERE type = 'patch' AND status IN ('pending', 'approved');
CREATE INDEX access_requests_with_access ON access_requests (requester_id, secret_id) WHERE access_seconds IS NOT NULL;

ALTER TABLE access_requests DISABLE TRIGGER access_requests_touch;
UPDATE access_requests r SET undone_by_id = undo.id
FROM (SELECT DISTINCT ON (undoes_id) undoes_id, id FROM access_requests
      WHERE undoes_id IS NOT NULL AND status = 'executed' ORDER BY undoes_id, finished_at DESC) AS undo
WHERE r.id = undo.undoes_id;
ALTER TABLE access_requests ENABLE TRIGGER access_requests_touch;

-- If most requests are for one secret, the statistics make the planner expect that of every secret, and it reads the whole table in
-- place of the index. This tells it to expect ten requests for each.
ALTER TABLE access_requests ALTER COLUMN secret_id SET (n_distinct = -0.1);
DO $$ BEGIN
    -- A new database must get no statistics, because they would describe empty tables.
    IF EXISTS (SELECT FROM pg_stats WHERE schemaname = current_schema() AND tablename = 'access_requests') THEN
        ANALYZE access_requests (secret_id), secrets;
    END IF;
END $$;

-- Finished jobs need no secret of their own: their request has it.
ALTER TABLE sync_jobs ADD COLUMN secret_id uuid, DROP COLUMN location;
ALTER TABLE sync_jobs DISABLE TRIGGER sync_jobs_touch;
UPDATE sync_jobs j SET secret_id = r.secret_id FROM access_requests r WHERE r.id = j.request_id AND j.status IN ('queued', 'claimed');
ALTER TABLE sync_jobs ENABLE TRIGGER sync_jobs_touch;
CREATE INDEX sync_jobs_by_secret ON sync_jobs (secret_id, created_at) WHERE finished_at IS NULL AND job_type = 'patch';
CREATE UNIQUE INDEX sync_jobs_one_claim_per_secret ON sync_jobs (secret_id) WHERE status = 'claimed' AND job_type = 'patch';

-- The rows that are provisional no longer, with their whole place.
CREATE VIEW completed_secrets AS
SELECT s.id, s.provider_type, s.secret_ref, st.name AS cluster_name, st.default_mount AS kv_mount
FROM stores st JOIN secrets s ON s.provider_type = st.provider_type AND s.cluster_name = st.name AND s.kv_mount IS NULL AND s.merged_into IS NULL
WHERE st.default_mount IS NOT NULL
UNION ALL
SELECT s.id, s.provider_type, s.secret_ref, st.name, coalesce(s.kv_mount, st.default_mount)
FROM (SELECT provider_type, min(name) AS name, min(default_mount) AS default_mount FROM stores GROUP BY provider_type
      HAVING CASE WHEN count(*) = 1 AND min(name) <> '' THEN NOT sb_has_unnamed_store(provider_type) END) AS st
JOIN secrets s ON s.provider_type = st.provider_type AND s.cluster_name = '' AND s.merged_into IS NULL;

-- The ID that counts for a secret that may have been merged.
CREATE FUNCTION sb_secret_id(wanted uuid) RETURNS uuid LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (SELECT coalesce(s.merged_into, s.id) FROM secrets s WHERE s.id = wanted);
END $$;

-- Whether agents report both a store without a name and this one. Otherwise a job without a name and one with it can reach one store.
CREATE FUNCTION sb_is_beside_unnamed_store(provider text, store text) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN sb_has_unnamed_store(provider) AND EXISTS (SELECT FROM known_stores k WHERE k.provider_type = provider AND k.name = store);
END $$;

-- All IDs of a secret, and those of the rows that it may be while one of the two is provisional. With in_any_store also its
-- namesakes in other stores, because an agent can serve one store under several names.
CREATE FUNCTION sb_same_secrets(wanted uuid, in_any_store boolean DEFAULT false) RETURNS uuid[]
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ BEGIN
    RETURN ARRAY(
        SELECT o.id FROM secrets s JOIN secrets o ON o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref
        WHERE s.id = wanted AND (o.kv_mount = s.kv_mount) IS NOT FALSE
          AND CASE WHEN in_any_store OR o.cluster_name = s.cluster_name THEN true
                   WHEN o.cluster_name <> '' AND s.cluster_name <> '' THEN false
                   ELSE NOT sb_is_beside_unnamed_store(s.provider_type, o.cluster_name || s.cluster_name) END);
END $$;

-- The default mount for a store's name. A name without a row has that of the store that would get its jobs.
CREATE FUNCTION sb_default_mount(provider text, store text) RETURNS text LANGUAGE plpgsql STABLE AS $$ DECLARE
    mount text;
BEGIN
    SELECT s.default_mount INTO mount FROM stores s WHERE s.provider_type = provider AND s.name = store;
    IF FOUND OR store = '' OR NOT EXISTS (SELECT FROM stores s WHERE s.provider_type = provider AND s.default_mount IS NOT NULL) THEN
        RETURN mount;
    END IF;
    RETURN (SELECT s.default_mount FROM stores s
            WHERE s.provider_type = provider AND s.name = (
                SELECT sb_store_name(sb_store_for(a.stores, a.scope_clusters, provider, store, 'read'), a.scope_clusters)
                FROM agents a WHERE a.stores IS NOT NULL AND sb_serves(a, provider, store) ORDER BY a.created_at LIMIT 1));
END $$;

CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR request.is_default_mount OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(request.cluster_name, ''),
            'kv_mount', nullif(request.kv_mount, '')])))
$$;

-- Whether the server knows of a change of the keys of `r` after the write that has left this version at this time.
CREATE OR REPLACE FUNCTION sb_changed_since(r access_requests, left_version text, left_at timestamptz) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path FROM CURRENT AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN (
        WITH later AS (
            SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after FROM access_requests n
            WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND n.finished_at > left_at
              AND (n.status = 'executed' OR n.outcome = 'unknown')),
        writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE),
        seen (version) AS (
            SELECT version_before FROM later
            UNION
            SELECT s.version FROM secrets s WHERE s.id = ANY (same) AND s.known_since > left_at)
        SELECT EXISTS (SELECT FROM writes w
                       WHERE jsonb_exists_any(w.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
                          OR w.target_provider_config @> '{"wholeValue": true}'
                          OR r.target_provider_config @> '{"wholeValue": true}')
            OR EXISTS (SELECT FROM seen
                       WHERE seen.version NOT IN ('', left_version)
                         AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version))
            OR EXISTS (SELECT FROM access_requests n
                       WHERE n.secret_id = ANY (same) AND n.undoes_id IN (r.id, r.undoes_id)
                         AND n.undone ->> 'version_after' = left_version
                         AND starts_with(n.failure_reason, 'The undo would overwrite newer values')));
END $$;

-- Whether the requester has an approved access to one of these keys that runs or can still start.
CREATE OR REPLACE FUNCTION sb_requester_has_access(r access_requests, keys text[]) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path FROM CURRENT AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN EXISTS (
        SELECT FROM access_requests f
        WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.secret_id = ANY (same)
          AND (f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
               OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}')
          AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
              SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now())));
END $$;

-- A repeat reveal is approved only while its access runs, and only for the secret and the keys that were approved.
CREATE OR REPLACE FUNCTION sb_guard_further_look() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE
    ending timestamptz;
BEGIN
    SELECT a.ends_at INTO ending
    FROM request_accesses a JOIN access_requests f ON f.id = a.request_id
    WHERE a.request_id = NEW.access_request_id AND NOT a.is_stopped AND a.ends_at > clock_timestamp()
      AND NEW.type = 'read' AND NEW.access_seconds IS NULL AND sb_secret_id(f.secret_id) = sb_secret_id(NEW.secret_id)
      AND (f.requester_id, f.project_id, f.environment, f.environment_type, f.is_owned) IS NOT DISTINCT FROM
          (NEW.requester_id, NEW.project_id, NEW.environment, NEW.environment_type, NEW.is_owned)
      AND (f.target_keys = '[]' OR (NEW.target_keys <> '[]' AND f.target_keys @> NEW.target_keys))
    FOR SHARE OF a;
    IF NOT FOUND THEN
        RETURN NULL;
    END IF;
    NEW.expires_at := least(NEW.expires_at, ending);
    RETURN NEW;
END $$;

-- Returns an api::Undo.
CREATE FUNCTION sb_undo(undo_id uuid) RETURNS jsonb LANGUAGE plpgsql STABLE SET timezone = 'UTC' AS $$ BEGIN
    RETURN (SELECT jsonb_build_object('request_id', r.id, 'at', r.finished_at, 'requester_id', u.id,
                                      'requester_name', coalesce(nullif(u.display_name, ''), u.email))
            FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = undo_id);
END $$;
