-- Which secrets the servers sign logins with (SB_JWT_SECRET), by a fingerprint under the key that only the key service opens: two servers
-- with different ones refuse each other's logins. Each row is written anew every minute while a server lives, so it need not outlast a crash.
CREATE UNLOGGED TABLE signing_secrets (
    fingerprint bytea PRIMARY KEY,
    -- When the last server to start with it has started.
    since       timestamptz NOT NULL,
    used_at     timestamptz NOT NULL
);
