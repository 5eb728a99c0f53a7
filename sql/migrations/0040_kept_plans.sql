-- PostgreSQL plans the body of a function in the language SQL anew in every statement that calls it. For sb_may_vote that took longer than
-- everything else in an approval. A function in PL/pgSQL keeps its plans for the session.
CREATE OR REPLACE FUNCTION sb_may_vote(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN (request.allow_self_approval OR voter <> request.requester_id)
            AND EXISTS (SELECT FROM users u WHERE u.id = voter AND u.enabled AND u.kind = 'person')
            AND EXISTS (
                SELECT FROM user_roles g JOIN roles r ON r.id = g.role_id
                WHERE g.user_id = voter AND jsonb_exists(r.permissions, 'secret.approve')
                  AND (g.scope = '{}' OR sb_scope_covers(
                        g.scope, request.project_id::text, request.environment, request.target_provider_type,
                        request.effective_ref, request.cluster_name, request.kv_mount)))
            AND (request.approver_role_id IS NULL OR EXISTS (
                SELECT FROM user_roles g
                WHERE g.user_id = voter AND g.role_id = request.approver_role_id
                  AND (g.scope = '{}' OR sb_scope_covers(
                        g.scope, request.project_id::text, request.environment, request.target_provider_type,
                        request.effective_ref, request.cluster_name, request.kv_mount))));
    END $$;

CREATE OR REPLACE FUNCTION sb_some_approvers(request access_requests, most integer) RETURNS SETOF uuid
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        RETURN QUERY
        SELECT candidate.user_id
        FROM (SELECT g.user_id FROM user_roles g JOIN roles r ON r.id = g.role_id
              WHERE (CASE WHEN request.approver_role_id IS NULL THEN jsonb_exists(r.permissions, 'secret.approve')
                     ELSE r.id = request.approver_role_id END)
                AND sb_scope_covers(g.scope, request.project_id::text, request.environment, request.target_provider_type,
                                    request.effective_ref, request.cluster_name, request.kv_mount)
              GROUP BY g.user_id
              ORDER BY md5(request.id::text || g.user_id::text)
              -- Without OFFSET, PostgreSQL could call sb_may_vote for all of them before it sorts.
              OFFSET 0) AS candidate
        WHERE sb_may_vote(request, candidate.user_id)
        LIMIT most;
    END $$;
