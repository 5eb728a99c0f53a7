-- Secrets, requests and jobs point to their store by its ID. Without one, they have no store: their cluster_name is only what was typed.

ALTER TABLE stores ADD COLUMN is_forgotten boolean NOT NULL DEFAULT false, ADD UNIQUE (id, name);

-- Former names. The empty one is that of a store which had none.
CREATE TABLE store_aliases (
    provider_type text NOT NULL,
    name text NOT NULL,
    store_id uuid NOT NULL REFERENCES stores ON DELETE CASCADE,
    PRIMARY KEY (name, provider_type)
);
CREATE INDEX store_aliases_by_store ON store_aliases (store_id);
CREATE INDEX stores_by_name ON stores (name);

DROP VIEW store_agents, completed_secrets, watch_gaps, due_secrets, secret_environments;

-- Each agent that serves a store, or has served it.
CREATE TABLE store_agents (
    agent_id uuid NOT NULL REFERENCES agents ON DELETE CASCADE,
    store_id uuid NOT NULL REFERENCES stores ON DELETE CASCADE,
    -- What the agent calls the store. Its jobs get this name.
    reported_name text NOT NULL,
    -- The same after the agent's scope has had its say.
    meant_name text NOT NULL,
    -- Further names in the agent's scope mean this store.
    takes_scope boolean NOT NULL,
    -- The last report of the agent has the store, even if the agent is revoked.
    is_current boolean NOT NULL DEFAULT true,
    PRIMARY KEY (agent_id, store_id)
);
CREATE INDEX store_agents_by_store ON store_agents (store_id);

ALTER TABLE agents
    -- The stores from which its rows in store_agents follow. NULL if it has never sent any.
    ADD COLUMN linked_stores jsonb,
    -- NULL while these rows may change without a new report.
    ADD COLUMN linked_at timestamptz,
    -- Why it gets no jobs of a store that it reports.
    ADD COLUMN store_note text NOT NULL DEFAULT '';

CREATE VIEW store_names AS
SELECT id AS store_id, provider_type, name FROM stores
UNION ALL
SELECT store_id, provider_type, name FROM store_aliases;

-- The names of stores in policies, targets and grants. Without a type, the rule is for all types.
CREATE INDEX user_roles_by_store ON user_roles ((scope ->> 'cluster_name')) WHERE scope ->> 'cluster_name' IS NOT NULL;
CREATE VIEW store_rules AS
SELECT 'policy' AS kind, selector ->> 'provider_type' AS provider_type, selector ->> 'cluster_name' AS name
FROM policy_rules WHERE selector ->> 'cluster_name' IS NOT NULL
UNION ALL
SELECT 'target', provider_type, cluster_name FROM environment_targets WHERE cluster_name IS NOT NULL
UNION ALL
SELECT 'grant', scope ->> 'provider_type', scope ->> 'cluster_name' FROM user_roles WHERE scope ->> 'cluster_name' IS NOT NULL
UNION ALL
SELECT 'grant', scope ->> 'provider_type', scope ->> 'cluster_name' FROM group_roles WHERE scope ->> 'cluster_name' IS NOT NULL;

-- The agents, as they have last reported. Revoked ones keep their report.
CREATE UNLOGGED TABLE reported AS
WITH worked AS (
    SELECT DISTINCT claimed_by AS agent_id, coalesce(scope_provider, payload ->> 'target_provider_type') AS provider_type
    FROM sync_jobs WHERE claimed_by IS NOT NULL),
listed AS (
    SELECT DISTINCT a.id AS agent_id, e.metadata ->> 'provider_type' AS provider_type, substr(e.resource, length('cluster:') + 1) AS name
    FROM audit_events e JOIN agents a ON e.actor = 'agent:' || a.id WHERE e.action = 'discovery.upsert' AND e.status = 'success'),
silent AS (
    SELECT a.id, a.scope_clusters, types.provider_type FROM agents a CROSS JOIN LATERAL (
        SELECT unnest(a.scope_providers) WHERE a.last_seen_at IS NOT NULL
        UNION SELECT provider_type FROM worked WHERE agent_id = a.id
        UNION SELECT provider_type FROM listed WHERE agent_id = a.id) AS types (provider_type)
    WHERE a.stores IS NULL AND types.provider_type IS NOT NULL)
