-- The name of a secret depends on its store, on the stores that could be mistaken for it, and on whether there is any second store
-- (shared/api/secret_name.h). Returns at least those for the given stores. A NULL among them stands for all stores.
CREATE FUNCTION sb_naming_stores(wanted uuid[]) RETURNS json
LANGUAGE plpgsql STABLE SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$ DECLARE
    ids uuid[];
BEGIN
    -- A few stores cost less than the choice among them.
    IF array_position(wanted, NULL) IS NULL AND EXISTS (SELECT FROM stores OFFSET 5) THEN
        ids := ARRAY(SELECT n.store_id FROM store_names n
                     WHERE n.name = ANY (ARRAY(SELECT unnest(ARRAY['', s.name, s.provider_type]) FROM stores s WHERE s.id = ANY (wanted)))
                     UNION ALL (SELECT id FROM stores WHERE NOT is_forgotten LIMIT 2));
    ELSE
        ids := ARRAY(SELECT id FROM stores);
    END IF;
    RETURN (SELECT json_agg(named) FROM (
                SELECT s.id, s.provider_type, s.name, coalesce(s.default_mount, '') AS default_mount, s.is_forgotten,
                       ARRAY(SELECT former.name FROM store_aliases former WHERE former.store_id = s.id) AS aliases
                FROM stores s WHERE s.id = ANY (ids)) AS named);
END $$;
