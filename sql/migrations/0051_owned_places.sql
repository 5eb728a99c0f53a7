-- Whether a target of the environment claims the location of the request. Until now, a role granted for a project or environment covered
-- no request that names a mount, because everybody can name a project. A claim cannot be made up. Servers of the version before leave
-- this false, and so do the requests from then: the old rule applies to them.
ALTER TABLE access_requests ADD COLUMN is_owned boolean NOT NULL DEFAULT false;

-- Like the function of this name in 0024, which servers of the version before call, but with the reach into mounts. One expression without
-- a query of its own, so that PostgreSQL puts it in the place of each call.
CREATE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(request.cluster_name, ''),
            'kv_mount', nullif(request.kv_mount, '')])))
    $$;

-- As in 0040, with the function above. Votes count the same for servers of both versions.
CREATE OR REPLACE FUNCTION sb_may_vote(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (request.allow_self_approval OR voter <> request.requester_id)
            AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person')
            AND EXISTS (
                SELECT FROM user_roles g JOIN roles r ON r.id = g.role_id
                WHERE g.user_id = voter AND jsonb_exists(r.permissions, 'secret.approve')
                  AND (g.scope = '{}' OR sb_scope_covers(g.scope, request)))
            AND (request.approver_role_id IS NULL OR EXISTS (
                SELECT FROM user_roles g
                WHERE g.user_id = voter AND g.role_id = request.approver_role_id
                  AND (g.scope = '{}' OR sb_scope_covers(g.scope, request))));
    END $$;

CREATE OR REPLACE FUNCTION sb_some_approvers(request access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT candidate.user_id
        FROM (SELECT g.user_id FROM user_roles g JOIN roles r ON r.id = g.role_id
              WHERE (CASE WHEN request.approver_role_id IS NULL THEN jsonb_exists(r.permissions, 'secret.approve')
                     ELSE r.id = request.approver_role_id END)
                AND sb_scope_covers(g.scope, request)
              GROUP BY g.user_id
              ORDER BY md5(request.id::text || g.user_id::text)
              -- Without OFFSET, PostgreSQL could call sb_may_vote for all of them before it sorts.
              OFFSET 0) AS candidate
        WHERE sb_may_vote(request, candidate.user_id)
        LIMIT most;
    END $$;