SELECT a.id AS agent_id, store ->> 'provider_type' AS provider_type, coalesce(store ->> 'cluster_name', '') AS reported_name,
       sb_store_name(store, a.scope_clusters) AS name, NOT store ? 'cluster_name' OR store ? 'serves_scope' AS takes_scope,
       ARRAY(SELECT l.name FROM listed l WHERE l.agent_id = a.id AND l.provider_type = store ->> 'provider_type') AS listed_names
FROM agents a CROSS JOIN LATERAL jsonb_array_elements(a.stores) AS store
WHERE (store ->> 'provider_type' = ANY (a.scope_providers)) IS NOT FALSE AND sb_store_name(store, a.scope_clusters) IS NOT NULL
UNION ALL
SELECT s.id, s.provider_type, name, name, false, '{}' FROM silent s CROSS JOIN LATERAL unnest(coalesce(
    s.scope_clusters, (SELECT array_agg(l.name) FROM listed l WHERE l.agent_id = s.id AND l.provider_type = s.provider_type), '{""}')) AS name;

-- A store without a row whose agents are all revoked was forgotten, or is from before there were rows.
INSERT INTO stores (provider_type, name, auto_discover, is_forgotten)
SELECT r.provider_type, r.name, false, bool_and(a.status = 'revoked') FROM reported r JOIN agents a ON a.id = r.agent_id GROUP BY 1, 2
ON CONFLICT DO NOTHING;

-- Forgetting has deleted the row. If no agent reports that store any more, only the audit trail knows of it.
INSERT INTO stores (provider_type, name, auto_discover, is_forgotten)
SELECT DISTINCT metadata ->> 'provider_type', metadata ->> 'name', false, true FROM audit_events WHERE action = 'store.delete' AND status = 'success'
ON CONFLICT DO NOTHING;

INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name, takes_scope)
SELECT DISTINCT ON (r.agent_id, s.id) r.agent_id, s.id, r.reported_name, r.name, r.takes_scope
FROM reported r JOIN stores s USING (provider_type, name) ORDER BY r.agent_id, s.id, r.reported_name <> r.name;

ALTER TABLE agents DISABLE TRIGGER agents_touch;
UPDATE agents SET linked_stores = to_jsonb(ARRAY(SELECT jsonb_array_elements(stores) - 'trouble' - 'paused')) WHERE stores IS NOT NULL;
ALTER TABLE agents ENABLE TRIGGER agents_touch;

-- Names that were another store all along.
CREATE UNLOGGED TABLE folded (provider_type text, name text, store_id uuid, PRIMARY KEY (provider_type, name));

-- The only store of its type has got its first name: no agent is left without one, and an agent of the name was there before.
INSERT INTO folded
SELECT u.provider_type, '', n.id FROM stores u JOIN stores n ON n.provider_type = u.provider_type AND n.name <> ''
WHERE u.name = '' AND u.created_at < n.created_at AND (SELECT count(*) FROM stores s WHERE s.provider_type = u.provider_type) = 2
  AND NOT EXISTS (SELECT FROM store_agents l WHERE l.store_id = u.id)
  AND EXISTS (SELECT FROM store_agents l JOIN agents a ON a.id = l.agent_id WHERE l.store_id = n.id AND a.created_at <= u.created_at);

-- No agent reports the name, and only the agents of one store without a name have served it.
INSERT INTO folded
SELECT served.provider_type, served.name, min(l.store_id::text)::uuid
FROM (SELECT scope_provider AS provider_type, scope_cluster AS name, claimed_by AS agent_id FROM sync_jobs
      WHERE status = 'succeeded' AND scope_provider IS NOT NULL AND scope_cluster IS NOT NULL
      UNION
      SELECT provider_type, unnest(listed_names), agent_id FROM reported) AS served
LEFT JOIN (store_agents l JOIN stores s ON s.id = l.store_id)
       ON l.agent_id = served.agent_id AND s.provider_type = served.provider_type AND l.reported_name = ''
WHERE served.name <> '' AND NOT EXISTS (SELECT FROM reported r WHERE r.provider_type = served.provider_type AND r.name = served.name)
  AND NOT EXISTS (SELECT FROM stores f WHERE f.provider_type = served.provider_type AND f.name = served.name AND f.is_forgotten)
  AND NOT EXISTS (SELECT FROM store_rules r WHERE r.name = served.name AND (r.provider_type = served.provider_type) IS NOT FALSE)
