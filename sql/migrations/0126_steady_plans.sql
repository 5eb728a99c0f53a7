-- Takes three bad plans away from PostgreSQL. All results stay the same, also for an older server.

-- Few requests of a long history expire in the future. So this index looked like the best way to the open requests of one secret, and
-- a list read all open requests for each of its rows. The sweeper finds them by their status.
DROP INDEX access_requests_to_expire;

-- Begins with the user's groups. A join would read the roles of all groups for each grant (tst_holder_plans).
CREATE OR REPLACE VIEW grant_sources AS
SELECT g.id, g.user_id, g.role_id, g.scope, g.granted_by, g.granted_at, g.from_group, g.ends_at,
       to_jsonb(ARRAY(SELECT i.group_name FROM user_groups i
                      WHERE g.ends_at IS NULL AND i.user_id = g.user_id
                        AND (SELECT count(*) > 0 FROM group_roles given
                             WHERE given.group_name = i.group_name AND given.role_id = g.role_id AND given.scope = g.scope)
                      ORDER BY 1)) AS from_groups
FROM held_roles g;

CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
    LANGUAGE plpgsql STABLE ROWS 20
    SET plan_cache_mode TO 'force_generic_plan'
    SET enable_seqscan TO 'off'
    AS $$ DECLARE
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
    -- Only user_roles_by_lookup_key has the order of the pair, so no other index competes (tst_holder_plans).
    RETURN QUERY
    WITH RECURSIVE granted (key, role_id) AS (
        SELECT unnest(keys) COLLATE "C", '00000000-0000-0000-0000-000000000000'::uuid
        UNION ALL
        SELECT granted.key, further.role_id FROM granted CROSS JOIN LATERAL (
            SELECT sb_lookup_key(u.scope) COLLATE "C" AS key, u.role_id FROM user_roles u
            WHERE (sb_lookup_key(u.scope) COLLATE "C", u.role_id) > (granted.key, granted.role_id)
            ORDER BY 1, 2 LIMIT 1) AS further
        WHERE further.key = granted.key)
    SELECT DISTINCT g.user_id
    FROM granted CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = granted.key AND h.role_id = granted.role_id OFFSET 0) AS g
    WHERE granted.role_id <> '00000000-0000-0000-0000-000000000000'
      AND (SELECT jsonb_exists(o.permissions, 'secret.approve') FROM roles o WHERE o.id = granted.role_id)
      AND sb_scope_covers(g.scope, request);
END $$;
