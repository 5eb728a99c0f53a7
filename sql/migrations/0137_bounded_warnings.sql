-- Lists call these functions for each open request, so they must not compare it with all the others for its secret.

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

CREATE OR REPLACE FUNCTION sb_requester_has_access(r access_requests, keys text[]) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path FROM CURRENT AS $$ DECLARE
    same uuid[] := sb_same_secrets(r.secret_id);
BEGIN
    RETURN EXISTS (
        SELECT FROM (
            SELECT f.target_keys, f.target_provider_config, row_number() OVER () AS place FROM access_requests f
            WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.secret_id = ANY (same) AND f.status <> 'pending'
              AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
                  SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now()))) AS f
        WHERE f.place > 20 OR f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
           OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}');
END $$;

COMMENT ON FUNCTION sb_requester_has_access IS
$$Whether the requester of `r` has a timed access to one of these keys of the same secret. An access counts while it runs, and also
while it is approved and a reveal can still start it. A request for the whole value counts as a request for every key, and so do more
than 20 accesses at once.$$;
