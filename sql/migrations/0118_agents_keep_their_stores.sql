-- An agent keeps its stores, and a name that contradicts its scope gets no job. server/agents/store_links.h has the rule.

-- The types for which the agent has reported a name, or was refused. For these, its scope no longer stands in for a missing name.
ALTER TABLE agents ADD COLUMN types_needing_name text[] NOT NULL DEFAULT '{}';

ALTER TABLE agents DISABLE TRIGGER agents_touch;

-- Without linked_at, the server judges the next report anew, and so writes the notes for `doctor`.
UPDATE agents a
SET linked_at = NULL,
    types_needing_name = ARRAY(
        SELECT store ->> 'provider_type' FROM jsonb_array_elements(a.linked_stores) AS store WHERE jsonb_exists(store, 'cluster_name')
        UNION
        SELECT s.provider_type FROM store_agents l JOIN stores s ON s.id = l.store_id WHERE l.agent_id = a.id AND l.reported_name <> '')
WHERE a.linked_stores IS NOT NULL;

-- An agent that reports the name of one store must not serve another. `migrate` prints these notes, and finds them by their first words.
WITH ended AS (
    UPDATE store_agents l SET is_current = false FROM stores s, store_names n
    WHERE l.is_current AND s.id = l.store_id AND l.reported_name <> ''
      AND (n.provider_type, n.name) = (s.provider_type, l.reported_name) AND n.store_id <> s.id
    RETURNING l.agent_id, format(
        'Since the upgrade, it gets no jobs of the %s store %s, because it reports “%s”, which is another store. '
        'Check its identity file and SB_CLUSTER_NAME.',
        s.provider_type, CASE s.name WHEN '' THEN 'without a name' ELSE '“' || s.name || '”' END, l.reported_name) AS note)
UPDATE agents a SET store_note = told.notes
FROM (SELECT agent_id, string_agg(note, ' ' ORDER BY note) AS notes FROM ended GROUP BY agent_id) AS told WHERE a.id = told.agent_id;

ALTER TABLE agents ENABLE TRIGGER agents_touch;

-- Only a tie that lasts keeps a name that its store does not have.
UPDATE store_agents SET reported_name = meant_name WHERE NOT is_current;

-- Returns the store that a name in a request means, or NULL. A name for which an agent was created means no other agent's store,
-- even while the report of that agent is refused.
CREATE OR REPLACE FUNCTION sb_store_called(provider text, wanted text) RETURNS uuid LANGUAGE plpgsql STABLE STRICT AS $$ DECLARE
    store uuid;
BEGIN
    SELECT CASE WHEN NOT s.is_forgotten THEN s.id END INTO store
    FROM store_names n JOIN stores s ON s.id = n.store_id WHERE n.provider_type = provider AND n.name = wanted;
    IF FOUND OR EXISTS (SELECT FROM store_rules r WHERE r.name = wanted AND (r.provider_type = provider) IS NOT FALSE) THEN
        RETURN store;
    END IF;
    -- A further name in the scope of agents means their store, unless any other agent for this type was created for it.
    SELECT CASE WHEN count(DISTINCT own.id) = 1 AND count(own.id) = count(*) AND bool_or(a.status <> 'revoked') THEN min(own.id)::uuid END INTO store
    FROM agents a CROSS JOIN LATERAL (
        SELECT count(*) AS stores,
               CASE WHEN count(*) FILTER (WHERE l.takes_scope) = 1 THEN min(s.id::text) FILTER (WHERE l.takes_scope AND NOT s.is_forgotten) END AS id
        FROM store_agents l JOIN stores s ON s.id = l.store_id WHERE l.agent_id = a.id AND s.provider_type = provider) AS own
    WHERE wanted = ANY (a.scope_clusters) AND (provider = ANY (a.scope_providers)) IS NOT FALSE
      AND (own.stores > 0 OR a.linked_stores IS NULL OR provider = ANY (a.types_needing_name))
    HAVING count(*) > 0;
    IF FOUND THEN
        RETURN store;
    END IF;
    -- Whoever has one store without a name, and no rule for any, may call it anything.
    RETURN (SELECT min(s.id::text)::uuid FROM stores s WHERE s.provider_type = provider AND NOT s.is_forgotten
            HAVING CASE WHEN count(*) = 1 AND min(s.name) = ''
                        THEN NOT EXISTS (SELECT FROM store_rules r WHERE (r.provider_type = provider) IS NOT FALSE) END);
END $$;
