-- Lists have followed SB_WORKER_AGENTS_STALE_AFTER, but requests and discoveries have counted five minutes of their own.

-- The one definition of “online”. A heartbeat makes an agent active, and the sweeper makes it stale after SB_WORKER_AGENTS_STALE_AFTER.
-- A new agent is active before it has connected.
CREATE FUNCTION sb_is_online(agent agents) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT agent.status = 'active' AND agent.last_seen_at IS NOT NULL
$$;

CREATE OR REPLACE VIEW current_locks AS
SELECT l.agent_id, l.content, sb_is_online(a) AS is_online, a.created_at
FROM agent_locks l JOIN agents a ON a.id = l.agent_id WHERE a.status <> 'revoked' AND jsonb_exists(a.abilities, 'orders');

DROP FUNCTION sb_agents_of, sb_agents_at;

-- The agents that may work in a store of the type `provider`.
CREATE FUNCTION sb_agents_at(store uuid, provider text)
RETURNS TABLE (id uuid, abilities jsonb, is_online boolean, last_seen_at timestamptz, trouble text) LANGUAGE sql STABLE ROWS 2 AS $$
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;

-- The agents that may carry out a request. While the request has no `store`, the name `wanted` counts.
CREATE FUNCTION sb_agents_of(store uuid, provider text, wanted text)
RETURNS TABLE (id uuid, abilities jsonb, is_online boolean, last_seen_at timestamptz, trouble text) LANGUAGE sql STABLE ROWS 2 AS $$
    SELECT * FROM sb_agents_at(coalesce(store, sb_store_called(provider, wanted)), provider)
    UNION ALL
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;

-- What the online agents of a request can do, or whether the request has no agent at all. Without `in_detail`, the result may lack the
-- abilities and the trouble.
CREATE OR REPLACE FUNCTION sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    live jsonb;
BEGIN
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE is_online LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;

-- Whether a read that has become due at `due` must wait for an earlier change of its secret. NULL if no such change is open, and false if no
-- online agent can take the change. `offered` are the abilities with which the agent `claimer` would take the change.
CREATE OR REPLACE FUNCTION sb_waits_for_change(secret uuid, due timestamp with time zone, claimer uuid DEFAULT NULL::uuid, offered jsonb DEFAULT NULL::jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_cluster, j.scope_agent,
           concat_ws(' ', j.required_ability, CASE WHEN j.generates THEN 'generate' END,
                     CASE WHEN j.write_version IS NOT NULL THEN 'versions' END) AS needed
    INTO change
    FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
        SELECT * FROM sync_jobs j
        WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch' AND j.created_at <= due
          AND j.status NOT IN ('succeeded', 'failed', 'expired')
        ORDER BY j.created_at FETCH FIRST ROW WITH TIES) AS j
    ORDER BY j.created_at, (SELECT r.decided_at FROM access_requests r WHERE r.id = j.request_id), j.id LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    ELSIF change.status = 'claimed' THEN
        RETURN true;
    END IF;
    RETURN (SELECT u.enabled FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = change.request_id) AND EXISTS (
        SELECT FROM (SELECT claimer, offered WHERE offered IS NOT NULL
                     UNION ALL
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider, change.scope_cluster) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.is_online) AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;

-- What a request shows of its job. `same` is sb_same_secrets of its secret. The `created_at` of a job is when it becomes due.
CREATE OR REPLACE FUNCTION sb_job_facts(job uuid, same uuid[]) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (
        SELECT jsonb_build_object(
            'note', CASE WHEN c.status IN ('queued', 'succeeded') THEN c.note END, 'passed_change', c.has_passed_change,
            'untaken', c.status = 'queued' AND c.created_at < now() - interval '30 seconds',
            'abandoned', c.status = 'claimed' AND c.claim_expires_at <= now(),
            'held_up', CASE WHEN c.status <> 'queued' THEN false
                            WHEN c.job_type = 'read' THEN sb_waits_for_change(c.secret_id, c.created_at)
                            ELSE EXISTS (SELECT FROM sync_jobs other
                                         WHERE other.secret_id = ANY (same) AND other.finished_at IS NULL AND other.job_type = 'patch'
                                           AND other.created_at < least(c.created_at, now() - interval '1 minute')) END)
        FROM sync_jobs c WHERE c.id = job);
END $$;
