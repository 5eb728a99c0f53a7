-- Why a single-value secret that looks like a JSON object cannot be parsed, as reported by an agent.
ALTER TABLE secrets ADD COLUMN json_error text;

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
                                       'json_error', CASE WHEN s.form <> 'keys' THEN s.json_error END,
                                       'known_at', sb_us(s.keys_known_at), 'set_at', sb_key_times(same, keys));
END $$;