GROUP BY 1, 2 HAVING count(DISTINCT l.store_id) = 1 AND count(l.store_id) = count(*);

UPDATE stores s SET created_at = least(s.created_at, gone.created_at), default_mount = coalesce(s.default_mount, gone.default_mount),
                    default_mount_since = coalesce(s.default_mount_since, gone.default_mount_since)
FROM folded f JOIN stores gone USING (provider_type, name) WHERE s.id = f.store_id;
DELETE FROM stores s USING folded f WHERE (s.provider_type, s.name) = (f.provider_type, f.name);
INSERT INTO store_aliases SELECT provider_type, name, store_id FROM folded;

-- Rows from before version 0.4.0 all have the time of that upgrade. Which store is the oldest matters from now on.
UPDATE stores s SET created_at = first.created_at
FROM (SELECT l.store_id, min(a.created_at) AS created_at FROM store_agents l JOIN agents a ON a.id = l.agent_id GROUP BY 1) AS first
WHERE s.id = first.store_id
  AND (s.created_at = now() OR s.created_at <= (SELECT applied_at FROM schema_migrations WHERE name = '0084_stores.sql'));

CREATE UNLOGGED TABLE only_stores AS
SELECT provider_type, min(id::text)::uuid AS store_id FROM stores GROUP BY 1 HAVING count(*) = 1;

-- An agent has taken a job without a name to its only store. It has taken one with an unknown name to its store without a name,
-- or, if the name is in its scope, to the store for its whole scope.
CREATE UNLOGGED TABLE carriers AS
SELECT l.agent_id, s.provider_type, a.scope_clusters, a.stores IS NULL AS is_silent, bool_or(l.reported_name = '') AS takes_any_name,
       min(s.id::text) FILTER (WHERE l.takes_scope)::uuid AS for_names,
       coalesce(min(s.id::text) FILTER (WHERE l.reported_name = ''), CASE WHEN count(*) = 1 THEN min(s.id::text) END)::uuid AS for_none
FROM store_agents l JOIN stores s ON s.id = l.store_id JOIN agents a ON a.id = l.agent_id GROUP BY 1, 2, 3, 4;

-- Names that cannot have meant the only store of their type. So the agent has served another store then.
CREATE UNLOGGED TABLE lost_names AS
SELECT DISTINCT c.provider_type, r.cluster_name AS name
FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id JOIN carriers c ON c.agent_id = j.claimed_by AND c.provider_type = r.target_provider_type
WHERE (r.status = 'executed' OR r.outcome = 'unknown') AND r.cluster_name IS NOT NULL AND c.provider_type IN (SELECT provider_type FROM only_stores)
  AND (c.provider_type, r.cluster_name) NOT IN (SELECT provider_type, name FROM store_names)
  AND (c.is_silent OR c.takes_any_name OR c.for_names IS NOT NULL AND r.cluster_name = ANY (c.scope_clusters)) IS NOT TRUE;

ALTER TABLE secrets ADD COLUMN store_id uuid;
DROP INDEX secrets_place;

-- Where each secret lies. The rows get their places at the end, together with those that requests need.
CREATE UNLOGGED TABLE places AS
SELECT s.id, coalesce(n.store_id, o.store_id) AS store_id
FROM secrets s LEFT JOIN store_names n ON (n.provider_type, n.name) = (s.provider_type, s.cluster_name)
LEFT JOIN only_stores o ON o.provider_type = s.provider_type AND (s.provider_type, s.cluster_name) NOT IN (SELECT provider_type, name FROM lost_names);
CREATE UNIQUE INDEX ON places (id);
ANALYZE places;

-- The requests that do not simply belong to the store of their secret.
CREATE UNLOGGED TABLE moved AS
WITH done AS (
    SELECT r.id, r.secret_id,
           CASE WHEN r.cluster_name IS NULL THEN c.for_none
                WHEN c.takes_any_name OR r.cluster_name = ANY (c.scope_clusters) THEN c.for_names END AS store_id
    FROM access_requests r LEFT JOIN sync_jobs j ON j.id = r.job_id
    LEFT JOIN carriers c ON c.agent_id = j.claimed_by AND c.provider_type = r.target_provider_type
    WHERE (r.status = 'executed' OR r.outcome = 'unknown')
      AND (r.target_provider_type NOT IN (SELECT provider_type FROM only_stores)
           OR (r.target_provider_type, r.cluster_name) IN (SELECT provider_type, name FROM lost_names))
      AND (r.cluster_name IS NULL OR (r.target_provider_type, r.cluster_name) NOT IN (SELECT provider_type, name FROM store_names))),
