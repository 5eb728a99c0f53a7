-- Grants with and without an end share one table. A user can have one of each for a role and scope, because a group of the identity
-- provider adds its grant beside one that ends.
ALTER TABLE user_roles ADD COLUMN ends_at timestamptz, ADD CONSTRAINT user_roles_of_groups_last CHECK (ends_at IS NULL OR NOT from_group);
DROP INDEX user_roles_once;
CREATE UNIQUE INDEX user_roles_once ON user_roles (user_id, role_id, sb_scope_key(scope), (ends_at IS NULL));
CREATE INDEX user_roles_by_end ON user_roles (ends_at) WHERE ends_at IS NOT NULL;

INSERT INTO user_roles (id, user_id, role_id, scope, granted_by, granted_at, ends_at)
SELECT id, user_id, role_id, scope, granted_by, granted_at, ends_at FROM ending_roles;

CREATE OR REPLACE VIEW held_roles AS
    SELECT id, user_id, role_id, scope, granted_by, granted_at, from_group, ends_at FROM user_roles
    WHERE ends_at IS NULL OR ends_at > statement_timestamp();
DROP TABLE ending_roles;

-- The server locks a role before it deletes it, and checks that nothing uses it.
DROP TRIGGER roles_of_groups ON roles;
DROP TRIGGER roles_in_use ON roles;
DROP FUNCTION sb_keep_role_of_group, sb_keep_role_in_use;

-- Only older servers called this form.
DROP FUNCTION sb_scope_covers(jsonb, text, text, text, text, text, text);
