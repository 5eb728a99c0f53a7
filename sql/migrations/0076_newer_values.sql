-- Whether a key of `r` may have changed since the secret had `left_version`. Of a version that a request has written, the keys are
-- known. Any other version may have changed every key. Of a change by hand, the server may only learn from an undo that has failed at it.
-- docs/agent-protocol.md fixes how that error begins.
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
                             AND NOT EXISTS (SELECT FROM writes w WHERE w.version_after = seen.version))
                OR EXISTS (SELECT FROM access_requests n
                           WHERE n.effective_ref = r.effective_ref AND n.undoes_id IN (r.id, r.undoes_id)
                             AND n.undone ->> 'version_after' = left_version
                             AND starts_with(n.failure_reason, 'The undo would overwrite newer values')));
    END $$;
