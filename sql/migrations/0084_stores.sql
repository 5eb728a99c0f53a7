-- A store is a provider type and a name, which may be empty.
CREATE TABLE stores (
    id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    provider_type text NOT NULL,
    name text NOT NULL,
    -- The first mount on which its agents agree. After that, only an administrator changes it.
    default_mount text,
    default_mount_since timestamptz,
    auto_discover boolean NOT NULL DEFAULT true,
    last_discovery_at timestamptz,
    discovery_note text NOT NULL DEFAULT '',
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (provider_type, name)
);

-- Nobody has agreed that these are listed every hour.
INSERT INTO stores (provider_type, name, auto_discover)
SELECT k.provider_type, k.name, false FROM known_stores k
WHERE k.name <> '' OR EXISTS (SELECT FROM agents a, jsonb_array_elements(a.stores) AS listed (store)
                              WHERE a.status <> 'revoked' AND listed.store ->> 'provider_type' = k.provider_type
                                AND sb_store_name(listed.store, a.scope_clusters) = '')
UNION
SELECT provider_type, cluster_name, false FROM secrets;

-- The agents of each store, with what they report about it. A name that no agent reports has the agents that would get its jobs.
CREATE VIEW store_agents AS
WITH named AS (
    SELECT s.id AS store_id, a.id AS agent_id, listed.store AS report
    FROM agents a CROSS JOIN LATERAL jsonb_array_elements(a.stores) AS listed (store)
    JOIN stores s ON s.provider_type = listed.store ->> 'provider_type' AND s.name = sb_store_name(listed.store, a.scope_clusters)
    WHERE a.status <> 'revoked' AND (a.scope_providers IS NULL OR s.provider_type = ANY (a.scope_providers)))
SELECT * FROM named
UNION ALL
SELECT s.id, a.id, sb_store_for(a.stores, a.scope_clusters, s.provider_type, s.name, 'read')
FROM (SELECT * FROM stores WHERE name <> '' AND id NOT IN (SELECT store_id FROM named) OFFSET 0) s
JOIN agents a ON a.stores IS NOT NULL AND sb_serves(a, s.provider_type, s.name)
UNION ALL
-- An older agent reports no stores, and gets every job of its scope.
SELECT s.id, a.id, '{}' FROM stores s
JOIN agents a ON a.stores IS NULL AND a.last_seen_at > now() - interval '1 day' AND sb_serves(a, s.provider_type, nullif(s.name, ''));

-- The last finished discovery of each place.
CREATE TABLE discoveries (
    store_id uuid NOT NULL REFERENCES stores ON DELETE CASCADE,
    kv_mount text,
    -- Empty, or a folder with a slash at its end.
    prefix text NOT NULL,
    -- It has listed only the secrets with these labels.
    labels jsonb NOT NULL,
    -- Secrets, and folders with a slash at their end, that the agent may not list.
    not_listed jsonb NOT NULL,
    started_at timestamptz NOT NULL,
    finished_at timestamptz NOT NULL DEFAULT now()
);
CREATE UNIQUE INDEX discoveries_once ON discoveries (store_id, md5(coalesce(kv_mount, '') || E'\n' || prefix || E'\n' || labels::text));

ALTER TABLE sync_jobs
    ADD COLUMN is_automatic boolean NOT NULL DEFAULT false,
    -- What the reports of the present claim of a discovery have said, until it ends.
    ADD COLUMN listing jsonb,
    ADD COLUMN result jsonb;
