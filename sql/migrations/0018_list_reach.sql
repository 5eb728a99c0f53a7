-- What an approver of one team sees is found by place, not by walking through everybody's requests.
CREATE INDEX access_requests_by_ref ON access_requests (effective_ref text_pattern_ops);
CREATE INDEX access_requests_by_project_and_environment ON access_requests (project_id, environment, created_at DESC, id DESC)
    WHERE project_id IS NOT NULL AND environment IS NOT NULL;

-- Two filters that never meet walk one filter's index to its end. With the action beside the actor that needs no look at the rows.
DROP INDEX audit_events_by_actor;
CREATE INDEX audit_events_by_actor ON audit_events (actor, occurred_at DESC, id DESC) INCLUDE (action);

-- What the metrics count every few seconds.
CREATE INDEX sync_jobs_by_type_and_status ON sync_jobs (job_type, status);

-- As in 0007, but global assignments, the usual ones, are recognised without a call for each.
CREATE OR REPLACE FUNCTION sb_may_vote(request access_requests, voter uuid) RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
    SELECT (request.allow_self_approval OR voter <> request.requester_id)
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
                    request.effective_ref, request.cluster_name, request.kv_mount))))
    $$;
