-- Users and groups that an identity provider manages over SCIM 2.0.

-- Credentials of identity providers. They work on the SCIM routes only.
CREATE TABLE scim_tokens (
    id           uuid PRIMARY KEY,
    name         text NOT NULL,
    -- SHA-256 of the whole token text.
    token_hash   bytea NOT NULL UNIQUE,
    created_by   text NOT NULL,
    created_at   timestamptz NOT NULL DEFAULT now(),
    last_used_at timestamptz,
    revoked_at   timestamptz
);

-- What the provider says about a user. The row stays after a deletion, so that the person cannot come back with another account.
CREATE TABLE scim_users (
    -- The ID that the provider uses.
    id             uuid PRIMARY KEY,
    user_id        uuid NOT NULL UNIQUE REFERENCES users (id) ON DELETE CASCADE,
    external_id    text UNIQUE CHECK (external_id <> ''),
    user_name      text NOT NULL CHECK (user_name <> ''),
    display_name   text NOT NULL DEFAULT '',
    given_name     text NOT NULL DEFAULT '',
    family_name    text NOT NULL DEFAULT '',
    formatted_name text NOT NULL DEFAULT '',
    email          text NOT NULL DEFAULT '',
    active         boolean NOT NULL,
    -- The account is disabled because of SCIM. Without this, SCIM does not enable it.
    has_disabled   boolean NOT NULL DEFAULT false,
    is_deleted     boolean NOT NULL DEFAULT false,
    created_at     timestamptz NOT NULL DEFAULT now(),
    updated_at     timestamptz NOT NULL DEFAULT now()
);
CREATE TRIGGER scim_users_touch BEFORE UPDATE ON scim_users FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();
-- A name can be given to another person after the first one has left.
CREATE UNIQUE INDEX scim_users_by_name ON scim_users (lower(user_name)) WHERE active;
CREATE INDEX scim_users_by_any_name ON scim_users (lower(user_name));
CREATE INDEX scim_users_by_age ON scim_users (created_at, id);

CREATE TABLE scim_groups (
    id           uuid PRIMARY KEY,
    display_name text NOT NULL CHECK (display_name <> ''),
    external_id  text UNIQUE CHECK (external_id <> ''),
    created_at   timestamptz NOT NULL DEFAULT now(),
    updated_at   timestamptz NOT NULL DEFAULT now()
);
CREATE TRIGGER scim_groups_touch BEFORE UPDATE ON scim_groups FOR EACH ROW EXECUTE FUNCTION sb_touch_updated_at();
CREATE UNIQUE INDEX scim_groups_by_name ON scim_groups (lower(display_name));
CREATE INDEX scim_groups_by_age ON scim_groups (created_at, id);

CREATE TABLE scim_members (
    group_id     uuid NOT NULL REFERENCES scim_groups (id) ON DELETE CASCADE,
    scim_user_id uuid NOT NULL REFERENCES scim_users (id) ON DELETE CASCADE,
    PRIMARY KEY (group_id, scim_user_id)
);
CREATE INDEX scim_members_by_user ON scim_members (scim_user_id);

-- The provider's own ID of the person, if another claim than the subject has it.
ALTER TABLE user_identities ADD COLUMN external_id text CHECK (external_id <> '');
CREATE INDEX user_identities_by_external_id ON user_identities (issuer, external_id);

-- The groups of each user, as the last login or SCIM names them. SCIM names a group in two ways.
CREATE VIEW user_groups AS
    SELECT i.user_id, named.group_name
    FROM user_identities i
    CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) AS named (group_name)
    UNION
    SELECT u.user_id, named.group_name
    FROM scim_members m
    JOIN scim_users u ON u.id = m.scim_user_id
    JOIN scim_groups g ON g.id = m.group_id
    CROSS JOIN LATERAL (VALUES (g.display_name), (g.external_id)) AS named (group_name)
    WHERE named.group_name IS NOT NULL;

-- The provider's ID of its session (claim `sid`), with which it can end ours.
ALTER TABLE sessions ADD COLUMN provider_session text;
CREATE INDEX sessions_live_by_provider ON sessions (provider_session) WHERE revoked_at IS NULL AND provider_session IS NOT NULL;
ALTER TABLE login_codes ADD COLUMN provider_session text, ADD COLUMN external_id text;

-- The browser that began the login, as a hash of its cookie.
ALTER TABLE provider_logins ADD COLUMN browser_hash bytea;
