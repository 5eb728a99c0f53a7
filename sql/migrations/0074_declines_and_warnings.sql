-- A rejection gives nobody anything, so it need not wait for the values.
DROP TRIGGER approvals_after_values ON approvals;
CREATE TRIGGER approvals_after_values BEFORE INSERT ON approvals
    FOR EACH ROW WHEN (NEW.decision = 'approve') EXECUTE FUNCTION sb_refuse_early_vote();

-- Whether the requester of `r` has a running access to one of these keys of its secret.
CREATE FUNCTION sb_requester_has_access(r access_requests, keys text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$ BEGIN
        RETURN EXISTS (
            SELECT FROM running_accesses a
            WHERE (SELECT f.requester_id = r.requester_id AND f.effective_ref = r.effective_ref
                          AND f.target_provider_type = r.target_provider_type
                          AND (f.cluster_name = r.cluster_name) IS NOT FALSE AND (f.kv_mount = r.kv_mount) IS NOT FALSE
                          AND (f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys))
                   FROM access_requests f WHERE f.id = a.request_id));
    END $$;

-- Whether a key of `r` may have changed since the secret had `left_version`. Of a version that a request has written, the keys are
-- known. Any other version may have changed every key.
CREATE OR REPLACE FUNCTION sb_changed_since(r access_requests, left_version text, left_at timestamptz) RETURNS boolean
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$ BEGIN
        RETURN (
            WITH later AS (
                SELECT n.target_keys, n.target_provider_config, n.version_before, n.version_after FROM access_requests n
                WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.target_provider_type = r.target_provider_type
                  AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
                  AND n.finished_at > left_at AND (n.status = 'executed' OR n.outcome = 'unknown')),
            writes AS (SELECT * FROM later WHERE (version_before = version_after) IS NOT TRUE),
            seen (version) AS (
                SELECT version_before FROM later
                UNION
                SELECT s.version FROM secrets s
                WHERE s.provider_type = r.target_provider_type AND s.secret_ref = r.effective_ref
                  AND (s.cluster_name = r.cluster_name) IS NOT FALSE AND (s.kv_mount = r.kv_mount) IS NOT FALSE
                  AND s.last_seen_at > left_at)
            SELECT EXISTS (SELECT FROM writes w
                           WHERE jsonb_exists_any(w.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
                              OR w.target_provider_config @> '{"wholeValue": true}'
                              OR r.target_provider_config @> '{"wholeValue": true}')
                OR EXISTS (SELECT FROM seen
                           WHERE seen.version NOT IN ('', left_version)
                             AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version)));
    END $$;
