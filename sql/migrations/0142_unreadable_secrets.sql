-- Secrets that a discovery lists, but whose value can't be read.

ALTER TABLE secrets ADD COLUMN unreadable_version text;

CREATE FUNCTION sb_is_unreadable(s secrets) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
    SELECT (s.status = 'present' AND s.unreadable_version = coalesce(s.version, '')) IS TRUE
$$;

COMMENT ON FUNCTION sb_is_unreadable IS
$$Whether the secret `s` is disabled or has no value yet. `unreadable_version` is the version of which a discovery said so, or empty if there
was none. Comparing it with the current version means that any write ends this state, and that a late listing can't bring it back.$$;

CREATE OR REPLACE FUNCTION sb_known_facts(s secrets, same uuid[], keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ DECLARE
    facts jsonb := '{}';
BEGIN
    IF sb_is_unreadable(s) THEN
        facts := '{"is_unreadable": true}';
    END IF;
    IF s.status <> 'present' AND (s.missing_at IS NOT NULL OR sb_is_in_discovered_place(s.store_id, s.kv_mount, s.secret_ref)) THEN
        same := coalesce(same, sb_same_secrets(s.id));
        facts := jsonb_build_object('is_unseen', NOT EXISTS (SELECT FROM secrets o WHERE o.id = ANY (same) AND o.status = 'present'));
    END IF;
    IF num_nonnulls(s.key_names, s.missing_at, s.changed_outside_at) = 0 THEN
        RETURN facts;
    END IF;
    same := coalesce(same, sb_same_secrets(s.id));
    IF s.changed_outside_at IS NOT NULL THEN
        -- Searches by the end of a request. Its creation time would lead to an index that includes all open requests.
        facts := facts || jsonb_build_object('is_changed_outside', NOT EXISTS (SELECT FROM unnest(same) AS one (id) WHERE EXISTS (
            SELECT FROM access_requests n WHERE n.secret_id = one.id AND n.finished_at > s.changed_outside_at AND n.status = 'executed'
                                            AND (n.created_at > s.changed_outside_at) IS TRUE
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
                                       'json_error', CASE WHEN s.form <> 'keys' THEN s.json_error END,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;

COMMENT ON FUNCTION sb_known_facts IS
$$What the server knows of the secret `s`, as JSON for domain::SecretFacts: whether the secret is absent, unreadable or was changed outside,
and which keys the secret has. Leaves out the keys and `is_absent` if a change may have written since an agent has last seen the secret.
`s` must not be a merged row. `same` is its sb_same_secrets, or NULL to have them read. `keys` is passed to sb_key_times.$$;
