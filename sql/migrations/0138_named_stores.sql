-- Every store gets a name, and every open request a store. See docs/reference/store-names.md.

-- 1. From here on, servers up to version 0.10.0 must change and reveal nothing. 0080_shut_out_older_servers.sql explains how. No column gets
-- back a name that a still older server knows.

-- They are not ready, and do not start.
WITH moved AS (DELETE FROM schema_additions RETURNING *) INSERT INTO schema_migrations SELECT * FROM moved;

-- Every change or reveal with an audit event. Event streams and exports.
ALTER TABLE audit_events RENAME api_request_id TO api_call_id;

-- Callers: people and their tokens, agents, SCIM, links for values, invitations, and the steps of a login.
ALTER TABLE users RENAME needs_new_password TO password_needs_change;
ALTER TABLE agents RENAME former_secret_hash TO old_secret_hash;
ALTER TABLE scim_tokens RENAME bearer_hash TO bearer_digest;
ALTER TABLE open_asks RENAME link_valid_until TO link_deadline;
ALTER TABLE invitations RENAME token_hash TO link_digest;
ALTER TABLE call_rates RENAME replenished_at TO full_again_at;
ALTER TABLE provider_logins RENAME state_digest TO state_sha256;

-- Sweepers that write no audit event.
ALTER TABLE refresh_tokens RENAME next_renewal_at TO renewal_due_at;
ALTER TABLE gitops_observations RENAME claimed_until TO leased_until;
ALTER TABLE signing_secrets RENAME in_use_since TO signing_since;

-- Reminders, messages of watches, and deliveries.
ALTER TABLE request_reminders RENAME reminded_user_ids TO notified_user_ids;
ALTER TABLE secret_wraps RENAME reminder_queued_at TO reminder_added_at;
ALTER FUNCTION sb_watch_summary RENAME TO sb_watch_details;
ALTER TABLE notification_outbox RENAME attempt_id TO delivery_attempt_id;

-- 2. Find out what names mean today, before any of them changes.

-- True for a store that a request has added and that no agent has served yet. Such a store is only used when a request names it.
ALTER TABLE stores ADD COLUMN awaits_agent boolean NOT NULL DEFAULT false;

CREATE FUNCTION sb_is_default_store(name text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT name ~ '^default(-[0-9]+)?$' $$;
COMMENT ON FUNCTION sb_is_default_store IS
$$Whether this is a name that the server gives to a store: `default`, or a variant such as `default-2`, which an upgrade uses if `default`
is taken. The same rule as api::isDefaultStore.$$;

CREATE FUNCTION sb_first_store_name(provider text) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN (SELECT CASE WHEN count(DISTINCT scope_clusters) = 1 AND bool_and((cardinality(scope_clusters) = 1) IS TRUE)
                        THEN min(scope_clusters[1]) ELSE 'default' END
            FROM agents WHERE status <> 'revoked' AND linked_stores IS NULL AND (provider = ANY (scope_providers)) IS NOT FALSE);
END $$;
COMMENT ON FUNCTION sb_first_store_name IS
$$The store for a request that names none, while its type has no store. This is `default`, unless the agents that may still report a store
of the type were all created for the same single name.$$;

CREATE FUNCTION sb_is_expected_store(provider text, wanted text) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN EXISTS (SELECT FROM agents WHERE status <> 'revoked' AND wanted = ANY (scope_clusters) AND (provider = ANY (scope_providers)) IS NOT FALSE);
END $$;
COMMENT ON FUNCTION sb_is_expected_store IS
$$Whether an agent that is not revoked was created for a store with this type and name.$$;

-- The additional names in an agent's scope that mean one of the agent's stores.
CREATE TABLE scope_names AS
SELECT DISTINCT s.provider_type, extra.name, s.id AS store_id
FROM agents a CROSS JOIN unnest(a.scope_clusters) AS extra (name) JOIN store_agents l ON l.agent_id = a.id JOIN stores s ON s.id = l.store_id
WHERE sb_store_called(s.provider_type, extra.name) = s.id
  AND NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = s.provider_type AND n.name = extra.name);