waiting AS (
    -- Voters have seen the store without a name if it was there. All others wait until the server has checked their store.
    SELECT r.id, r.secret_id,
           CASE WHEN r.cluster_name IS NULL AND NOT u.is_forgotten AND (o.store_id IS NOT NULL OR u.created_at <= r.created_at)
                     AND (first.id IS NULL OR first.store_id = u.id) THEN u.id END AS store_id,
           r.cluster_name IS NULL AND o.store_id IS NOT NULL AS keeps_secret
    FROM access_requests r LEFT JOIN stores u ON u.provider_type = r.target_provider_type AND u.name = ''
    LEFT JOIN only_stores o ON o.provider_type = r.target_provider_type
    LEFT JOIN done first ON first.id = coalesce(r.undoes_id, r.access_request_id)
    WHERE r.status IN ('pending', 'approved')
      AND (r.cluster_name IS NULL OR (r.target_provider_type, r.cluster_name) NOT IN (SELECT provider_type, name FROM store_names)))
SELECT m.id, m.store_id, CASE WHEN m.keeps_secret THEN m.secret_id END AS secret_id, r.target_provider_type AS provider_type,
       coalesce(st.name, r.cluster_name, '') AS cluster_name, r.effective_ref AS secret_ref, nullif(r.kv_mount, '') AS kv_mount
FROM (SELECT *, false AS keeps_secret FROM done UNION ALL SELECT * FROM waiting) AS m JOIN places p ON p.id = m.secret_id
JOIN access_requests r ON r.id = m.id LEFT JOIN stores st ON st.id = m.store_id
WHERE m.store_id IS DISTINCT FROM p.store_id;

WITH new AS MATERIALIZED (
    SELECT gen_random_uuid() AS id, * FROM (SELECT DISTINCT store_id, provider_type, cluster_name, secret_ref, kv_mount FROM moved
                                            WHERE secret_id IS NULL) AS wanted),
