CREATE INDEX access_requests_with_access ON access_requests (requester_id, effective_ref) WHERE access_seconds IS NOT NULL;

-- Whether the requester of `r` has an access to one of these keys of its secret, which runs or which a reveal can still start.
-- A whole value has every key.
CREATE OR REPLACE FUNCTION sb_requester_has_access(r access_requests, keys text[]) RETURNS boolean
    LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
    AS $$ BEGIN
        RETURN EXISTS (
            SELECT FROM access_requests f
            WHERE f.access_seconds IS NOT NULL AND f.requester_id = r.requester_id AND f.effective_ref = r.effective_ref
              AND f.target_provider_type = r.target_provider_type
              AND (f.cluster_name = r.cluster_name) IS NOT FALSE AND (f.kv_mount = r.kv_mount) IS NOT FALSE
              AND (f.target_keys = '[]' OR jsonb_exists_any(f.target_keys, keys)
                   OR r.target_provider_config @> '{"wholeValue": true}' OR f.target_provider_config @> '{"wholeValue": true}')
              AND coalesce(sb_access_runs(f.id), f.status = 'approved' OR f.status = 'executed' AND EXISTS (
                      SELECT FROM secret_wraps w WHERE w.request_id = f.id AND w.shredded_at IS NULL AND w.expires_at > now())));
    END $$;