-- The open requests without a store, each with the name of the store that it would get, or NULL. If the store comes from the request's
-- secret, it was just merged or added. A name that only a guess resolves counts for nothing, because rules for it may have been deleted since.
-- An unknown name gets a new store only if an agent, a policy or a target expects one.
CREATE TABLE unplaced AS
SELECT r.id, r.target_provider_type AS provider_type, CASE
    WHEN s.store_id IS NOT NULL THEN s.cluster_name
    WHEN held.name IS NOT NULL THEN held.name
    WHEN r.cluster_name IS NOT NULL
        THEN CASE WHEN sb_store_called(r.target_provider_type, r.cluster_name) IS NULL
                       AND (sb_is_expected_store(r.target_provider_type, r.cluster_name)
                            OR jsonb_exists(sb_unknown_names(r.target_provider_type), r.cluster_name)) THEN r.cluster_name END
    WHEN coalesce(r.undoes_id, r.access_request_id) IS NOT NULL THEN NULL
    WHEN known.stores = 1 THEN known.name
    WHEN known.stores = 0 THEN sb_first_store_name(r.target_provider_type) END AS name
FROM access_requests r JOIN secrets s ON s.id = sb_secret_id(r.secret_id)
LEFT JOIN (store_names n JOIN stores held ON held.id = n.store_id) ON n.provider_type = r.target_provider_type AND n.name = r.cluster_name
CROSS JOIN LATERAL (SELECT count(*), min(name) FROM stores WHERE provider_type = r.target_provider_type AND NOT is_forgotten) AS known (stores, name)
WHERE r.store_id IS NULL AND r.status IN ('pending', 'approved');

-- 3. Name the stores. An unnamed store keeps the empty name as an alias. It never gets a name that is in use, because the rules and agents
-- for that name would start to apply to it.

-- Naming a store or placing a request is no activity, so steps 3 to 5 keep `updated_at`.
ALTER TABLE access_requests DISABLE TRIGGER access_requests_touch;
ALTER TABLE agents DISABLE TRIGGER agents_touch;
ALTER TABLE sync_jobs DISABLE TRIGGER sync_jobs_touch;

CREATE TABLE new_names AS
WITH used AS MATERIALIZED (
    SELECT * FROM (
        SELECT provider_type, name FROM store_names
        UNION SELECT provider_type, name FROM store_rules
        UNION SELECT provider_type, cluster_name FROM secrets WHERE store_id IS NULL
        UNION SELECT NULL, unnest(scope_clusters) FROM agents WHERE status <> 'revoked') AS named
    WHERE sb_is_default_store(name))
SELECT s.id, s.provider_type, (
    SELECT variant FROM generate_series(1, (SELECT count(*) + 1 FROM used)) AS number, concat('default', '-' || nullif(number, 1)) AS variant
    WHERE NOT EXISTS (SELECT FROM used WHERE used.name = variant AND (used.provider_type = s.provider_type) IS NOT FALSE)
    ORDER BY number LIMIT 1) AS name
FROM stores s WHERE s.name = '';

UPDATE stores s SET name = n.name FROM new_names n WHERE n.id = s.id;
-- Signed orders keep the store name that they were signed with.
UPDATE access_requests r SET cluster_name = n.name FROM new_names n
WHERE r.store_id = n.id AND r.status IN ('pending', 'approved') AND r.order_text = '';
UPDATE unplaced u SET name = n.name FROM new_names n WHERE u.provider_type = n.provider_type AND u.name = '';
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'store.rename', 'store:' || id, 'success', gen_random_uuid(),
       jsonb_build_object('provider_type', provider_type, 'name', name, 'previous_name', '')
FROM new_names;
INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, '', id FROM new_names UNION ALL TABLE scope_names;
ALTER TABLE stores ADD CONSTRAINT stores_name_check CHECK (name <> '');

INSERT INTO stores (provider_type, name, auto_discover, awaits_agent)
SELECT DISTINCT provider_type, name, false, true FROM unplaced u
WHERE name IS NOT NULL AND NOT EXISTS (SELECT FROM store_names n WHERE n.provider_type = u.provider_type AND n.name = u.name);
UPDATE secrets s SET store_id = st.id FROM stores st
WHERE st.awaits_agent AND s.store_id IS NULL AND s.provider_type = st.provider_type AND s.cluster_name = st.name;
INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, '', id FROM stores WHERE name = 'default' ON CONFLICT DO NOTHING;

