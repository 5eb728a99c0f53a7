-- As in 0051, with the key environment_type. Servers of the version before take a scope with that key for one that covers nothing.
CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(request.cluster_name, ''),
            'kv_mount', nullif(request.kv_mount, '')])))
    $$;

-- As in 0061. Those servers pass over a policy with the key, and would give a request for production a weaker workflow. So they must
-- not store a request that such a policy may be for. They answer this class of errors with 503, and clients try again.
CREATE OR REPLACE FUNCTION sb_add_environment_type() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
        NEW.environment_type := (SELECT e.type FROM environments e WHERE e.project_id = NEW.project_id AND e.name = NEW.environment);
        IF EXISTS (SELECT FROM policy_rules p WHERE p.enabled AND p.selector ->> 'environment_type' = NEW.environment_type) THEN
            RAISE insufficient_resources USING MESSAGE = 'This server is too old for policies with environment_type. Upgrade it.';
        END IF;
        RETURN NEW;
    END $$;
