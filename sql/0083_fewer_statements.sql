-- Functions with which one statement waits for a lock and then reads what has been committed meanwhile. A statement itself sees the
-- rows as they were before its wait. Each query in a volatile function sees them anew.

-- Takes the lock of an Idempotency-Key until the end of the transaction, and returns the stored response, if there is one.
-- Fails with 55P03 if another call holds the lock for longer than wait_ms.
CREATE FUNCTION sb_lock_idempotency_key(caller text, call_method text, call_path text, call_key text, wait_ms bigint)
    RETURNS SETOF idempotency_keys LANGUAGE plpgsql AS $$
DECLARE
    lock_id bigint := hashtextextended(jsonb_build_array(caller, call_method, call_path, call_key)::text, 1);
BEGIN
    IF NOT pg_try_advisory_xact_lock(lock_id) THEN
        PERFORM set_config('lock_timeout', wait_ms::text, true);
        PERFORM pg_advisory_xact_lock(lock_id);
        SET LOCAL lock_timeout TO DEFAULT;
    END IF;
    RETURN QUERY SELECT * FROM idempotency_keys k
                 WHERE k.identity = caller AND k.method = call_method AND k.path = call_path AND k.key = call_key AND k.expires_at > now();
END $$;

-- Returns a row for each grant of the owner of a token, or else of a session. The row has no grant if the owner has none.
-- Returns no row if the token or session has ended, or its owner is disabled.
CREATE FUNCTION sb_rights_of_login(session_id uuid, token_id uuid)
    RETURNS TABLE (token_permissions jsonb, grant_id uuid, role_id uuid, role_name text, permissions jsonb, scope jsonb, ends_at timestamptz)
    LANGUAGE plpgsql AS $$
BEGIN
    IF token_id IS NOT NULL THEN
        RETURN QUERY SELECT t.permissions, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM api_tokens t JOIN users u ON u.id = t.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE t.id = token_id AND t.revoked_at IS NULL AND t.expires_at > now() AND u.enabled;
    ELSE
        RETURN QUERY SELECT NULL::jsonb, g.id, r.id, r.name, r.permissions, g.scope, g.ends_at
                     FROM sessions s JOIN users u ON u.id = s.user_id
                     LEFT JOIN held_roles g ON g.user_id = u.id LEFT JOIN roles r ON r.id = g.role_id
                     WHERE s.id = session_id AND s.revoked_at IS NULL AND s.expires_at > now() AND u.enabled AND u.kind = 'person';
    END IF;
END $$;

-- If most requests are for one secret, the statistics make the planner expect that of every secret, and it reads the whole table in
-- place of the index. This tells it to expect ten requests for each.
ALTER TABLE access_requests ALTER COLUMN effective_ref SET (n_distinct = -0.1);
