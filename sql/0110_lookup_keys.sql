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

CREATE OR REPLACE FUNCTION sb_role_holders(request access_requests, wanted uuid) RETURNS TABLE (user_id uuid)
LANGUAGE plpgsql STABLE ROWS 20 SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    role_ids uuid[] := ARRAY[wanted];
    signers uuid[];
    keys text[];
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
    keys := sb_lookup_keys(request.project_id, request.effective_ref,
                           coalesce(sb_store_names(request.store_id), jsonb_build_array(request.cluster_name)));
    RETURN QUERY
    SELECT DISTINCT g.user_id
    -- OFFSET keeps the search on the index, whatever the number of roles.
    FROM unnest(role_ids) AS one (id) CROSS JOIN LATERAL (
        SELECT * FROM held_roles h WHERE sb_lookup_key(h.scope) COLLATE "C" = ANY (keys) AND h.role_id = one.id OFFSET 0) AS g
    WHERE sb_scope_covers(g.scope, request);
END $$;
