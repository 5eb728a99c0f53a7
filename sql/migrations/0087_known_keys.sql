ALTER TABLE secrets
    -- What an agent has told about the present version. NULL if none has.
    ADD COLUMN form text CHECK (form IN ('keys', 'text', 'binary')),
    -- One name a line. Names that no request can have are only counted.
    ADD COLUMN key_names text,
    ADD COLUMN key_count integer,
    ADD COLUMN keys_known_at timestamptz,
    -- lower() takes most of the time of a search.
    ADD COLUMN search_text text GENERATED ALWAYS AS (
        lower(secret_ref || ' ' || cluster_name || ' ' || coalesce(provider_config ->> 'kvMount', '') || ' ' || provider_type)) STORED,
    ADD COLUMN search_keys text GENERATED ALWAYS AS (coalesce(' ' || lower(key_names), '')) STORED;

-- What the agent has found or done, for each key of the request.
ALTER TABLE access_requests ADD COLUMN key_results jsonb;

-- Whether an agent may be writing the secret. What another job sees meanwhile can be the state before or after.
CREATE FUNCTION sb_is_being_written(wanted uuid) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ DECLARE
    same uuid[] := sb_same_secrets(wanted, true);
BEGIN
    RETURN EXISTS (SELECT FROM sync_jobs j WHERE j.secret_id = ANY (same) AND j.finished_at IS NULL AND j.job_type = 'patch'
                                             AND (j.status = 'claimed' OR j.handed_out));
END $$;

-- Whether a finished discovery would have found the secret.
CREATE FUNCTION sb_is_in_discovered_place(provider text, store text, mount text, ref text) RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN EXISTS (
        SELECT FROM stores st JOIN discoveries d ON d.store_id = st.id
        WHERE st.provider_type = provider
          AND (st.name = store OR store = '' AND NOT EXISTS (SELECT FROM stores o WHERE o.provider_type = provider AND o.name = ''))
          AND d.kv_mount IS NOT DISTINCT FROM mount AND d.labels = '{}' AND starts_with(ref, d.prefix)
          AND NOT EXISTS (SELECT FROM jsonb_array_elements_text(d.not_listed) AS closed (place)
                          WHERE closed.place = ref OR right(closed.place, 1) = '/' AND starts_with(ref, closed.place)));
END $$;

-- When a request has last set each of these keys, or with NULL each key. Looks at the last 200 changes of each row.
CREATE FUNCTION sb_key_times(same uuid[], keys jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN (
        SELECT jsonb_object_agg(name, sb_us(set_at))
        FROM (SELECT named.name, max(n.finished_at) AS set_at
              FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                  SELECT r.target_keys, r.removed_keys, r.finished_at FROM access_requests r
                  WHERE r.secret_id = one.id AND r.status = 'executed' AND r.type = 'patch' ORDER BY r.finished_at DESC LIMIT 200) AS n
              CROSS JOIN LATERAL jsonb_array_elements_text(n.target_keys) AS named (name)
              WHERE (keys IS NULL OR jsonb_exists(keys, named.name)) AND NOT jsonb_exists(n.removed_keys, named.name)
              GROUP BY named.name) AS times);
END $$;

-- What forms, requests and pages show about a secret (storage::secretFactsFrom). `keys` is as in sb_key_times.
CREATE FUNCTION sb_secret_facts(wanted uuid, keys jsonb) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$ DECLARE
    s secrets;
    same uuid[];
    facts jsonb;
BEGIN
    SELECT * INTO s FROM secrets WHERE id = wanted;
    IF s.merged_into IS NOT NULL THEN
        SELECT * INTO s FROM secrets WHERE id = s.merged_into;
    END IF;
    facts := jsonb_build_object('is_refreshing', EXISTS (
        SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')
                                  AND j.created_at > now() - interval '1 minute'));
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.provider_type, s.cluster_name, s.kv_mount, s.secret_ref)) THEN
        same := sb_same_secrets(s.id);
        facts := facts || jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = ANY (same) AND n.created_at > s.changed_outside_at AND n.status = 'executed'));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM access_requests n WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND n.finished_at > s.known_since
                                               AND (n.status = 'executed' OR n.outcome = 'unknown')) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;
