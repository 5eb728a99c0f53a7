-- Logins decide about SCIM's memberships once SCIM has stopped, and each grant names the groups that give it.

-- A login has not named the group while no SCIM token was valid. The membership gives no role until a login or SCIM confirms it.
ALTER TABLE scim_members ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;

-- Without the claim, `groups` is empty, but says nothing about SCIM's groups.
ALTER TABLE login_codes ADD COLUMN has_groups_claim boolean NOT NULL DEFAULT false;

CREATE OR REPLACE VIEW user_groups AS
SELECT i.user_id, named.group_name
FROM user_identities i CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) AS named (group_name)
UNION
SELECT u.user_id, coalesce(g.external_id, g.display_name)
FROM scim_members m JOIN scim_users u ON u.id = m.scim_user_id JOIN scim_groups g ON g.id = m.group_id
WHERE NOT m.is_suspended;

COMMENT ON VIEW user_groups IS
$$The identity provider's groups of each user, from the last login and from SCIM. A SCIM group counts by its external ID, because
its owners could give the group the name of another group. Only a group without that ID counts by its name. A suspended
membership does not count.$$;

CREATE VIEW grant_sources AS
SELECT g.id, g.user_id, g.role_id, g.scope, g.granted_by, g.granted_at, g.from_group, g.ends_at,
       to_jsonb(ARRAY(SELECT given.group_name FROM group_roles given JOIN user_groups i USING (group_name)
                      WHERE g.ends_at IS NULL AND i.user_id = g.user_id AND given.role_id = g.role_id AND given.scope = g.scope
                      ORDER BY 1)) AS from_groups
FROM held_roles g;

COMMENT ON VIEW grant_sources IS
$$Who holds which role, where, until when, and from which source. `from_groups` has the user's groups that give the role in this
scope. `from_group` only says that nobody has granted it directly. A direct grant can have groups, too, and the last administrator
keeps a grant without any. A grant with an end has no groups, because theirs is a row of its own.$$;