added AS (
    INSERT INTO secrets (id, cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
    SELECT id, cluster_name, provider_type, secret_ref, jsonb_strip_nulls(jsonb_build_object('kvMount', kv_mount)), 'unknown', false,
           '-infinity', '-infinity' FROM new),
placed AS (INSERT INTO places SELECT id, store_id FROM new)
UPDATE moved m SET secret_id = new.id FROM new
WHERE m.secret_id IS NULL AND (m.provider_type, m.cluster_name, m.secret_ref) = (new.provider_type, new.cluster_name, new.secret_ref)
  AND (m.store_id, m.kv_mount) IS NOT DISTINCT FROM (new.store_id, new.kv_mount);
CREATE UNIQUE INDEX ON moved (id);

-- Of the rows of one place, the one with the newest knowledge stays, and keeps what people have set on the others.
CREATE UNLOGGED TABLE ranked AS
SELECT s.id, p.store_id, coalesce(st.name, s.cluster_name) AS name,
       first_value(s.id) OVER (PARTITION BY s.provider_type, s.secret_ref, s.kv_mount, p.store_id, coalesce(st.name, s.cluster_name)
                               ORDER BY s.merged_into IS NOT NULL, s.status = 'unknown', s.known_until DESC, s.first_seen_at, s.id) AS main_id
FROM secrets s JOIN places p USING (id) LEFT JOIN stores st ON st.id = p.store_id;

UPDATE secrets s
SET own_due_at = CASE WHEN NOT s.never_due THEN coalesce(s.own_due_at, lost.own_due_at) END,
    never_due = s.never_due OR (lost.never_due AND coalesce(s.own_due_at, lost.own_due_at) IS NULL),
    outside_changes = s.outside_changes AND lost.outside_changes, changed_at = coalesce(s.changed_at, lost.changed_at),
    is_discovered = s.is_discovered OR lost.is_discovered
FROM (SELECT r.main_id, min(o.own_due_at) AS own_due_at, bool_or(o.never_due) AS never_due, bool_and(o.outside_changes) AS outside_changes,
             max(o.changed_at) AS changed_at, bool_or(o.is_discovered) AS is_discovered
      FROM ranked r JOIN secrets o USING (id) WHERE r.id <> r.main_id AND o.merged_into IS NULL GROUP BY r.main_id) AS lost
WHERE s.id = lost.main_id;
UPDATE secrets s SET store_id = r.store_id, cluster_name = r.name, merged_into = nullif(r.main_id, r.id) FROM ranked r WHERE r.id = s.id;
-- What an agent has told about a secret without a store and a name cannot be said of any store.
UPDATE secrets SET status = 'unknown', is_discovered = false, version = NULL, key_names = NULL
WHERE status <> 'unknown' AND (merged_into IS NOT NULL OR store_id IS NULL AND cluster_name = '');

-- Lists are sorted and searched by the name, so each secret has a copy of it.
ALTER TABLE secrets ADD FOREIGN KEY (store_id, cluster_name) REFERENCES stores (id, name) ON UPDATE CASCADE;
CREATE UNIQUE INDEX secrets_place ON secrets (cluster_name, provider_type, secret_ref, kv_mount, store_id) NULLS NOT DISTINCT
    WHERE merged_into IS NULL;

-- The change of the columns writes the table anew. An UPDATE would take several times as long.
CREATE FUNCTION sb_store_of(request uuid, secret uuid) RETURNS uuid LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ DECLARE
    store uuid;
BEGIN
    SELECT store_id INTO store FROM moved WHERE id = request;
    IF NOT FOUND THEN
        SELECT store_id INTO store FROM places WHERE id = secret;
    END IF;
    RETURN store;
END $$;
CREATE FUNCTION sb_secret_of(request uuid) RETURNS uuid LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ BEGIN
    RETURN (SELECT secret_id FROM moved WHERE id = request);
END $$;
ALTER TABLE access_requests ADD COLUMN store_id uuid;
ALTER TABLE access_requests
    ALTER COLUMN store_id TYPE uuid USING sb_store_of(id, secret_id),
    ALTER COLUMN secret_id TYPE uuid USING coalesce(sb_secret_of(id), secret_id);
DROP FUNCTION sb_store_of, sb_secret_of;
ALTER TABLE access_requests ADD FOREIGN KEY (store_id) REFERENCES stores;
DROP TABLE reported, folded, only_stores, carriers, lost_names, places, moved, ranked;
CREATE INDEX access_requests_without_store ON access_requests (status, created_at) WHERE store_id IS NULL AND status IN ('pending', 'approved');
DO $$ BEGIN
    -- A new database must get no statistics, because they would describe empty tables.
    IF EXISTS (SELECT FROM pg_stats WHERE schemaname = current_schema() AND tablename = 'access_requests') THEN
        ANALYZE access_requests (secret_id, store_id), secrets;
    END IF;
END $$;

-- Finished jobs need no store: their request has it. A discovery that somebody has started finds its store by the name.
ALTER TABLE sync_jobs ADD COLUMN store_id uuid REFERENCES stores, DISABLE TRIGGER sync_jobs_touch;
UPDATE sync_jobs j SET store_id = r.store_id, secret_id = r.secret_id FROM access_requests r
WHERE r.id = j.request_id AND j.status IN ('queued', 'claimed');
UPDATE sync_jobs SET status = 'expired', finished_at = now(), claim_expires_at = NULL WHERE is_automatic AND status IN ('queued', 'claimed');
ALTER TABLE sync_jobs ENABLE TRIGGER sync_jobs_touch;

DROP INDEX sync_jobs_lanes;
DROP VIEW known_stores;
DROP FUNCTION sb_job_lane, sb_agents_for, sb_default_mount, sb_has_unnamed_store, sb_is_beside_unnamed_store, sb_is_in_discovered_place,
    sb_same_secrets, sb_serves, sb_store_for, sb_store_locks, sb_store_name;

-- Jobs of one lane are for the same agents.
CREATE FUNCTION sb_job_lane(store uuid, provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean,
                            write_version text, required_ability text) RETURNS text
LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$ BEGIN
    RETURN encode(sha256(convert_to(
        ROW(store, provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
            write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
END $$;
CREATE INDEX sync_jobs_lanes ON sync_jobs (
    sb_job_lane(store_id, scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version, required_ability) COLLATE "C",
    created_at, id) WHERE status = 'queued';

-- The entry of a store in the `stores` of an agent.
CREATE FUNCTION sb_report_of(stores jsonb, provider text, name text) RETURNS jsonb LANGUAGE sql STABLE PARALLEL SAFE AS $$
    SELECT jsonb_path_query_first(stores, '$[*] ? (@.provider_type == $type && (@.cluster_name == $name || $name == "" && !exists(@.cluster_name)))',
                                  jsonb_build_object('type', provider, 'name', name))
$$;

-- The agents that serve each store now, with what they report about it.
CREATE VIEW served_stores AS
SELECT l.store_id, l.agent_id, s.provider_type, s.name, l.reported_name, l.takes_scope,
       coalesce(sb_report_of(a.stores, s.provider_type, l.reported_name), '{}')
           || coalesce(sb_report_of(a.linked_stores, s.provider_type, l.reported_name), '{}') AS report
FROM store_agents l JOIN stores s ON s.id = l.store_id JOIN agents a ON a.id = l.agent_id
WHERE l.is_current AND a.status <> 'revoked';

CREATE FUNCTION sb_store_names(store uuid) RETURNS jsonb LANGUAGE plpgsql STABLE STRICT AS $$ BEGIN
    RETURN to_jsonb(ARRAY(SELECT name FROM store_names WHERE store_id = store ORDER BY name));
END $$;

-- The names in policies and targets for this type that no store has.
CREATE FUNCTION sb_unknown_names(provider text) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE) ORDER BY 1));
END $$;

-- The store that a name means, if any.
CREATE FUNCTION sb_store_called(provider text, wanted text) RETURNS uuid LANGUAGE plpgsql STABLE STRICT AS $$ DECLARE
    store uuid;
BEGIN
    SELECT CASE WHEN NOT s.is_forgotten THEN s.id END INTO store
    FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted;
    IF FOUND OR EXISTS (SELECT FROM store_rules r WHERE r.name = wanted AND (r.provider_type = provider) IS NOT FALSE) THEN
        RETURN store;
    END IF;
    -- A further name in the scope of agents means their store, unless any other agent for this type was created for it.
    SELECT CASE WHEN count(DISTINCT own.id) = 1 AND count(own.id) = count(*) AND bool_or(a.status <> 'revoked') THEN min(own.id)::uuid END INTO store
    FROM agents a CROSS JOIN LATERAL (
        SELECT count(*) AS stores,
               CASE WHEN count(*) FILTER (WHERE l.takes_scope) = 1 THEN min(s.id::text) FILTER (WHERE l.takes_scope AND NOT s.is_forgotten) END AS id
        FROM store_agents l JOIN stores s ON s.id = l.store_id WHERE l.agent_id = a.id AND s.provider_type = provider) AS own
    WHERE wanted = ANY (a.scope_clusters) AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (own.stores > 0 OR a.linked_stores IS NULL)
    HAVING count(*) > 0;
    IF FOUND THEN
        RETURN store;
    END IF;
    -- Whoever has one store without a name, and no rule for any, may call it anything.
    RETURN (SELECT min(s.id::text)::uuid FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten
            HAVING CASE WHEN count(*) = 1 AND min(s.name) = ''
                        THEN NOT EXISTS (SELECT FROM store_rules r WHERE (r.provider_type = provider) IS NOT FALSE) END);
END $$;

-- Whether an agent may get a job that has no store. Only one that sends no `stores` does, because it reads the name itself.
CREATE FUNCTION sb_serves_unknown_store(agent agents, provider text, wanted text) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    IF agent.linked_stores IS NOT NULL OR agent.status = 'revoked' OR provider <> ALL (agent.scope_providers)
       OR wanted <> ALL (agent.scope_clusters) THEN
        RETURN false;
    END IF;
    RETURN wanted IS NULL
        OR NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = provider AND n.name = wanted)
           AND (agent.scope_clusters IS NOT NULL OR NOT EXISTS (
               SELECT FROM agents o WHERE wanted = ANY (o.scope_clusters) AND (provider = ANY (o.scope_providers)) IS NOT FALSE));
END $$;

-- The agents that would get the job of a request. `wanted` is its cluster_name.
CREATE FUNCTION sb_agents_of(store uuid, provider text, wanted text)
RETURNS TABLE (id uuid, abilities jsonb, last_seen_at timestamptz, trouble text)
LANGUAGE plpgsql STABLE ROWS 2 SET plan_cache_mode = force_generic_plan AS $$ BEGIN
    RETURN QUERY
    SELECT a.id, a.abilities, a.last_seen_at, l.report ->> 'trouble' FROM served_stores l JOIN agents a ON a.id = l.agent_id
    WHERE l.store_id = coalesce(store, (SELECT sb_store_called(provider, wanted))) AND coalesce(l.report ->> 'paused', 'patches') = 'patches'
    UNION ALL
    SELECT a.id, a.abilities, a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted);
