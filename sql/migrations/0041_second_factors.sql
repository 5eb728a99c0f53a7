-- Second factors of people who log in with a password: an authenticator app, and recovery codes for the case that it is lost.
CREATE TABLE totp_secrets (
    id                  uuid PRIMARY KEY,
    user_id             uuid NOT NULL UNIQUE REFERENCES users (id) ON DELETE CASCADE,
    -- The secret under the storage envelope.
    ciphertext          bytea NOT NULL,
    nonce               bytea NOT NULL,
    data_key_ciphertext bytea NOT NULL,
    kms_key_id          text NOT NULL,
    -- NULL until the person has shown with a code that the app works.
    confirmed_at        timestamptz,
    -- Time steps of the latest codes, because each code works once. A list, so that a clock that was wrong for a while keeps nobody out.
    used_steps          bigint[] NOT NULL DEFAULT '{}',
    created_at          timestamptz NOT NULL DEFAULT now()
);

CREATE TABLE recovery_codes (
    user_id   uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    -- Keyed fingerprint of the user and the code.
    code_hash bytea NOT NULL,
    PRIMARY KEY (user_id, code_hash)
);

-- Every call reads it with its caller.
ALTER TABLE users ADD COLUMN second_factor boolean NOT NULL DEFAULT false;
