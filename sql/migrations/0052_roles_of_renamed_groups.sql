-- The group of SCIM to which a role belongs, so that it stays with the group under another name. NULL: only the name counts.
ALTER TABLE group_roles ADD COLUMN scim_group_id uuid REFERENCES scim_groups (id) ON DELETE SET NULL;
UPDATE group_roles r SET scim_group_id = g.id
FROM scim_groups g WHERE g.display_name = r.group_name AND g.external_id IS NULL;
