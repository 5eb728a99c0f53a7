-- Also tells whether a live agent has the ability `any_names`.
CREATE OR REPLACE FUNCTION sb_agents_for(provider text, cluster text, job_type text, in_detail boolean) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
DECLARE
    seen_since timestamptz := now() - interval '5 minutes';
    live jsonb;
BEGIN
    IF in_detail THEN
        SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                                  'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                                  'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
        INTO live
        FROM (SELECT a.abilities, sb_store_for(a.stores, a.scope_clusters, provider, cluster, job_type) ->> 'trouble' AS trouble
              FROM agents a WHERE a.last_seen_at > seen_since AND sb_serves(a, provider, cluster) OFFSET 0) AS told
        HAVING count(*) > 0;
    ELSE
        SELECT '{"live": true}'::jsonb INTO live FROM agents a WHERE a.last_seen_at > seen_since AND sb_serves(a, provider, cluster) LIMIT 1;
    END IF;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM agents a WHERE sb_serves(a, provider, cluster)));
END $$;
