-- An index finds the grants and policies that may apply to a secret, without reading those of other teams. A scope or selector has one
-- key, taken from its narrowest part. A secret has the keys of all scopes that can cover it. Keys only narrow the search, so they may
-- ignore case and length. The scope itself decides.
CREATE FUNCTION sb_lookup_key(scope jsonb) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT left(coalesce('p' || (scope ->> 'project_id'), 'f' || lower(scope ->> 'secret_ref_prefix' COLLATE "C"),
                         's' || (scope ->> 'cluster_name'), ''), 100)
$$;

-- `store_names` is a list of texts.
CREATE FUNCTION sb_lookup_keys(project uuid, ref text, store_names jsonb) RETURNS text[] LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$ DECLARE
    folder text := left('f' || lower(ref COLLATE "C"), 100);
    keys text[] := ARRAY['', 'p' || project];
BEGIN
    FOR size IN 2 .. length(folder) LOOP
        keys := array_append(keys, left(folder, size));
    END LOOP;
    FOR place IN 0 .. jsonb_array_length(store_names) - 1 LOOP
        keys := array_append(keys, left('s' || (store_names ->> place), 100));
    END LOOP;
    RETURN keys;
END $$;

CREATE INDEX user_roles_by_lookup_key ON user_roles (sb_lookup_key(scope) COLLATE "C", role_id);
CREATE INDEX policy_rules_by_lookup_key ON policy_rules (sb_lookup_key(selector) COLLATE "C");

-- Without a wanted role: the holders of any role that can approve.
CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE (user_id uuid)
LANGUAGE plpgsql STABLE ROWS 20 SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    signers uuid[];
    keys text[];
BEGIN
    IF request.order_agent_id IS NOT NULL AND request.status = 'pending' THEN
        signers := sb_signers(request, 'approve');
        IF wanted = request.emergency_role_id THEN
            signers := signers || sb_signers(request, 'emergency');
        END IF;
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(signers) AS one (id) CROSS JOIN LATERAL (SELECT * FROM held_roles h WHERE h.user_id = one.id OFFSET 0) AS g
        WHERE coalesce(g.role_id = wanted, (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
          AND sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    keys := sb_lookup_keys(request.project_id, request.effective_ref,
                           coalesce(sb_store_names(request.store_id), jsonb_build_array(request.cluster_name)));
    IF wanted IS NOT NULL THEN
        -- For a list of keys, PostgreSQL would read all grants of the role if most roles have few.
        RETURN QUERY
        SELECT DISTINCT g.user_id
        FROM unnest(keys) AS one (key) CROSS JOIN LATERAL (
            SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = one.key AND h.role_id = wanted OFFSET 0) AS g
        WHERE sb_scope_covers(g.scope, request);
        RETURN;
    END IF;
    -- Steps through the index from one role to the next. So neither thousands of developers nor hundreds of roles are read.
    RETURN QUERY
    WITH RECURSIVE granted (key, role_id) AS (
        SELECT unnest(keys) COLLATE "C", '00000000-0000-0000-0000-000000000000'::uuid
        UNION ALL
        SELECT granted.key, further.role_id FROM granted CROSS JOIN LATERAL (
            SELECT u.role_id FROM user_roles u WHERE sb_lookup_key(u.scope) COLLATE "C" = granted.key AND u.role_id > granted.role_id
            ORDER BY u.role_id LIMIT 1) AS further)
    SELECT DISTINCT g.user_id
    FROM granted CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = granted.key AND h.role_id = granted.role_id OFFSET 0) AS g
    WHERE granted.role_id <> '00000000-0000-0000-0000-000000000000'
      AND (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = granted.role_id)
      AND sb_scope_covers(g.scope, request);
END $$;

-- Reads the voter's grants once, whatever the number of groups.
CREATE OR REPLACE FUNCTION sb_groups_by_grants(request access_requests, voter uuid) RETURNS integer
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    role_ids uuid[];
    approves boolean;
BEGIN
    SELECT array_agg(g.role_id), bool_or((SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = g.role_id))
    INTO role_ids, approves
    FROM held_roles g
    WHERE g.user_id = voter AND (request.allow_self_approval OR voter <> request.requester_id) AND sb_scope_covers(g.scope, request)
      AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person');
    IF approves IS NOT TRUE THEN
        RETURN 0;
    ELSIF request.approver_role_id IS NULL AND coalesce(request.further_groups, '[]') = '[]' THEN
        RETURN 1;
    END IF;
    RETURN (SELECT coalesce(sum(g.flag), 0) FROM sb_groups(request) g WHERE g.role_id IS NULL OR g.role_id = ANY (role_ids));
END $$;

-- Asks once for the groups of each person.
CREATE OR REPLACE FUNCTION sb_quorum(request access_requests, most_named integer) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ DECLARE
    given integer[] := sb_approvals(request);
    lacking record := sb_shortfall(request, given);
    one record;
    person record;
    flags integer;
    people jsonb;
    listed jsonb := '[]';
    seen uuid[] := '{}';
    possible integer[] := given;
BEGIN
    FOR one IN SELECT g.*, (SELECT count(*) FROM unnest(given) AS voter WHERE voter & g.flag <> 0) AS approvals FROM sb_groups(request) g LOOP
        people := '[]';
        IF request.status = 'pending' AND one.flag & lacking.flags <> 0 THEN
            FOR person IN
                SELECT h.user_id AS id, (SELECT coalesce(nullif(u.display_name, ''), u.email) FROM users u WHERE u.id = h.user_id) AS name
                FROM sb_role_holders(request, one.role_id) h
                WHERE h.user_id <> ALL (ARRAY(SELECT a.approver_id FROM approvals a WHERE a.request_id = request.id))
                ORDER BY 2, 1
            LOOP
                flags := sb_voter_groups(request, person.id);
                CONTINUE WHEN flags = 0;
                people := people || to_jsonb(person.name);
                IF person.id <> ALL (seen) THEN
                    seen := seen || person.id;
                    possible := possible || flags;
                END IF;
                EXIT WHEN jsonb_array_length(people) >= greatest(most_named, lacking.missing);
            END LOOP;
        END IF;
        listed := listed || jsonb_build_object('role_id', one.role_id, 'role_name', one.role_name, 'needed', one.needed, 'people', people,
                                               'approvals', one.approvals);
    END LOOP;
    RETURN jsonb_build_object(
        'groups', listed, 'missing', lacking.missing, 'open', lacking.flags,
        'unreachable', CASE WHEN request.status = 'pending' THEN (sb_shortfall(request, possible)).flags ELSE 0 END);
END $$;

-- The planner has no statistics for the keys before this.
ANALYZE user_roles, policy_rules;
