CREATE INDEX access_requests_deletes ON access_requests (secret_id, finished_at) WHERE deletes_secret;

-- The last delete of `secret` that was executed after `since`, and that no request has restored.
CREATE FUNCTION sb_standing_delete(secret uuid, since timestamptz) RETURNS uuid
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT n.id FROM unnest(sb_same_secrets(secret)) AS one (id) JOIN access_requests n ON n.secret_id = one.id
            WHERE n.deletes_secret AND n.finished_at > since AND n.status = 'executed' AND n.undone_by_id IS NULL
            ORDER BY n.finished_at DESC LIMIT 1);
END $$;

-- Whether a request has or may have deleted the secret, and no request has changed or restored the secret since. `same` is its sb_same_secrets.
CREATE FUNCTION sb_ends_with_delete(same uuid[]) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    RETURN (SELECT last.deletes_secret FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
                SELECT n.deletes_secret, n.finished_at FROM access_requests n
                WHERE n.secret_id = one.id AND n.type = 'patch' AND (n.status = 'executed' OR n.outcome = 'unknown' AND n.deletes_secret)
                ORDER BY n.finished_at DESC LIMIT 1) AS last
            ORDER BY last.finished_at DESC LIMIT 1);
END $$;

-- What the server knows of the secret `s`, and of its `keys`. `same` is its sb_same_secrets, or NULL.
CREATE OR REPLACE FUNCTION sb_known_facts(s secrets, same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    facts jsonb := '{}';
BEGIN
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := coalesce(same, sb_same_secrets(s.id));
        facts := jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.created_at > s.changed_outside_at AND n.status = 'executed'
                                            AND NOT n.deletes_secret AND NOT n.restores_secret OFFSET 0)));
    END IF;
    -- A write whose result no agent has told makes the knowledge worthless.
    IF EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
                   SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.type = 'patch' AND n.finished_at > s.known_since
                                                   AND (n.status = 'executed' OR n.outcome = 'unknown') OFFSET 0)) THEN
        RETURN facts;
    ELSIF s.missing_at IS NOT NULL THEN
        RETURN facts || jsonb_build_object('is_absent', true, 'known_at', sb_us(s.known_until),
                                           'gone_at', CASE WHEN s.status = 'missing' THEN sb_us(s.missing_at) END,
                                           'is_deleted', CASE WHEN s.status = 'missing' THEN sb_ends_with_delete(same) END);
    ELSIF s.key_names IS NULL THEN
        RETURN facts;
    END IF;
    RETURN facts || jsonb_build_object('form', s.form, 'key_names', s.key_names, 'key_count', s.key_count,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;

-- Whether the keys of `r` may have changed since a patch left its secret with that version. Deletes and restores make no version, so they explain none.
CREATE OR REPLACE FUNCTION sb_changed_since(r access_requests, left_version text, left_at timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET search_path FROM CURRENT
    AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN (
        WITH later AS (
            SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after, n.deletes_secret FROM access_requests n
            WHERE n.secret_id = ANY (same) AND n.type = 'patch' AND NOT n.restores_secret AND n.finished_at > left_at
              AND (n.status = 'executed' OR n.outcome = 'unknown')),
        writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE AND NOT deletes_secret),
        seen (version) AS (
            SELECT version_before FROM later
            UNION
            SELECT s.version FROM secrets s WHERE s.id = ANY (same) AND s.known_since > left_at)
        SELECT EXISTS (SELECT FROM writes w
                       WHERE jsonb_exists_any(w.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
                          OR w.target_provider_config @> '{"wholeValue": true}'
                          OR r.target_provider_config @> '{"wholeValue": true}')
            OR EXISTS (SELECT FROM seen
                       WHERE seen.version NOT IN ('', left_version)
                         AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version))
            OR EXISTS (SELECT FROM access_requests n
                       WHERE n.secret_id = ANY (same) AND n.undoes_id IN (r.id, r.undoes_id)
                         AND n.undone ->> 'version_after' = left_version
                         AND starts_with(n.failure_reason, 'The undo would overwrite newer values')));
END $$;

-- What the online agents of a request can do, or whether the request has no agent at all. Without `in_detail`, the result may lack the
-- abilities and the trouble.
CREATE OR REPLACE FUNCTION sb_agents_for(store uuid, provider text, wanted text, in_detail boolean) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    live jsonb;
BEGIN
    IF NOT in_detail THEN
        PERFORM FROM sb_agents_at(store, provider) WHERE is_online LIMIT 1;
        IF FOUND THEN
            RETURN '{"live": true}';
        END IF;
    END IF;
    SELECT jsonb_build_object('live', true, 'generate', bool_or(abilities ? 'generate'), 'remove', bool_or(abilities ? 'remove'),
                              'undo', bool_or(abilities ? 'undo'), 'any_names', bool_or(abilities ? 'any_names'),
                              'delete', bool_or(abilities ? 'delete'), 'delete any_names', bool_or(abilities ?& '{delete,any_names}'),
                              'trouble', CASE WHEN count(trouble) = count(*) THEN max(trouble) END)
    INTO live FROM sb_agents_of(store, provider, wanted) WHERE is_online HAVING count(*) > 0;
    IF live IS NOT NULL THEN
        RETURN live;
    END IF;
    RETURN jsonb_build_object('unserved', EXISTS (SELECT FROM agents WHERE status <> 'revoked')
                                          AND NOT EXISTS (SELECT FROM sb_agents_of(store, provider, wanted)));
END $$;
