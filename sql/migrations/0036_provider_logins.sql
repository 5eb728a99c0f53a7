-- Accounts of people who log in with the company's identity provider. Only issuer and subject find an account: an e-mail address can
-- change, or be given to somebody else.
CREATE TABLE user_identities (
    id         uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    user_id    uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    issuer     text NOT NULL CHECK (issuer <> ''),
    subject    text NOT NULL CHECK (subject <> ''),
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (issuer, subject),
    -- An account belongs to one person, so a second person with the same e-mail address cannot take it over.
    UNIQUE (user_id, issuer)
);

-- Logins that wait for the identity provider. The tables are unlogged, because after a crash people simply start again. The nonce and the
-- PKCE verifier are derived from the state, of which only a hash is here.
CREATE UNLOGGED TABLE provider_logins (
    state_hash   bytea PRIMARY KEY,
    -- Of the program that asked, as in RFC 7636.
    challenge    text NOT NULL,
    -- Where the program listens on the person's machine. NULL: the person types the code.
    port         integer,
    client_state text NOT NULL,
    program      text NOT NULL,
    host         text NOT NULL,
    expires_at   timestamptz NOT NULL
);
CREATE INDEX provider_logins_by_end ON provider_logins (expires_at);

-- Codes that a program exchanges for a session.
CREATE UNLOGGED TABLE login_codes (
    code_hash  bytea PRIMARY KEY,
    challenge  text NOT NULL,
    user_id    uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    -- Set if the identity is not linked to the account yet. The account's password must be proven first.
    issuer     text,
    subject    text,
    expires_at timestamptz NOT NULL
);
CREATE INDEX login_codes_by_end ON login_codes (expires_at);
