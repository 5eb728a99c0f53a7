-- Digest of the login and the Idempotency-Key that revealed the value. The same call gets it again until expires_at.
ALTER TABLE secret_wraps ADD COLUMN reveal_mark bytea;
