-- The agents that get the jobs of a store, also while they are offline or the store has trouble. A lock file counts only here.
-- `places` are those of the agent's file for this store, under the agent's own name for it. Null: it has reported no file.
-- `among` spares the look at other agents.
CREATE FUNCTION sb_store_locks(provider text, store text, among uuid[] DEFAULT NULL)
RETURNS TABLE (agent_id uuid, agent_name text, has_lock boolean, default_mount text, places jsonb)
LANGUAGE plpgsql STABLE ROWS 2 SET plan_cache_mode = force_generic_plan AS $$ BEGIN
    RETURN QUERY
    SELECT a.id, a.name, jsonb_exists(a.abilities, 'orders'), own.report ->> 'default_mount',
           (SELECT to_jsonb(ARRAY(
                SELECT place FROM jsonb_array_elements(l.content -> 'places') AS place
                WHERE place ->> 'provider_type' = provider AND place ->> 'cluster_name' IS NOT DISTINCT FROM own.report ->> 'cluster_name'))
            FROM current_locks l WHERE l.agent_id = a.id)
    FROM agents a CROSS JOIN LATERAL (
        SELECT CASE WHEN a.stores IS NOT NULL THEN sb_store_for(a.stores, a.scope_clusters, provider, store, 'read')
                    -- An agent that names no stores serves its whole scope.
                    WHEN jsonb_exists(a.abilities, 'orders') OR a.last_seen_at > now() - interval '1 day'
                    THEN jsonb_build_object('cluster_name', store) END AS report
        OFFSET 0) AS own
    WHERE a.status <> 'revoked' AND (provider = ANY (a.scope_providers)) IS NOT FALSE AND (store = ANY (a.scope_clusters)) IS NOT FALSE
      AND (a.id = ANY (among)) IS NOT FALSE AND own.report IS NOT NULL;
END $$;

-- Those of the `places` that have the secret. Places do not overlap, so there are several only if the mount is not known.
CREATE FUNCTION sb_places_at(places jsonb, mount text, ref text) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
    RETURN CASE WHEN places IS NOT NULL THEN to_jsonb(ARRAY(
        SELECT place FROM jsonb_array_elements(places) AS place
        WHERE (place ->> 'kv_mount' = mount) IS NOT FALSE
          AND starts_with(ref, sb_folded_name(place ->> 'provider_type', coalesce(place ->> 'secret_ref_prefix', ''))))) END;
END $$;

