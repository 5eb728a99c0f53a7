-- The name by which requests reach a store that an agent has reported. Empty if it needs none. NULL if the agent's scope excludes the store.
-- A scope can also give the name: where it lists a single cluster, or where it leaves out the store's own name.
CREATE FUNCTION sb_store_name(store jsonb, scope_clusters text[]) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN scope_clusters IS NULL THEN coalesce(store ->> 'cluster_name', '')
                WHEN store ->> 'cluster_name' = ANY (scope_clusters) THEN store ->> 'cluster_name'
                WHEN store ->> 'cluster_name' IS NULL AND cardinality(scope_clusters) > 1 THEN ''
                WHEN store ->> 'cluster_name' IS NULL OR store ->> 'serves_scope' = 'true' THEN scope_clusters[1] END
    $$;

-- Offline agents count, because an outage must not send their requests to another store.
CREATE VIEW known_stores AS
SELECT reported.store ->> 'provider_type' AS provider_type, sb_store_name(reported.store, a.scope_clusters) AS name
FROM agents a CROSS JOIN LATERAL jsonb_array_elements(a.stores) AS reported (store)
WHERE a.status <> 'revoked' AND (a.scope_providers IS NULL OR reported.store ->> 'provider_type' = ANY (a.scope_providers))
  AND sb_store_name(reported.store, a.scope_clusters) IS NOT NULL;

-- Which of an agent's stores gets a job, or NULL if none may. The caller checks that the scope allows the job. The agent then chooses the
-- same store by itself (agent/store.h).
CREATE FUNCTION sb_store_for(stores jsonb, scope_clusters text[], provider text, cluster text, job_type text) RETURNS jsonb
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$
    DECLARE
        wanted jsonb := jsonb_build_object('provider', provider, 'cluster', cluster, 'listed', cluster = ANY (scope_clusters));
        own jsonb := jsonb_path_query_array(stores, '$[*] ? (@.provider_type == $provider)', wanted);
        chosen jsonb;
    BEGIN
        IF cluster IS NULL THEN
            chosen := coalesce(jsonb_path_query_first(own, '$[*] ? (!exists(@.cluster_name))'),
                               CASE WHEN jsonb_array_length(own) = 1 THEN own -> 0 END);
            -- A discovery cannot mean the wrong store, because its report names the one that was listed.
            IF chosen IS NULL OR sb_store_name(chosen, scope_clusters) = '' OR job_type = 'discover' THEN
                RETURN chosen;
            END IF;
            PERFORM FROM known_stores k
            WHERE k.provider_type = provider AND k.name IS DISTINCT FROM sb_store_name(chosen, scope_clusters) LIMIT 1;
        ELSE
            chosen := jsonb_path_query_first(own, '$[*] ? (@.cluster_name == $cluster)', wanted);
            IF chosen IS NOT NULL THEN
                RETURN chosen;
            END IF;
            -- A store of another name needs a scope that lists this one. Otherwise a misspelt name would avoid the store's policy.
            chosen := jsonb_path_query_first(own, '$[*] ? (!exists(@.cluster_name) || (@.serves_scope == true && $listed == true))', wanted);
            IF chosen IS NULL THEN
                RETURN NULL;
            END IF;
            PERFORM FROM agents a
            WHERE a.status <> 'revoked' AND a.stores @> jsonb_build_array(jsonb_build_object('provider_type', provider, 'cluster_name', cluster))
            LIMIT 1;
        END IF;
        -- Another store is, or may be, the one that the job means.
        RETURN CASE WHEN NOT FOUND THEN chosen END;
    END $$;

-- A change waits for all earlier ones of its secret, also if they spell its store or mount differently. The fourth part of a location is
-- the name of the secret.
DROP INDEX sync_jobs_held_back;
CREATE INDEX sync_jobs_by_secret ON sync_jobs (split_part(location, E'\x1f', 4), status, created_at)
    WHERE job_type = 'patch' AND status IN ('queued', 'claimed');
