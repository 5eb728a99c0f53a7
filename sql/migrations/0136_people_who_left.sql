-- True if the person's last login had too many groups to fit in the token, so that the server doesn't know them.
ALTER TABLE user_identities ADD COLUMN has_too_many_groups boolean NOT NULL DEFAULT false;
CREATE INDEX user_identities_with_too_many_groups ON user_identities (user_id) WHERE has_too_many_groups;

-- Every trust refuses the runs that outsiders can start at GitHub.
UPDATE user_trusts SET refuses_outsiders = true WHERE NOT refuses_outsiders;
ALTER TABLE user_trusts ALTER COLUMN refuses_outsiders SET DEFAULT true;

CREATE VIEW scim_managed_users AS
SELECT user_id FROM scim_users WHERE active AND EXISTS (SELECT FROM scim_tokens WHERE revoked_at IS NULL);
COMMENT ON VIEW scim_managed_users IS 'The accounts that the identity provider will disable through SCIM when their owner leaves.';

CREATE VIEW users_with_too_many_groups AS
SELECT i.user_id FROM user_identities i
WHERE i.has_too_many_groups AND EXISTS (
    SELECT FROM group_roles r
    WHERE NOT EXISTS (SELECT FROM scim_managed_users m WHERE m.user_id = i.user_id)
       OR r.group_name NOT IN (SELECT coalesce(external_id, display_name) FROM scim_groups));
COMMENT ON VIEW users_with_too_many_groups IS
'The users who may be missing a role because their groups did not fit in the token at their last login. Omits those for whom SCIM reports
every group that has a role.';