END $$;

CREATE FUNCTION sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ DECLARE
    seen_since timestamptz := now() - interval '5 minutes';
    live jsonb;
BEGIN
    IF in_detail THEN
        SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                                  'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                                  'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
        INTO live FROM sb_agents_of(store, provider, wanted) WHERE last_seen_at > seen_since HAVING count(*) > 0;
    ELSE
        SELECT '{"live": true}'::jsonb INTO live FROM sb_agents_of(store, provider, wanted) WHERE last_seen_at > seen_since LIMIT 1;
    END IF;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;

-- The agents of a store with the places that their lock files have in it. Without `store`: the agents that call a store `wanted`.
CREATE FUNCTION sb_store_locks(store uuid, provider text, wanted text, among uuid[] DEFAULT NULL)
RETURNS TABLE (agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
LANGUAGE plpgsql STABLE ROWS 2 SET plan_cache_mode = force_generic_plan AS $$ BEGIN
    RETURN QUERY
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), own.report ->> 'default_mount',
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND coalesce(place ->> 'cluster_name', '') = own.name))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM (SELECT s.agent_id, s.reported_name AS name, s.report FROM served_stores s WHERE s.store_id = store
          UNION ALL
          SELECT s.agent_id, s.reported_name, s.report FROM served_stores s
          WHERE store IS NULL AND s.provider_type = provider AND s.reported_name = coalesce(wanted, '')) AS own
    JOIN agents a ON a.id = own.agent_id
    WHERE a.linked_stores IS NOT NULL AND (a.id = ANY (among)) IS NOT FALSE
    UNION ALL
    -- An agent that names no stores would do any job of its scope.
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), NULL,
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND place ->> 'cluster_name' IS NOT DISTINCT FROM wanted))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a
    WHERE a.linked_stores IS NULL AND a.status <> 'revoked' AND (jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day')
      AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (wanted = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE;
END $$;

-- All IDs of a secret, and those of the rows that it may be while the mount of one of the two is not known.
CREATE FUNCTION sb_same_secrets(wanted uuid) RETURNS uuid[] LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$ BEGIN
    RETURN ARRAY(
        SELECT o.id FROM secrets s JOIN secrets o ON o.provider_type = s.provider_type AND o.secret_ref = s.secret_ref
        WHERE s.id = wanted AND (o.kv_mount = s.kv_mount) IS NOT FALSE
          AND o.store_id IS NOT DISTINCT FROM s.store_id AND o.cluster_name = s.cluster_name);
END $$;

CREATE FUNCTION sb_is_in_discovered_place(store uuid, mount text, ref text) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM discoveries d
        WHERE d.store_id = store AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;

-- The targets, each with the name that its store has today.
CREATE VIEW store_targets AS
SELECT t.id, t.environment_id, t.provider_type, coalesce(s.name, t.cluster_name) AS cluster_name, t.kv_mount, t.secret_ref_prefix
FROM environment_targets t
LEFT JOIN (store_aliases a JOIN stores s ON s.id = a.store_id) ON a.provider_type = t.provider_type AND a.name = t.cluster_name;

-- The rest differs from before only in how it finds a store.

CREATE OR REPLACE FUNCTION sb_is_being_written(wanted uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(wanted);
BEGIN
    RETURN EXISTS (SELECT FROM sync_jobs j WHERE j.secret_id = ANY (same) AND j.finished_at IS NULL AND j.job_type = 'patch'
                                             AND (j.status = 'claimed' OR j.handed_out));
END $$;

CREATE OR REPLACE FUNCTION sb_secret_facts(wanted uuid, keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    s secrets;
    same uuid[];
    facts jsonb;
BEGIN
    SELECT * INTO s FROM secrets WHERE id = wanted;
    IF s.merged_into IS NOT NULL THEN
        SELECT * INTO s FROM secrets WHERE id = s.merged_into;
    END IF;
    facts := jsonb_build_object('is_refreshing', EXISTS (
        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                  AND j.created_at > now() - interval '1 minute'));
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := sb_same_secrets(s.id);
        facts := facts || jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = ANY (same) AND n.created_at > s.changed_outside_at AND n.status = 'executed'));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM access_requests n WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND n.finished_at > s.known_since
                                               AND (n.status = 'executed' OR n.outcome = 'unknown')) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;

CREATE OR REPLACE FUNCTION sb_signers(request access_requests, list text) RETURNS uuid[]
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    names jsonb;
BEGIN
    SELECT lower((sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref) -> 0 -> list)::text)::jsonb
    INTO names FROM sb_store_locks(request.store_id, request.target_provider_type, request.cluster_name, ARRAY[request.order_agent_id]) l;
    RETURN ARRAY(
        SELECT u.id FROM agent_locks l CROSS JOIN LATERAL jsonb_each(nullif(l.content -> 'people', 'null')) AS person
        CROSS JOIN LATERAL (SELECT id FROM users WHERE email = lower(person.key) OFFSET 0) AS u
        WHERE l.agent_id = request.order_agent_id AND jsonb_exists(names, lower(person.key)) AND person.value NOT IN ('[]', 'null')
          AND CASE WHEN list = 'emergency' THEN true
                   WHEN (SELECT decision FROM approvals WHERE request_id = request.id AND approver_id = u.id) = 'approve'
                   THEN sb_is_signed_with(request.signatures, person.value)
                   ELSE u.id <> request.requester_id END);
