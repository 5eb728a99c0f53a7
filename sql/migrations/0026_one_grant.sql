-- The same role in the same scope is one grant: who takes it back takes the right away. Of doubles the oldest stays; the trail tells which.
WITH ranked AS (
    SELECT id, first_value(id) OVER same AS kept
    FROM user_roles WINDOW same AS (PARTITION BY user_id, role_id, scope ORDER BY granted_at, id)
), merged AS (
    DELETE FROM user_roles g USING ranked WHERE ranked.id = g.id AND ranked.kept <> g.id
    RETURNING g.id, g.user_id, g.role_id, g.scope, ranked.kept
)
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'user_role.revoke', 'user_role:' || m.id, 'success', gen_random_uuid(),
       jsonb_build_object('user_id', m.user_id, 'role_id', m.role_id, 'role', r.name, 'scope', m.scope, 'same_as', m.kept)
FROM merged m JOIN roles r ON r.id = m.role_id;

-- A scope may be longer than an entry of an index. Equal jsonb has one text, whatever order its keys came in.
CREATE FUNCTION sb_scope_key(scope jsonb) RETURNS bytea
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$ SELECT sha256(convert_to(scope::text, 'UTF8')) $$;
CREATE UNIQUE INDEX user_roles_once ON user_roles (user_id, role_id, sb_scope_key(scope));

-- Disabling somebody ends their API tokens for good. Those of people who were disabled before that was so end now, not at the next enabling.
WITH ended AS (
    UPDATE api_tokens t SET revoked_at = now() FROM users u
    WHERE u.id = t.user_id AND NOT u.enabled AND t.revoked_at IS NULL AND t.expires_at > now()
    RETURNING t.id, t.user_id, t.name
)
INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
SELECT 'system', 'token.revoke', 'token:' || id, 'success', gen_random_uuid(), jsonb_build_object('user_id', user_id, 'name', name)
FROM ended;