-- 4. A name now means the store with that name or alias, and nothing else.

CREATE OR REPLACE FUNCTION sb_store_called(provider text, wanted text) RETURNS uuid
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN
    RETURN (SELECT s.id FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted AND NOT s.is_forgotten);
END $$;
COMMENT ON FUNCTION sb_store_called IS
$$The store of this type with the name or alias `wanted`. NULL if there is none, or if the store is forgotten.$$;

CREATE OR REPLACE FUNCTION sb_unknown_names(provider text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN to_jsonb(ARRAY(
        SELECT DISTINCT r.name FROM store_rules r
        WHERE r.kind <> 'grant' AND (r.provider_type = provider) IS NOT FALSE
          AND NOT EXISTS (SELECT FROM store_names n JOIN stores s ON s.id = n.store_id
                          WHERE n.name = r.name AND (n.provider_type = r.provider_type) IS NOT FALSE AND NOT s.awaits_agent) ORDER BY 1));
END $$;
COMMENT ON FUNCTION sb_unknown_names IS
$$The store names that policies and targets for this type use but that no store has, as a JSON list. Such a rule may be meant for the
store `default`. A store that awaits its agent doesn't count, because otherwise a requester could lift that check by adding one.$$;

DROP FUNCTION sb_agents_for, sb_agents_of;

CREATE FUNCTION sb_agents_of(store uuid, provider text)
    RETURNS TABLE(id uuid, abilities jsonb, is_online boolean, last_seen_at timestamptz, trouble text)
    LANGUAGE sql STABLE ROWS 2
    AS $$
    SELECT * FROM sb_agents_at(store, provider)
    UNION ALL
    SELECT a.id, a.abilities, sb_is_online(a), a.last_seen_at, NULL FROM agents a
    WHERE (SELECT awaits_agent FROM stores WHERE id = store)
      AND a.linked_stores IS NULL AND a.status <> 'revoked' AND (provider = ANY (a.scope_providers)) IS NOT FALSE
      AND coalesce((SELECT name FROM stores WHERE id = store) = ANY (a.scope_clusters),
                   NOT EXISTS (SELECT FROM stores WHERE provider_type = provider AND NOT is_forgotten AND NOT awaits_agent))
$$;
COMMENT ON FUNCTION sb_agents_of IS
$$The agents that could carry out a request for the store, online or not: its sb_agents_at. While the store awaits its first agent, these
are the agents that have not reported their stores and would be allowed to serve it.$$;

CREATE FUNCTION sb_agents_for(store uuid, provider text, in_detail boolean) RETURNS jsonb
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
                              'delete', bool_or(abilities ? 'delete'), 'delete any_names', bool_or(abilities ?& '{delete,any_names}'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider)));
END $$;
COMMENT ON FUNCTION sb_agents_for IS
$$Sums up sb_agents_of as a JSON object, for the warnings of a request.
If an agent is online, `live` is true. With `in_detail`, further members say which abilities at least one online agent has. `trouble`
is then set if every online agent reports trouble with the store.
If no agent is online, `unserved` says whether agents exist, but none for this request.$$;

COMMENT ON FUNCTION sb_serves_unknown_store IS
$$Whether the agent may get a discovery that has no store, but only a provider type and perhaps the name `wanted`. Only an agent that has
never reported its stores may, because its listing is how it reports one. The agent must not be revoked, and its scope must allow the job.
No store may have the name. And an agent without names in its scope gets no name for which another agent was created.$$;

CREATE OR REPLACE FUNCTION sb_waits_for_change(secret uuid, due timestamptz, claimer uuid DEFAULT NULL, offered jsonb DEFAULT NULL) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_agent,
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
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.is_online) AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;