END $$;

CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR request.is_default_mount OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, sb_folded_name(
                                               request.target_provider_type, nullif(scope ->> 'secret_ref_prefix', '')))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', CASE WHEN request.store_id IS NULL THEN nullif(request.cluster_name, '')
                                 WHEN scope ->> 'cluster_name' <> '' AND jsonb_exists(sb_store_names(request.store_id), scope ->> 'cluster_name')
                                 THEN scope ->> 'cluster_name' END,
            'kv_mount', nullif(request.kv_mount, '')])))
$$;

CREATE VIEW secret_environments AS
SELECT DISTINCT ON (s.id) s.id AS secret_id, t.environment_id
FROM store_targets t
JOIN secrets s ON s.secret_ref ~>=~ t.secret_ref_prefix AND s.secret_ref ~<~ (t.secret_ref_prefix || repeat(chr(1114111), 2))
WHERE s.provider_type = t.provider_type AND (t.cluster_name IS NULL OR t.cluster_name = s.cluster_name)
  AND (t.kv_mount IS NULL OR t.kv_mount = s.kv_mount) AND s.status <> 'unknown'
ORDER BY s.id, length(t.secret_ref_prefix) DESC, num_nonnulls(t.cluster_name, t.kv_mount) DESC, t.cluster_name IS NULL;

