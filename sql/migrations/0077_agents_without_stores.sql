-- An agent that sends no stores has one without a name, for each type that its scope allows. It counts for a day after it was last seen, so
-- that a retired one holds up no request. While it counts, requests stay without a name, and so must not reach a named store: they would
-- avoid that store's policy.
CREATE OR REPLACE VIEW known_stores AS
WITH reported AS (
    SELECT listed.store ->> 'provider_type' AS provider_type, sb_store_name(listed.store, a.scope_clusters) AS name, a.scope_providers
    FROM agents a CROSS JOIN LATERAL jsonb_array_elements(a.stores) AS listed (store)
    WHERE a.status <> 'revoked')
SELECT provider_type, name FROM reported
WHERE name IS NOT NULL AND (scope_providers IS NULL OR provider_type = ANY (scope_providers))
UNION ALL
SELECT types.provider_type, ''
FROM agents a CROSS JOIN LATERAL unnest(coalesce(a.scope_providers, ARRAY(SELECT DISTINCT provider_type FROM reported))) AS types (provider_type)
WHERE a.stores IS NULL AND a.status <> 'revoked' AND a.last_seen_at > now() - interval '1 day';
