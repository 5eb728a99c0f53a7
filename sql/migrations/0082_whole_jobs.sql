-- The server makes these checks itself.
DROP TRIGGER access_requests_add_environment_type ON access_requests;
DROP TRIGGER access_requests_all_groups ON access_requests;
DROP TRIGGER access_requests_with_groups ON access_requests;
DROP TRIGGER access_requests_all_values ON access_requests;
DROP TRIGGER approvals_after_values ON approvals;
DROP TRIGGER approvals_of_access ON approvals;
DROP FUNCTION sb_add_environment_type, sb_wait_for_all_groups, sb_refuse_without_groups, sb_wait_for_values, sb_refuse_early_vote,
    sb_refuse_approval_of_unseen_access;
ALTER TABLE approvals DROP COLUMN knows_access;

-- The server ends the links and accesses of a user whom it disables.
DROP TRIGGER users_end_links ON users;
DROP TRIGGER users_stop_accesses ON users;
DROP FUNCTION sb_end_links, sb_stop_accesses_of_disabled;

-- The server builds whole jobs, and sets the times of a change with `not_before`. Rows that these triggers have written stay valid.
DROP TRIGGER access_requests_expire_later ON access_requests;
DROP TRIGGER access_requests_approve_later ON access_requests;
DROP TRIGGER access_requests_hold ON access_requests;
DROP TRIGGER sync_jobs_complete_patch ON sync_jobs;
DROP FUNCTION sb_expire_later, sb_hold_until_later, sb_complete_patch_job;

-- Whether a pending request may become approved. With one group, a count gives the same result as sb_shortfall, and is faster.
CREATE OR REPLACE FUNCTION sb_is_complete(request access_requests) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
        IF sb_lacks_values(request) THEN
            RETURN false;
        ELSIF request.is_emergency THEN
            RETURN true;
        ELSIF request.further_groups <> '[]' THEN
            RETURN (sb_shortfall(request, sb_approvals(request))).missing = 0;
        END IF;
        RETURN cardinality(array_remove(sb_approvals(request), 0)) >= request.min_approvers;
    END $$;

DROP INDEX sync_jobs_lanes;
DROP FUNCTION sb_job_lane;

-- `remove` or `undo`: only an agent that names this ability in its claim gets the job. Another one would skip that part of the payload.
ALTER TABLE sync_jobs ADD COLUMN required_ability text;

-- Version 0.3.0 has written the ability as the ID of an agent that does not exist, and has set `generates` for all these jobs.
ALTER TABLE sync_jobs DISABLE TRIGGER sync_jobs_touch;
UPDATE sync_jobs
SET required_ability = CASE scope_agent WHEN '00000000-0000-0000-0000-000000000001' THEN 'remove' ELSE 'undo' END,
    scope_agent = NULL, generates = jsonb_exists(payload, 'generate')
WHERE job_type = 'patch' AND scope_agent IN ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000002');
ALTER TABLE sync_jobs ENABLE TRIGGER sync_jobs_touch;

-- All jobs of a lane are for the same agents, so a claim looks at one job of each lane. The name of a lane is a digest, because an index
-- row has room for 2,704 bytes. In PL/pgSQL, because PostgreSQL would parse and plan an SQL function anew for each statement.
CREATE FUNCTION sb_job_lane(provider text, cluster text, agent uuid, payload jsonb, job_type text, generates boolean,
                            write_version text, required_ability text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$ BEGIN
        RETURN encode(sha256(convert_to(
            ROW(provider, payload ->> 'target_provider_type', cluster, payload ->> 'cluster_name', agent, job_type, generates,
                write_version IS NULL, required_ability)::text, 'UTF8')), 'hex');
    END $$;
CREATE INDEX sync_jobs_lanes ON sync_jobs
    (sb_job_lane(scope_provider, scope_cluster, scope_agent, payload, job_type, generates, write_version, required_ability) COLLATE "C",
     created_at, id)
    WHERE status = 'queued';
