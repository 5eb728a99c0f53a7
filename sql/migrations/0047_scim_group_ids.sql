-- Owners of a group can give it the name of another one, but not its ID. So the name counts only for groups without an ID.
CREATE OR REPLACE VIEW user_groups AS
    SELECT i.user_id, named.group_name
    FROM user_identities i
    CROSS JOIN LATERAL jsonb_array_elements_text(i.groups) AS named (group_name)
    UNION
    SELECT u.user_id, coalesce(g.external_id, g.display_name)
    FROM scim_members m
    JOIN scim_users u ON u.id = m.scim_user_id
    JOIN scim_groups g ON g.id = m.group_id;

-- The column is only for an ID that differs from the subject.
UPDATE user_identities SET external_id = NULL WHERE external_id = subject;
