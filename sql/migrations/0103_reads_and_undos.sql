-- A read comes after the changes of its secret, and an undo overwrites only the newer values of which people were warned.

ALTER TABLE access_requests
    ADD COLUMN version_read text,
    -- Only for an undo. NULL counts as false.
    ADD COLUMN overwrite_newer boolean;

-- For a read: at its last claim, an earlier change of its secret was not written yet.
ALTER TABLE sync_jobs ADD COLUMN has_passed_change boolean NOT NULL DEFAULT false;

-- Only for the key `value`: it is no UTF-8 text.
ALTER TABLE secret_wraps ADD COLUMN is_binary boolean NOT NULL DEFAULT false;

-- Whether a read that became due at this time waits. NULL: no earlier change is left. False: no agent can take the next one, which holds up
-- the others. The agent `claimer` has just told the abilities that it offers for changes of this store, or NULL if it takes none. Other
-- agents count as their last heartbeat describes them.
CREATE FUNCTION sb_waits_for_change(secret uuid, due timestamptz, claimer uuid DEFAULT NULL, offered jsonb DEFAULT NULL) RETURNS boolean
LANGUAGE plpgsql STABLE SET enable_seqscan = off SET enable_bitmapscan = off SET plan_cache_mode = force_generic_plan AS $$ DECLARE
    same uuid[] := sb_same_secrets(secret);
    change record;
BEGIN
    -- The subquery spares a secret with many changes from sorting them all.
    SELECT j.status, j.request_id, j.store_id, j.scope_provider, j.scope_cluster, j.scope_agent,
           concat_ws(' ', j.required_ability, CASE WHEN j.generates THEN 'generate' END,
                     CASE WHEN j.write_version IS NOT NULL THEN 'versions' END) AS needed
    INTO change
    FROM unnest(same) AS one (id) CROSS JOIN LATERAL (
        SELECT * FROM sync_jobs j
        WHERE j.secret_id = one.id AND j.finished_at IS NULL AND j.job_type = 'patch' AND j.created_at <= due
          AND j.status NOT IN ('succeeded', 'failed', 'expired')
        ORDER BY j.created_at FETCH FIRST ROW WITH TIES) AS j
    ORDER BY j.created_at, (SELECT r.decided_at FROM access_requests r WHERE r.id = j.request_id), j.id LIMIT 1;
    IF NOT FOUND THEN
        RETURN NULL;
    ELSIF change.status = 'claimed' THEN
        RETURN true;
    END IF;
    RETURN (SELECT u.enabled FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = change.request_id) AND EXISTS (
        SELECT FROM (SELECT claimer, offered WHERE offered IS NOT NULL
                     UNION ALL
                     SELECT a.id, coalesce(a.abilities, '[]') FROM sb_agents_of(change.store_id, change.scope_provider, change.scope_cluster) a
                     WHERE a.id IS DISTINCT FROM claimer AND a.trouble IS NULL AND a.last_seen_at > now() - interval '5 minutes') AS able (id, abilities)
        WHERE (change.scope_agent = able.id) IS NOT FALSE AND jsonb_exists_all(able.abilities, string_to_array(change.needed, ' ')));
END $$;
