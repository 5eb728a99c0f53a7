-- With the first three functions, one statement waits for a lock and then reads what has been committed meanwhile. A statement itself
-- sees the rows as they were before its wait. Each query in a volatile function sees them anew.

-- Takes the lock of an Idempotency-Key until the end of the transaction, and returns the stored response, if there is one.
-- Fails with 55P03 if another call holds the lock for longer than wait_ms.
CREATE FUNCTION sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint)
    RETURNS SETOF idempotency_keys LANGUAGE plpgsql AS $$
DECLARE
    lock_id bigint := hashtextextended(jsonb_build_array(caller, call_method, call_path, call_key)::text, 1);
BEGIN
    IF NOT pg_try_advisory_xact_lock(lock_id) THEN
        PERFORM set_config('lock_timeout', wait_ms::text, true);
        PERFORM pg_advisory_xact_lock(lock_id);
        SET LOCAL lock_timeout TO DEFAULT;
    END IF;
    RETURN QUERY SELECT * FROM idempotency_keys k
                 WHERE k.identity = caller AND k.method = call_method AND k.path = call_path AND k.key = call_key AND k.expires_at > now();
END $$;

-- Returns a row for each grant of the owner of a token, or else of a session. The row has no grant if the owner has none.
-- Returns no row if the token or session has ended, or its owner is disabled.
CREATE FUNCTION sb_rights_of_login(session_id uuid, token_id uuid)
    RETURNS TABLE (token_permissions jsonb, grant_id uuid, role_id uuid, role_name text, permissions jsonb, scope jsonb, ends_at timestamptz)
    LANGUAGE plpgsql AS $$
BEGIN
    IF token_id IS NOT NULL THEN
        RETURN QUERY SELECT t.permissions, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM api_tokens t JOIN users u ON u.id = t.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE t.id = token_id AND t.revoked_at IS NULL AND t.expires_at > now() AND u.enabled;
    ELSE
        RETURN QUERY SELECT NULL::jsonb, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM sessions s JOIN users u ON u.id = s.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE s.id = session_id AND s.revoked_at IS NULL AND s.expires_at > now() AND u.enabled AND u.kind = 'person';
    END IF;
END $$;

-- Whether a value of the request was used, whether one is still stored, and when the first one is deleted that nobody has used.
-- A patch whose values an agent makes has no wraps. It is used once an agent begins to write.
CREATE FUNCTION sb_value_traces(request uuid) RETURNS jsonb LANGUAGE plpgsql AS $$
BEGIN
    RETURN (SELECT jsonb_build_object(
                'used', coalesce(bool_or(w.used), false)
                        OR EXISTS (SELECT FROM sync_jobs j WHERE j.request_id = request AND j.write_version IS NOT NULL),
                'kept', coalesce(bool_or(w.kept), false),
                'expire_at', sb_us(min(w.expires_at) FILTER (WHERE w.kept AND NOT w.used)))
            FROM (SELECT consumed_at IS NOT NULL AS used, shredded_at IS NULL AND expires_at > now() AS kept, expires_at
                  FROM secret_wraps WHERE request_id = request) w);
END $$;

-- PostgreSQL sets up every subquery of a statement for each run, also those that a CASE skips. So what few requests need for their
-- warnings stands in the functions below, which cost nothing until they are called.

-- Whether the scope of the agent allows jobs for the provider and, unless it is NULL, the cluster, and whether the agent has a store for
-- them that is not paused altogether. An older agent reports no stores.
CREATE FUNCTION sb_serves(agent agents, provider text, cluster text) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT agent.status <> 'revoked' AND (agent.scope_providers IS NULL OR provider = ANY (agent.scope_providers))
       AND (cluster IS NULL OR agent.scope_clusters IS NULL OR cluster = ANY (agent.scope_clusters))
       AND (agent.stores IS NULL OR jsonb_path_exists(sb_store_for(agent.stores, agent.scope_clusters, provider, cluster, 'read'),
                                                      '$ ? (!exists(@.paused) || @.paused == "patches")') IS TRUE)
$$;

-- Describes the agents that could run a job. `live`: one was seen within five minutes. `unserved`: there are agents, but none for this
-- store. With in_detail also the abilities of the live ones, and their `trouble` if none of them can use the store.
CREATE FUNCTION sb_agents_for(provider text, cluster text, job_type text, in_detail boolean) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
DECLARE
    seen_since timestamptz := now() - interval '5 minutes';
    live jsonb;
BEGIN
    IF in_detail THEN
        SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                                  'undo', bool_or(abilities ? 'undo'), 'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
        INTO live
        FROM (SELECT a.abilities, sb_store_for(a.stores, a.scope_clusters, provider, cluster, job_type) ->> 'trouble' AS trouble
              FROM agents a WHERE a.last_seen_at > seen_since AND sb_serves(a, provider, cluster) OFFSET 0) AS told
        HAVING count(*) > 0;
    ELSE
        SELECT '{"live": true}'::jsonb INTO live FROM agents a WHERE a.last_seen_at > seen_since AND sb_serves(a, provider, cluster) LIMIT 1;
    END IF;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM agents a WHERE sb_serves(a, provider, cluster)));
END $$;

-- About the values of a request that come from other people or from an agent.
CREATE FUNCTION sb_foreign_values(request access_requests) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN jsonb_build_object(
        'requester_has_access', sb_requester_has_access(request, ARRAY(
            SELECT asked ->> 'key_name' FROM jsonb_array_elements(request.asked_values) AS asked
            UNION ALL SELECT jsonb_object_keys(request.generated_values))),
        'colleague_disabled', EXISTS (SELECT FROM open_asks a JOIN users u ON u.id = a.user_id
                                      WHERE a.request_id = request.id AND NOT u.enabled));
END $$;

-- If most requests are for one secret, the statistics make the planner expect that of every secret, and it reads the whole table in
-- place of the index. This tells it to expect ten requests for each.
ALTER TABLE access_requests ALTER COLUMN effective_ref SET (n_distinct = -0.1);
DO $$ BEGIN
    -- The setting takes effect with the next statistics. A new database must get none, because they would describe an empty table.
    IF EXISTS (SELECT FROM pg_stats WHERE schemaname = current_schema() AND tablename = 'access_requests') THEN
        ANALYZE access_requests (effective_ref);
    END IF;
END $$;
