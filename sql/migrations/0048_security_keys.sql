-- Security keys of people with a second factor. They end with the key of the authenticator app.
CREATE TABLE security_keys (
    -- Chosen by the security key.
    id              bytea PRIMARY KEY,
    totp_secret_id  uuid NOT NULL REFERENCES totp_secrets (id) ON DELETE CASCADE,
    public_key      bytea NOT NULL,
    -- The challenge with which it was added. Each adds one key.
    first_challenge bytea NOT NULL UNIQUE,
    -- The latest challenges that it has signed, because each counts once.
    used_challenges bytea[] NOT NULL DEFAULT '{}',
    -- Keys count their signatures, which shows that a key was copied. Some always tell 0.
    signature_count bigint NOT NULL DEFAULT 0,
    created_at      timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX security_keys_of_secret ON security_keys (totp_secret_id);

-- A security key gives a code that works like a recovery code, for some minutes.
ALTER TABLE recovery_codes ADD COLUMN expires_at timestamptz;