-- Whether one of the SSH `signatures` holds one of the `keys`, which are a line of a lock file or a list of lines. The server has
-- checked both before it stored them.
CREATE FUNCTION sb_is_signed_with(signatures jsonb, keys jsonb) RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM jsonb_array_elements_text(signatures) AS signature, jsonb_path_query(keys, 'lax $[*]') AS line
        WHERE position(decode(substring(line #>> '{}' FROM 'AAAA[A-Za-z0-9+/=]+'), 'base64')
                       IN decode(regexp_replace(signature, '-----[A-Z ]+-----', '', 'g'), 'base64')) > 0);
END $$;

-- The users whose signature the agent of an order would count. `list` is 'approve' or 'emergency'. Nobody votes twice, so whoever
-- has approved needs the key with which they have signed.
CREATE FUNCTION sb_signers(request access_requests, list text) RETURNS uuid[]
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    names jsonb;
BEGIN
    SELECT lower((sb_places_at(l.places, coalesce(request.kv_mount, l.default_mount), request.effective_ref) -> 0 -> list)::text)::jsonb
    INTO names FROM sb_store_locks(request.target_provider_type, request.cluster_name, ARRAY[request.order_agent_id]) l;
    RETURN ARRAY(
        SELECT u.id FROM agent_locks l CROSS JOIN LATERAL jsonb_each(nullif(l.content -> 'people', 'null')) AS person
        CROSS JOIN LATERAL (SELECT id FROM users WHERE email = lower(person.key) OFFSET 0) AS u
        WHERE l.agent_id = request.order_agent_id AND jsonb_exists(names, lower(person.key)) AND person.value NOT IN ('[]', 'null')
          AND CASE WHEN list = 'emergency' THEN true
                   WHEN (SELECT decision FROM approvals WHERE request_id = request.id AND approver_id = u.id) = 'approve'
                   THEN sb_is_signed_with(request.signatures, person.value)
                   ELSE u.id <> request.requester_id END);
END $$;

-- For a pending order, these are only the holders who can sign it in some way, and the others cost nothing. Callers still ask
-- whether a holder may vote, or use the emergency.
CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
LANGUAGE plpgsql STABLE ROWS 20 SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    role_ids uuid[] := ARRAY[wanted];
    signers uuid[];
BEGIN
    IF wanted IS NULL THEN
        role_ids := ARRAY(SELECT r.id FROM roles r WHERE jsonb_exists(r.permissions, 'secret.approve'));
    END IF;
    IF request.order_agent_id IS NOT NULL AND request.status = 'pending' THEN
        signers := sb_signers(request, 'approve');
        IF wanted = request.emergency_role_id THEN
            signers := signers || sb_signers(request, 'emergency');
        END IF;
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(signers) AS one (id) CROSS JOIN LATERAL (SELECT * FROM held_roles h WHERE h.user_id = one.id OFFSET 0) AS g
        WHERE g.role_id = ANY (role_ids) AND sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    RETURN QUERY
    SELECT DISTINCT g.user_id
    -- OFFSET keeps the search on the index, whatever the number of roles.
    FROM unnest(role_ids) AS one (id) CROSS JOIN LATERAL (SELECT * FROM held_roles WHERE role_id = one.id OFFSET 0) AS g
    -- sb_scope_covers implies the first two conditions. They cost less, and leave it few grants.
    WHERE (g.scope ->> 'project_id' = request.project_id::text) IS NOT FALSE
      AND starts_with(request.effective_ref, sb_folded_name(request.target_provider_type, g.scope ->> 'secret_ref_prefix')) IS NOT FALSE
      AND sb_scope_covers(g.scope, request);
END $$;

-- While an order waits for votes, only those count who can sign it. What follows, such as the review of an emergency, needs no
-- signature.
CREATE OR REPLACE FUNCTION sb_voter_groups(request access_requests, voter uuid) RETURNS integer LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN request.asked_values <> '[]' AND request.asked_values @> jsonb_build_array(jsonb_build_object('user_id', voter)) THEN 0
                WHEN request.order_agent_id IS NULL OR request.status <> 'pending' THEN sb_groups_by_grants(request, voter)
                -- The grants cost less, and leave few people.
                WHEN sb_groups_by_grants(request, voter) = 0 OR voter <> ALL (sb_signers(request, 'approve')) THEN 0
                ELSE sb_groups_by_grants(request, voter) END
$$;

-- A rejection needs no signature. An order has no asked values.
CREATE FUNCTION sb_may_reject(request access_requests, voter uuid) RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN request.order_agent_id IS NULL THEN sb_may_vote(request, voter) ELSE sb_groups_by_grants(request, voter) <> 0 END
$$;

CREATE OR REPLACE FUNCTION sb_may_use_emergency(request access_requests, person uuid) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN EXISTS (SELECT FROM held_roles g JOIN users u ON u.id = g.user_id
                   WHERE g.user_id = person AND g.role_id = request.emergency_role_id AND sb_scope_covers(g.scope, request)
                     AND u.enabled AND u.kind = 'person')
       AND (request.order_agent_id IS NULL OR request.status <> 'pending' OR person = ANY (sb_signers(request, 'emergency')));
END $$;

-- OLD is still pending, so an approval of an order counts only if its voter can sign.
CREATE OR REPLACE FUNCTION sb_keep_which_votes_counted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    UPDATE approvals a SET counted = false
    WHERE a.request_id = NEW.id
      AND NOT CASE WHEN a.decision = 'approve' THEN sb_may_vote(OLD, a.approver_id) ELSE sb_may_reject(OLD, a.approver_id) END;
    IF NEW.further_groups <> '[]' THEN
        UPDATE approvals a SET counted_for = sb_voter_groups(OLD, a.approver_id) WHERE a.request_id = NEW.id;
    END IF;
    RETURN NULL;
END $$;
