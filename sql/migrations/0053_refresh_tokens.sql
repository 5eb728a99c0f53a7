-- Refresh tokens of the identity provider. The server renews them while their sessions live, and so notices that somebody has left.
CREATE TABLE refresh_tokens (
    session_id uuid PRIMARY KEY REFERENCES sessions (id) ON DELETE CASCADE,
    -- Encrypted with a key that is derived from the fingerprint key and the user.
    sealed     bytea NOT NULL,
    due_at     timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX refresh_tokens_by_time ON refresh_tokens (due_at);

-- The same for a login that is on its way.
ALTER TABLE login_codes ADD COLUMN refresh_token bytea;