CREATE OR REPLACE FUNCTION sb_store_locks(store uuid, provider text, wanted text, among uuid[] DEFAULT NULL::uuid[])
    RETURNS TABLE(agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
    LANGUAGE plpgsql STABLE ROWS 2
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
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
                WHERE place ->> 'provider_type' = provider
                  AND coalesce(place ->> 'cluster_name', CASE WHEN sb_is_default_store(wanted) THEN wanted END) IS NOT DISTINCT FROM wanted))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a
    WHERE a.linked_stores IS NULL AND a.status <> 'revoked' AND (jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day')
      AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (wanted = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE;
END $$;

CREATE FUNCTION sb_store_name_in_lock(request access_requests) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ DECLARE
    locking uuid[] := ARRAY(SELECT agent_id FROM current_locks);
    own_name text;
BEGIN
    IF cardinality(locking) = 0 THEN
        RETURN request.cluster_name;
    END IF;
    SELECT place ->> 'cluster_name' INTO own_name
    FROM sb_store_locks(request.store_id, request.target_provider_type, request.cluster_name, locking) l,
         jsonb_array_elements(sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref)) AS place
    WHERE NOT jsonb_exists(place, 'unsigned') LIMIT 1;
    RETURN CASE WHEN FOUND THEN own_name ELSE request.cluster_name END;
END $$;
COMMENT ON FUNCTION sb_store_name_in_lock IS
$$The lock file's name for the request's store if the secret is locked, which is NULL if the file has none. Otherwise, the request's
`cluster_name`. Clients only recognize a locked secret by the name in their lock file, and would send its value unsealed.$$;

CREATE OR REPLACE FUNCTION sb_naming_stores(wanted uuid[]) RETURNS json
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
    found_stores json;
BEGIN
    -- A few stores cost less than the choice among them.
    SELECT json_agg(named) INTO found_stores FROM named_stores named
    WHERE array_position(wanted, NULL) IS NOT NULL OR NOT EXISTS (SELECT FROM stores OFFSET 5);
    IF found_stores IS NOT NULL THEN
        RETURN found_stores;
    END IF;
    RETURN (SELECT json_agg(named) FROM named_stores named WHERE named.id = ANY (ARRAY(
                WITH own AS MATERIALIZED (SELECT name, provider_type, awaits_agent FROM stores WHERE id = ANY (wanted))
                SELECT n.store_id FROM store_names n WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', own.name, own.provider_type]) FROM own))
                -- The name for a store that awaits its agent depends on whether its type has another.
                UNION ALL SELECT (SELECT s.id FROM stores s
                                  WHERE s.provider_type = own.provider_type AND NOT s.is_forgotten AND NOT s.awaits_agent LIMIT 1)
                          FROM own WHERE own.awaits_agent
                UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten AND NOT awaits_agent LIMIT 2))));
END $$;

CREATE OR REPLACE VIEW named_stores AS
SELECT s.id, s.provider_type, s.name, coalesce(s.default_mount, '') AS default_mount, s.is_forgotten,
       ARRAY(SELECT former.name FROM store_aliases former WHERE former.store_id = s.id) AS aliases
FROM stores s WHERE NOT s.awaits_agent;
COMMENT ON VIEW named_stores IS
$$Each store with the facts that the server needs to write the names of secrets: type, name, default mount and aliases. Leaves out stores
that await their first agent, so that they don't make the names of other secrets longer or ambiguous.$$;

CREATE OR REPLACE VIEW watch_gaps AS
WITH watched AS (
    SELECT w.environment_id FROM environment_watches w
    JOIN environments e ON e.id = w.environment_id JOIN projects p ON p.id = e.project_id WHERE p.status = 'active'),
