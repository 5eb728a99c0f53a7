-- The removal of a temporary database user starts before its lease expires, and people can confirm one that Vault can't.
ALTER TABLE database_users
    -- The removal starts this long before ends_at, while Vault still knows the lease.
    ADD COLUMN lead_seconds integer NOT NULL DEFAULT 15,
    -- The first lookup came after the lease had expired, and found nothing.
    ADD COLUMN is_expired_unconfirmed boolean NOT NULL DEFAULT false,
    -- The person who confirmed the removal at removed_at. NULL if Vault did.
    ADD COLUMN confirmed_by uuid REFERENCES users (id),
    -- A person has confirmed the removal, but Vault may still know the lease.
    ADD COLUMN awaits_revocation boolean NOT NULL DEFAULT false;

CREATE INDEX database_users_unfinished ON database_users (store_id) WHERE removed_at IS NULL OR awaits_revocation;
DROP INDEX database_users_unremoved;

CREATE OR REPLACE FUNCTION sb_database_user_has_ended(u database_users) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN u.removal_started_at IS NOT NULL OR u.ends_at - u.lead_seconds * interval '1 second' <= now() OR sb_access_runs(u.access_id) IS FALSE
        OR NOT EXISTS (SELECT FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                       WHERE r.id = u.request_id AND j.claim_id = u.claim_id
                         AND CASE r.status
                             WHEN 'approved' THEN j.status = 'claimed'
                             WHEN 'executed' THEN EXISTS (
                                 SELECT FROM secret_wraps w
                                 WHERE w.request_id = r.id AND w.key_name = 'password'
                                   AND (w.consumed_by_user IS NOT NULL OR w.encrypted_value IS NOT NULL AND w.expires_at > now())) END);
END $$;

CREATE OR REPLACE VIEW database_users_to_remove AS
    SELECT u.id, u.store_id, u.username,
           u.removed_at IS NULL AND (u.failed_removals > 0 OR least(u.removal_started_at, u.ends_at) < now() - interval '1 minute') AS is_overdue
    FROM database_users u
    WHERE (u.removed_at IS NULL OR u.awaits_revocation) AND NOT u.is_expired_unconfirmed
      AND NOT (SELECT s.is_forgotten FROM stores s WHERE s.id = u.store_id) AND sb_database_user_has_ended(u);
COMMENT ON VIEW database_users_to_remove IS
'The temporary database users that have ended and still need a revocation by Vault or a confirmation by a person. Operators are warned
about those that are overdue. It omits forgotten stores, and leases that had already expired when an agent first looked them up.';
