-- An agent that is created with a token makes its own secret. The token works once.
ALTER TABLE agents
    -- SHA-256 of the token.
    ADD COLUMN enrollment_hash  bytea UNIQUE CHECK (length(enrollment_hash) = 32),
    ADD COLUMN enrollment_until timestamptz,
    ADD COLUMN enrolled_at      timestamptz,
    ADD CHECK ((enrollment_hash IS NULL) = (enrollment_until IS NULL));