looks AS (
    SELECT t.id AS target_id, t.environment_id, t.provider_type, coalesce(st.name, t.cluster_name, '') AS cluster_name,
           coalesce(t.kv_mount, d.kv_mount, st.default_mount) AS kv_mount, t.secret_ref_prefix AS claimed,
           d.prefix AS listed, d.not_listed, d.finished_at
    FROM watched JOIN store_targets t USING (environment_id)
    LEFT JOIN stores st ON st.provider_type = t.provider_type AND st.name = coalesce(t.cluster_name, st.name)
                       AND NOT st.is_forgotten AND NOT st.awaits_agent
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

DROP VIEW served_stores;
ALTER TABLE store_agents DROP COLUMN takes_scope;
CREATE VIEW served_stores AS
SELECT l.store_id, l.agent_id, s.provider_type, s.name, l.reported_name,
       coalesce(sb_report_of(a.stores, s.provider_type, l.reported_name), '{}')
           || coalesce(sb_report_of(a.linked_stores, s.provider_type, l.reported_name), '{}') AS report
FROM store_agents l JOIN stores s ON s.id = l.store_id JOIN agents a ON a.id = l.agent_id
WHERE l.is_current AND a.status <> 'revoked';
COMMENT ON VIEW served_stores IS
$$Each store with each agent that serves the store now, also while the agent is offline. Leaves out revoked agents. `reported_name` is
the agent's own name for the store, and `report` is what the agent has reported about the store.$$;

-- Agents are linked again with their next call. Reports no longer have `serves_scope`, and must not look changed because of that.
UPDATE agents SET linked_at = NULL, linked_stores = CASE WHEN linked_stores IS NOT NULL THEN to_jsonb(ARRAY(
    SELECT report - 'serves_scope' FROM jsonb_array_elements(linked_stores) WITH ORDINALITY AS sent (report, place) ORDER BY place)) END;

DROP INDEX access_requests_without_store;

-- 5. Give each open request its store, unless other rules might apply to it there. That's the case if a policy or target for its path
-- matches by a name or mount that the request gains or loses, or may be meant for the store `default`.

CREATE TABLE placed AS
WITH rules AS MATERIALIZED (
    SELECT selector ->> 'provider_type' AS provider_type, selector ->> 'cluster_name' AS name, selector ->> 'kv_mount' AS mount,
           coalesce(selector ->> 'secret_ref_prefix', '') AS prefix
    FROM policy_rules WHERE enabled
    UNION SELECT provider_type, cluster_name, kv_mount, secret_ref_prefix FROM environment_targets)
SELECT r.id, st.id AS store_id, st.name, st.provider_type, r.effective_ref, coalesce(r.kv_mount, st.default_mount) AS mount, st.default_mount
FROM unplaced u JOIN access_requests r USING (id) JOIN stores st ON st.id = sb_store_called(u.provider_type, u.name)
WHERE NOT EXISTS (
    SELECT FROM rules
    WHERE (rules.provider_type = st.provider_type) IS NOT FALSE AND starts_with(lower(r.effective_ref), lower(rules.prefix))
      AND (jsonb_exists(sb_store_names(st.id), rules.name) <> (rules.name IS NOT DISTINCT FROM r.cluster_name)
           OR sb_is_default_store(st.name) AND jsonb_exists(sb_unknown_names(st.provider_type) - st.name, rules.name)
           OR r.kv_mount IS NULL AND (rules.mount = st.default_mount OR rules.mount IS NOT NULL AND st.awaits_agent)
              AND jsonb_exists(sb_store_names(st.id), rules.name) IS NOT FALSE));

INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
SELECT DISTINCT store_id, name, provider_type, effective_ref, jsonb_strip_nulls(jsonb_build_object('kvMount', mount)), 'unknown', false,
       '-infinity'::timestamptz, '-infinity'::timestamptz
FROM placed ON CONFLICT DO NOTHING;

WITH moved AS (
    UPDATE access_requests r
    SET store_id = p.store_id, secret_id = s.id, kv_mount = p.mount, is_default_mount = r.is_default_mount OR (p.mount = p.default_mount) IS TRUE,
        cluster_name = CASE WHEN r.order_text = '' THEN p.name ELSE r.cluster_name END
    FROM placed p JOIN secrets s
        ON s.store_id = p.store_id AND s.secret_ref = p.effective_ref AND s.kv_mount IS NOT DISTINCT FROM p.mount AND s.merged_into IS NULL
    WHERE r.id = p.id
    RETURNING r.job_id, r.store_id, r.cluster_name, r.kv_mount, r.secret_id)
UPDATE sync_jobs j
SET store_id = r.store_id, secret_id = r.secret_id, scope_cluster = r.cluster_name,
    agent_scope = j.agent_scope || jsonb_strip_nulls(jsonb_build_object('cluster_name', r.cluster_name)),
    payload = CASE WHEN r.kv_mount IS NULL THEN j.payload ELSE jsonb_set(j.payload, '{target_provider_config,kvMount}', to_jsonb(r.kv_mount)) END
FROM moved r WHERE j.id = r.job_id;

INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'request.place', 'request:' || id, 'success', id, jsonb_build_object('store_id', store_id) FROM placed;

-- A request may be older than the lock on its secret. Clients must still recognize that lock when someone corrects the request.
UPDATE access_requests r SET cluster_name = sb_store_name_in_lock(r)
WHERE r.status IN ('pending', 'approved') AND r.order_text = '' AND r.store_id IS NOT NULL
  AND r.cluster_name IS DISTINCT FROM sb_store_name_in_lock(r);

ALTER TABLE access_requests ENABLE TRIGGER access_requests_touch;
ALTER TABLE agents ENABLE TRIGGER agents_touch;
ALTER TABLE sync_jobs ENABLE TRIGGER sync_jobs_touch;

-- 6. Fail the open requests that still have no store. Then stop the rest of each set of changes that has partly ended, which a 0.9.0
-- server could also cause. As in the server, a request can't be stopped once an agent has used its values: that agent finishes it, or
-- it expires. And once any values of a set have been used, only a rejection or a withdrawal stops the rest.

CREATE TABLE stoppable AS
SELECT r.id, r.status, r.store_id, CASE WHEN r.type = 'patch' THEN r.set_id END AS set_id FROM access_requests r
WHERE r.status IN ('pending', 'approved') AND (r.store_id IS NULL OR r.set_id IS NOT NULL)
  AND (r.status = 'pending' OR NOT (sb_value_traces(r.id) -> 'used')::boolean);

CREATE TABLE stopped AS
SELECT id, status AS was, 'failed' AS status,
       'No action was taken because the upgrade could not assign this request to a store with the same rules. '
       'Create a new request and specify the store.' AS reason, jsonb_build_object('cause', 'store unknown') AS metadata
FROM stoppable WHERE store_id IS NULL;

INSERT INTO stopped
SELECT s.id, s.status, ended.status, 'Another ' || cause || '.',
       jsonb_build_object('cause', 'another ' || cause, 'set_id', s.set_id, 'ended_request_id', ended.id)
FROM stoppable s CROSS JOIN LATERAL (
    SELECT m.id, coalesce(failing.status, m.status) AS status FROM sb_set_members(s.set_id) m LEFT JOIN stopped failing USING (id)
    WHERE m.status IN ('rejected', 'cancelled')
       OR (failing.id IS NOT NULL OR s.status = 'pending' AND m.status IN ('failed', 'expired'))
          AND NOT EXISTS (SELECT FROM sb_set_members(s.set_id) other WHERE (sb_value_traces(other.id) -> 'used')::boolean)
    ORDER BY m.finished_at, m.id LIMIT 1) AS ended
CROSS JOIN concat('request in the set ',
                  CASE ended.status WHEN 'rejected' THEN 'was rejected' WHEN 'cancelled' THEN 'was withdrawn' ELSE ended.status END) AS cause
WHERE s.store_id IS NOT NULL;

UPDATE access_requests r
SET status = s.status, finished_at = now(), decided_at = coalesce(r.decided_at, CASE WHEN s.status = 'rejected' THEN now() END),
    reject_reason = CASE WHEN s.status = 'rejected' THEN s.reason END, failure_reason = CASE WHEN s.status IN ('failed', 'expired') THEN s.reason END
FROM stopped s WHERE r.id = s.id;

UPDATE sync_jobs SET status = 'expired', error = NULL, note = 'The request was stopped.', finished_at = now(), claim_expires_at = NULL
WHERE request_id IN (SELECT id FROM stopped) AND status IN ('queued', 'claimed');

WITH shredded AS (
    UPDATE secret_wraps SET encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = now()
    WHERE request_id IN (SELECT id FROM stopped) AND encrypted_value IS NOT NULL RETURNING request_id)
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'request.transition', 'request:' || id, 'success', id, metadata || jsonb_strip_nulls(jsonb_build_object(
    'target', status, 'from', nullif(was, 'pending'), 'shredded_wraps', (SELECT count(*) FROM shredded WHERE request_id = stopped.id)))
FROM stopped;

DROP TABLE scope_names, unplaced, new_names, placed, stoppable, stopped;
