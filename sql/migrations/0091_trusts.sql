-- A trust lets pipelines log in as a service account, with a token that their own system has signed.
CREATE TABLE user_trusts (
    id uuid PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    name text NOT NULL,
    issuer text NOT NULL,
    -- The name of each claim, with the list of its allowed values.
    claims jsonb NOT NULL CHECK (jsonb_typeof(claims) = 'object'),
    -- The issuer's public keys. Empty: the server fetches them.
    keys jsonb NOT NULL CHECK (jsonb_typeof(keys) = 'object'),
    permissions jsonb NOT NULL CHECK (jsonb_typeof(permissions) = 'array'),
    created_at timestamptz NOT NULL DEFAULT now(),
    last_used_at timestamptz
);

CREATE UNIQUE INDEX user_trusts_by_name ON user_trusts (user_id, sb_name_key(name));

-- The login of a pipeline is an API token of one hour, so it has all limits of a token. It ends with its trust.
ALTER TABLE api_tokens
    ADD COLUMN trust_id uuid REFERENCES user_trusts (id) ON DELETE CASCADE,
    ADD COLUMN pipeline_run jsonb;

CREATE INDEX api_tokens_by_trust ON api_tokens (trust_id, expires_at) WHERE trust_id IS NOT NULL;
