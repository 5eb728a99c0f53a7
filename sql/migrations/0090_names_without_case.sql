-- Azure takes names in any case for one secret. The server stores them in lower case, and compares
-- the prefixes of rules in lower case with them. The same as api::foldedName.
CREATE FUNCTION sb_folded_name(provider_type text, name text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT CASE WHEN provider_type = 'azure-kv' THEN lower(name COLLATE "C") ELSE name END $$;

CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, request access_requests) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (request.kv_mount IS NULL OR request.is_default_mount OR jsonb_exists(scope, 'kv_mount')
         OR (request.is_owned AND jsonb_exists_any(scope, '{project_id,environment,environment_type}')))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', request.project_id::text,
            'environment', nullif(request.environment, ''),
            'environment_type', request.environment_type,
            'provider_type', nullif(request.target_provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(request.effective_ref, sb_folded_name(
                                               request.target_provider_type, nullif(scope ->> 'secret_ref_prefix', '')))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(request.cluster_name, ''),
            'kv_mount', nullif(request.kv_mount, '')])))
$$;