CREATE VIEW due_secrets AS
SELECT * FROM (
    SELECT s.id AS secret_id, e.environment_id,
           coalesce(s.own_due_at, s.expires_at_source,
                    coalesce(s.changed_at, s.first_seen_at) + nullif(w.max_age_seconds, 0) * interval '1 second') AS due_at
    FROM secrets s LEFT JOIN secret_environments e ON e.secret_id = s.id LEFT JOIN environment_watches w USING (environment_id)
    WHERE s.status = 'present' AND NOT s.never_due) AS dated
WHERE due_at IS NOT NULL;

CREATE VIEW watch_gaps AS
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
    WHERE t.provider_type = g.provider_type AND starts_with(g.place, t.secret_ref_prefix)
      AND (t.cluster_name IS NULL OR t.cluster_name = g.cluster_name) AND (t.kv_mount IS NULL OR t.kv_mount = g.kv_mount)
    ORDER BY length(t.secret_ref_prefix) DESC, num_nonnulls(t.cluster_name, t.kv_mount) DESC, t.cluster_name IS NULL LIMIT 1)
UNION
SELECT environment_id, 'no_targets', '', '', NULL, '' FROM watched w
WHERE NOT EXISTS (SELECT FROM store_targets t WHERE t.environment_id = w.environment_id);
