-- What a name is compared by: its composed form (NFC) without the characters that are drawn as nothing (Unicode's default-ignorable ones),
-- every blank like any other. server/domain/visible_text has the same characters.
CREATE FUNCTION sb_name_key(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
    SELECT btrim(normalize(regexp_replace(regexp_replace(name,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0\uFFF0-\uFFF8\U0001BCA0-\U0001BCA3\U0001D173-\U0001D17A\U000E0000-\U000E0FFF]',
        '', 'g'),
        '[\u00A0\u1680\u2000-\u200A\u202F\u205F\u2800\u3000]', ' ', 'g'), NFC))
    $$;

-- Names that look alike are one. Those that are there keep theirs, for people and configuration know them by it; where an older one looks the
-- same, the younger is marked, told of in the trail, and left out of the index until it gets another name.
DO $$ DECLARE
    named record;
BEGIN
    FOR named IN SELECT * FROM (VALUES
        ('projects', 'project', '', 'true'),
        ('environments', 'environment', 'project_id, ', 'true'),
        ('workflow_definitions', 'workflow', '', 'true'),
        ('policy_rules', 'policy', '', 'true'),
        ('roles', 'role', '', 'true'),
        ('agents', 'agent', '', 'true'),
        ('argocd_endpoints', 'argocd_endpoint', '', 'deleted_at IS NULL')) AS t (tab, kind, within, counts)
    LOOP
        EXECUTE format('ALTER TABLE %I ADD COLUMN looks_like_older boolean NOT NULL DEFAULT false', named.tab);
        EXECUTE format($alike$
            WITH ranked AS (
                SELECT id, first_value(id) OVER alike AS oldest
                FROM %1$I WHERE %4$s WINDOW alike AS (PARTITION BY %3$s sb_name_key(name) ORDER BY created_at, id)
            ), marked AS (
                UPDATE %1$I t SET looks_like_older = true FROM ranked WHERE ranked.id = t.id AND ranked.oldest <> t.id
                RETURNING t.id, t.name, ranked.oldest
            )
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            SELECT 'system', '%2$s.looks_alike', '%2$s:' || id, 'success', gen_random_uuid(), jsonb_build_object('name', name, 'like', oldest)
            FROM marked $alike$, named.tab, named.kind, named.within, named.counts);
        EXECUTE format('CREATE UNIQUE INDEX %I ON %I (%s sb_name_key(name)) WHERE NOT looks_like_older AND %s',
                       named.tab || '_by_look', named.tab, named.within, named.counts);
    END LOOP;
END $$;
