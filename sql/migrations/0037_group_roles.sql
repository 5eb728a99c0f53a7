-- Roles that everybody in a group of the identity provider has.
CREATE TABLE group_roles (
    id         uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    group_name text NOT NULL CHECK (btrim(group_name) <> ''),
    role_id    uuid NOT NULL REFERENCES roles (id) ON DELETE CASCADE,
    scope      jsonb NOT NULL DEFAULT '{}' CHECK (jsonb_typeof(scope) = 'object'),
    created_by text NOT NULL DEFAULT '',
    created_at timestamptz NOT NULL DEFAULT now()
);
CREATE UNIQUE INDEX group_roles_once ON group_roles (group_name, role_id, sb_scope_key(scope));
CREATE INDEX group_roles_by_role ON group_roles (role_id);

-- The person's groups at the last login that told them, so that a changed group role applies at once. NULL: no login has told them.
ALTER TABLE user_identities ADD COLUMN groups jsonb CHECK (groups IS NULL OR jsonb_typeof(groups) = 'array');

-- Only these grants end with the group. What an administrator has granted stays.
ALTER TABLE user_roles ADD COLUMN from_group boolean NOT NULL DEFAULT false;

ALTER TABLE login_codes ADD COLUMN groups jsonb;
