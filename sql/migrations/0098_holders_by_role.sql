-- The cost depends on the holders of the wanted role, not on the number of grants. With a join to roles, PostgreSQL would compare
-- the scope of every grant first. Without a role, the holders are all who may approve.
CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE(user_id uuid)
LANGUAGE plpgsql STABLE ROWS 20 SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    role_ids uuid[] := ARRAY[wanted];
BEGIN
    IF wanted IS NULL THEN
        role_ids := ARRAY(SELECT r.id FROM roles r WHERE jsonb_exists(r.permissions, 'secret.approve'));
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
