-- Temporary database users. Each claim of a read in a store of the type vault-db creates one.
CREATE TABLE database_users (
    id                 uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    request_id         uuid NOT NULL REFERENCES access_requests (id) ON DELETE CASCADE,
    -- The first request of the timed access. Like access_request_id, it is not a foreign key.
    access_id          uuid NOT NULL,
    claim_id           uuid NOT NULL UNIQUE,
    -- The store that has the lease. A request can lose its store when stores are merged.
    store_id           uuid NOT NULL REFERENCES stores (id),
    username           text NOT NULL,
    lease_id           text NOT NULL,
    -- The accessor of the mount that has the lease. No other mount can confirm a removal.
    issuer             text NOT NULL,
    created_at         timestamptz NOT NULL DEFAULT clock_timestamp(),
    -- The lease has expired by this time.
    ends_at            timestamptz NOT NULL,
    removal_started_at timestamptz,
    failed_removals    integer NOT NULL DEFAULT 0,
    removal_error      text,
    retry_at           timestamptz,
    -- The last claim that found the lease and may have revoked it. This explains why Vault no longer knows the lease.
    found_by_claim     uuid,
    -- Vault did not know the lease before its end, and nothing explains that.
    is_lease_lost      boolean NOT NULL DEFAULT false,
    -- When Vault confirmed the revocation.
    removed_at         timestamptz
);
CREATE INDEX database_users_by_request ON database_users (request_id);
CREATE INDEX database_users_by_access ON database_users (access_id);
CREATE INDEX database_users_unremoved ON database_users (store_id) WHERE removed_at IS NULL;

-- Existing rows meet the old, stricter constraint. Validating them would block the queue.
ALTER TABLE sync_jobs
    DROP CONSTRAINT sync_jobs_job_type_check,
    ADD CONSTRAINT sync_jobs_job_type_check CHECK (job_type IN ('patch', 'read', 'discover', 'revoke')) NOT VALID;

CREATE FUNCTION sb_database_user_has_ended(u database_users) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
    RETURN u.removal_started_at IS NOT NULL OR u.ends_at <= now() OR sb_access_runs(u.access_id) IS FALSE
        OR NOT EXISTS (SELECT FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                       WHERE r.id = u.request_id AND j.claim_id = u.claim_id
                         AND CASE r.status
                             WHEN 'approved' THEN j.status = 'claimed'
                             WHEN 'executed' THEN EXISTS (
                                 SELECT FROM secret_wraps w
                                 WHERE w.request_id = r.id AND w.key_name = 'password'
                                   AND (w.consumed_by_user IS NOT NULL OR w.encrypted_value IS NOT NULL AND w.expires_at > now())) END);
END $$;
COMMENT ON FUNCTION sb_database_user_has_ended IS
'Whether a temporary database user must be removed: its time is up, its access or request has ended, the claim that created it ended
without success, or its password was deleted before anybody revealed it.';

CREATE VIEW database_users_to_remove AS
    SELECT u.id, u.store_id, u.username,
           u.failed_removals > 0 OR least(u.removal_started_at, u.ends_at) < now() - interval '1 minute' AS is_overdue
    FROM database_users u
    WHERE u.removed_at IS NULL AND NOT (u.is_lease_lost AND u.ends_at < now() - interval '1 day')
      AND NOT (SELECT s.is_forgotten FROM stores s WHERE s.id = u.store_id) AND sb_database_user_has_ended(u);
COMMENT ON VIEW database_users_to_remove IS
'The temporary database users that the server is trying to remove. Operators are warned about those that are overdue. The server gives up
when the store is forgotten, and a day after the end of a lease that Vault has lost. Such a user never counts as removed.';

CREATE OR REPLACE FUNCTION sb_due_at(s secrets, max_age bigint) RETURNS timestamptz
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT CASE WHEN s.status = 'present' AND NOT s.never_due THEN
        coalesce(s.own_due_at, CASE WHEN s.provider_type <> 'gcp-sm' THEN s.expires_at_source END,
                 least(s.expires_at_source, CASE WHEN s.provider_type <> 'vault-db' THEN
                     coalesce(s.changed_at, s.first_seen_at) + nullif(max_age, 0) * interval '1 second' END)) END
$$;
COMMENT ON FUNCTION sb_due_at IS
'When the secret should get a new value. NULL if the secret is not present, is marked as never due, or has none of these dates:
1. The date that was set for this secret.
2. The expiry in the store. Google deletes a secret at its expiry, so there an earlier date by age comes first.
3. The date by age: `max_age` seconds after the last change, or else after the secret was first seen. 0 and NULL mean no limit.
   A database role has no value that could age.
The first of these dates counts. `max_age` comes from the watch of the secret''s environment. The same rule as domain::dueOf.';
