-- As in 0001, but no more IMMUTABLE than extract is: PostgreSQL then puts the expression in the place of each call, and a page of
-- a thousand requests has five thousand.
CREATE OR REPLACE FUNCTION sb_us(t timestamptz) RETURNS bigint
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$ SELECT (extract(epoch FROM t) * 1000000)::bigint $$;

-- As in 0003, but as one expression without a query of its own, which PostgreSQL can put in the place of each call: a list that asks
-- for every row whether a scope covers it took three times as long.
CREATE OR REPLACE FUNCTION sb_scope_covers(scope jsonb, project_id text, environment text, provider_type text, effective_ref text,
                                           cluster_name text, kv_mount text) RETURNS boolean
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT scope = '{}'::jsonb OR (
        (kv_mount IS NULL OR jsonb_exists(scope, 'kv_mount'))
        AND scope <@ jsonb_strip_nulls(jsonb_object(ARRAY[
            'project_id', nullif(project_id, ''),
            'environment', nullif(environment, ''),
            'provider_type', nullif(provider_type, ''),
            'secret_ref_prefix', CASE WHEN starts_with(effective_ref, nullif(scope ->> 'secret_ref_prefix', ''))
                                      THEN scope ->> 'secret_ref_prefix' END,
            'cluster_name', nullif(cluster_name, ''),
            'kv_mount', nullif(kv_mount, '')])))
    $$;

-- The mount as a column has statistics: of an expression PostgreSQL expects one row in two hundred to match, and then reads the whole
-- inventory for what nearly every row has.
ALTER TABLE secrets ADD COLUMN kv_mount text GENERATED ALWAYS AS (nullif(provider_config ->> 'kvMount', '')) STORED;
-- And two mounts of a cluster may hold secrets of one name.
ALTER TABLE secrets DROP CONSTRAINT secrets_cluster_name_provider_type_secret_ref_key;
ALTER TABLE secrets ADD CONSTRAINT secrets_place
    UNIQUE NULLS NOT DISTINCT (cluster_name, provider_type, secret_ref, kv_mount);
DROP INDEX secrets_in_order;
CREATE INDEX secrets_in_order ON secrets (cluster_name, secret_ref, id) INCLUDE (kv_mount);
