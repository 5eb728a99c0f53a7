-- Each table that a statement names costs time at each run, even if the statement does not read it. So the usual case gets a short
-- statement of its own, and what few requests need is a function.

-- The agents that may work in a store of the type `provider`.
CREATE FUNCTION sb_agents_at(store uuid, provider text)
RETURNS TABLE (id uuid, abilities jsonb, last_seen_at timestamptz, trouble text) LANGUAGE sql STABLE ROWS 2 AS $$
    SELECT a.id, a.abilities, a.last_seen_at, told.report ->> 'trouble'
    FROM store_agents l JOIN agents a ON a.id = l.agent_id
    -- The heartbeat has the health.
    CROSS JOIN LATERAL (SELECT sb_report_of(a.stores, provider, l.reported_name) OFFSET 0) AS told (report)
    WHERE l.store_id = store AND l.is_current AND a.status <> 'revoked' AND coalesce(told.report ->> 'paused', 'patches') = 'patches'
$$;

CREATE OR REPLACE FUNCTION sb_agents_of(store uuid, provider text, wanted text)
RETURNS TABLE (id uuid, abilities jsonb, last_seen_at timestamptz, trouble text) LANGUAGE sql STABLE ROWS 2 AS $$
    SELECT * FROM sb_agents_at(coalesce(store, sb_store_called(provider, wanted)), provider)
    UNION ALL
    SELECT a.id, a.abilities, a.last_seen_at, NULL FROM agents a
    WHERE store IS NULL AND a.linked_stores IS NULL AND sb_serves_unknown_store(a, provider, wanted)
$$;

-- Without `in_detail`, the result may lack the abilities and the trouble.
CREATE OR REPLACE FUNCTION sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    seen_since timestamptz := now() - interval '5 minutes';
    live jsonb;
BEGIN
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE last_seen_at > seen_since LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE last_seen_at > seen_since HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;

CREATE VIEW named_stores AS
SELECT s.id, s.provider_type, s.name, coalesce(s.default_mount, '') AS default_mount, s.is_forgotten,
       ARRAY(SELECT former.name FROM store_aliases former WHERE former.store_id = s.id) AS aliases
FROM stores s;

-- Returns at least the stores on which the names of secrets in the stores `wanted` depend. A NULL among these needs all stores.
CREATE OR REPLACE FUNCTION sb_naming_stores(wanted uuid[]) RETURNS json
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$ DECLARE
    found_stores json;
BEGIN
    -- A few stores cost less than the choice among them.
    SELECT json_agg(named) INTO found_stores FROM named_stores named
    WHERE array_position(wanted, NULL) IS NOT NULL OR NOT EXISTS (SELECT FROM stores OFFSET 5);
    IF found_stores IS NOT NULL THEN
        RETURN found_stores;
    END IF;
    RETURN (SELECT json_agg(named) FROM named_stores named WHERE named.id = ANY (ARRAY(
                SELECT n.store_id FROM store_names n
                WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', s.name, s.provider_type]) FROM stores s WHERE s.id = ANY (wanted)))
                UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten LIMIT 2))));
END $$;

-- `same` is sb_same_secrets(wanted), or NULL if the caller has not read that.
DROP FUNCTION sb_secret_facts(uuid, jsonb);
CREATE FUNCTION sb_secret_facts(wanted uuid, keys jsonb, same uuid[] DEFAULT NULL) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (
        SELECT CASE WHEN s.merged_into IS NOT NULL THEN sb_secret_facts(s.merged_into, keys)
                    ELSE sb_known_facts(s, same, keys) || jsonb_build_object('is_refreshing', EXISTS (
                        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                                  AND j.created_at > now() - interval '1 minute')) END
        FROM secrets s WHERE s.id = wanted);
END $$;

-- The users who may give a pending order their vote, and can sign it.
CREATE FUNCTION sb_order_signers(request access_requests) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN jsonb_build_object(
        'approve', ARRAY(SELECT signer FROM unnest(sb_signers(request, 'approve')) AS signer WHERE sb_groups_by_grants(request, signer) <> 0),
        'emergency', sb_signers(request, 'emergency'));
END $$;

CREATE FUNCTION sb_has_binary_value(request uuid) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (SELECT bool_or(w.is_binary) FROM secret_wraps w WHERE w.request_id = request AND w.superseded_at IS NULL);
END $$;

CREATE FUNCTION sb_decided_at(request uuid) RETURNS timestamptz LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (SELECT decided_at FROM access_requests WHERE id = request);
END $$;

-- PostgreSQL has expected 1,000 approvers, and read all users to find their addresses.
ALTER FUNCTION sb_some_approvers(access_requests, integer) ROWS 10;

-- The outbox is mostly empty when PostgreSQL plans this, and has thousands of rows during a burst.
ALTER FUNCTION sb_take_turn() SET enable_seqscan = off;
-- For each grant, these have read up to some hundred roles to find one.
ALTER FUNCTION sb_groups_by_grants(access_requests, uuid) SET enable_seqscan = off;
ALTER FUNCTION sb_role_holders(access_requests, uuid) SET enable_seqscan = off;
