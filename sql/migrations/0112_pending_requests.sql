-- An inbox reads the pending requests of its project, folder, store or role, and not those of the whole company.

-- The roles of a request's groups, of which there are at most three. An empty text stands for any approver.
CREATE FUNCTION sb_group_roles(first_role uuid, further_groups jsonb) RETURNS text[] LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT ARRAY[coalesce(first_role::text, ''), further_groups -> 0 ->> 'role_id', further_groups -> 1 ->> 'role_id']
$$;

CREATE INDEX access_requests_pending_by_role ON access_requests USING gin (sb_group_roles(approver_role_id, further_groups))
    WITH (fastupdate = off) WHERE status = 'pending';
CREATE INDEX access_requests_pending_by_project ON access_requests (project_id) WHERE status = 'pending';
CREATE INDEX access_requests_pending_by_ref ON access_requests (effective_ref text_pattern_ops) WHERE status = 'pending';
CREATE INDEX access_requests_pending_by_store ON access_requests (store_id) WHERE status = 'pending';
CREATE INDEX access_requests_pending_by_emergency_role ON access_requests (emergency_role_id)
    WHERE status = 'pending' AND emergency_role_id IS NOT NULL;

-- PostgreSQL planned its statement at each call.
ALTER FUNCTION sb_key_times SET plan_cache_mode = force_generic_plan;
