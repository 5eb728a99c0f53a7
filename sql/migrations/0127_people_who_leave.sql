-- Whom SCIM has deactivated returns without the former groups, and approvers are warned of a value from a disabled colleague.

WITH leavers AS (
    -- An account that was enabled after the end of SCIM is in use, and its logins decide about its groups.
    SELECT s.id, s.user_id, u.enabled FROM scim_users s JOIN users u ON u.id = s.user_id
    WHERE NOT s.active AND (NOT u.enabled OR EXISTS (SELECT FROM scim_tokens WHERE revoked_at IS NULL))
), suspended AS (
    UPDATE scim_members m SET is_suspended = true FROM leavers l, scim_groups g
    WHERE m.scim_user_id = l.id AND g.id = m.group_id AND NOT m.is_suspended
    RETURNING l.user_id, g.display_name
), forgotten AS (
    UPDATE user_identities i SET groups = NULL FROM leavers l WHERE i.user_id = l.user_id AND i.groups IS NOT NULL
), revoked AS (
    -- An enabled account may be the last administrator. The server judges that grant, at the latest when the person returns.
    DELETE FROM user_roles g USING leavers l, roles r
    WHERE g.user_id = l.user_id AND g.from_group AND r.id = g.role_id
      AND NOT (l.enabled AND g.scope = '{}' AND jsonb_exists(r.permissions, 'user_role.edit'))
    RETURNING g.id, g.user_id, g.role_id, g.scope, r.name
)
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'user.update', 'user:' || user_id, 'success', gen_random_uuid(),
       jsonb_build_object('group_name', display_name, 'membership', 'suspended')
FROM suspended
UNION ALL
SELECT 'system', 'user_role.revoke', 'user_role:' || id, 'success', gen_random_uuid(),
       jsonb_build_object('user_id', user_id, 'role_id', role_id, 'role', name, 'scope', scope, 'cause', 'groups of SCIM')
FROM revoked;

CREATE OR REPLACE FUNCTION sb_foreign_values(request access_requests) RETURNS jsonb LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN jsonb_build_object(
        'requester_has_access', sb_requester_has_access(request, ARRAY(
            SELECT asked ->> 'key_name' FROM jsonb_array_elements(request.asked_values) AS asked
            UNION ALL SELECT jsonb_object_keys(request.generated_values))),
        'colleague_disabled', EXISTS (SELECT FROM users u WHERE NOT u.enabled AND u.id = ANY (ARRAY(
            SELECT (asked ->> 'user_id')::uuid FROM jsonb_array_elements(request.asked_values) AS asked))));
END $$;

COMMENT ON FUNCTION sb_foreign_values IS
$$Facts for warnings about values that the requester does not supply, because a colleague enters them or an agent generates them.
Returns a JSON object:
- requester_has_access: the requester could see such a value through a timed access.
- colleague_disabled: a colleague who was asked for a value is disabled, whether or not the value has been entered.$$;
