"""Fills the tables of the current version or of 0.10.0 with a company. See "The large company" in benchmarks/README.md.

Every object has a number from which its ID is derived, so IDs never have to be looked up.
"""

import hashlib
import uuid

from harness import psql

STORES_AT_SIZE_1 = 100
TEAMS_PER_STORE = 10
TEAMS_PER_UNIT = 5
PEOPLE_PER_TEAM = 10
# The positions in a team. The first approver's grant is scoped to the project, and the second approver's to the folder.
DEVELOPERS, ON_CALL, APPROVERS, LEAD = range(6), 6, (7, 8), 9
SECRETS_PER_TEAM = 50
# The numbers of a team's secrets in each environment.
ENVIRONMENTS = {"prod": range(25), "dev": range(25, 45), "uat": range(45, SECRETS_PER_TEAM)}
KEYS = [f"KEY_{number}" for number in range(10)]
MOUNT = "secret"
REQUESTS_PER_TEAM = 1000
PENDING_PER_TEAM = 4
# The company-wide roles of the staff, who exist in addition to the three users of `sb-server dev`. No workflow uses the role `security`.
STAFF = ["admin", "admin", "approver", "approver", "auditor", "security"]
LARGE_TABLES = ["secrets", "access_requests", "approvals", "sync_jobs", "secret_wraps", "audit_events"]


def stores_at(size: float) -> int:
    return max(1, round(STORES_AT_SIZE_1 * size))


def id_of(kind: str, number: int) -> str:
    return str(uuid.UUID(hashlib.md5(f"{kind} {number}".encode()).hexdigest()))


def folder_of(team: int) -> str:
    return f"unit-{team // TEAMS_PER_UNIT}/team-{team}/"


def agent_secret(store: int) -> str:
    return f"{store:043}"


# SQL versions of the functions above. PostgreSQL inlines them.
FUNCTIONS = f"""
    CREATE FUNCTION pg_temp.id(kind text, number bigint) RETURNS uuid IMMUTABLE RETURN md5(kind || ' ' || number::text)::uuid;
    CREATE FUNCTION pg_temp.folder(team int) RETURNS text IMMUTABLE
        RETURN 'unit-' || (team / {TEAMS_PER_UNIT})::text || '/team-' || team::text || '/';
    CREATE FUNCTION pg_temp.person(team int, place int) RETURNS uuid IMMUTABLE RETURN pg_temp.id('user', team * {PEOPLE_PER_TEAM} + place);
    CREATE FUNCTION pg_temp.environment(secret int) RETURNS text IMMUTABLE
        RETURN CASE {' '.join(f"WHEN secret < {numbers.stop} THEN '{name}'" for name, numbers in ENVIRONMENTS.items())} END;
    SELECT id AS approver FROM roles WHERE name = 'approver' \\gset
    SELECT id AS developer FROM roles WHERE name = 'developer' \\gset
"""

PEOPLE = f"""
    INSERT INTO roles (id, name, permissions)
        SELECT pg_temp.id('leads', n), 'leads of unit ' || n, '["secret.approve", "secret.list"]'::jsonb FROM generate_series(0, :units - 1) n
        UNION ALL VALUES (pg_temp.id('on call', 0), 'on call', '["secret.approve", "secret.request"]'::jsonb),
                         (pg_temp.id('security', 0), 'security', '["secret.approve", "secret.list"]');
    CREATE TEMP TABLE people AS
        SELECT 'user' AS kind, n FROM generate_series(0, :teams * {PEOPLE_PER_TEAM} - 1) n
        UNION ALL SELECT 'keeper', n FROM generate_series(0, :stores - 1) n
        UNION ALL SELECT 'staff', n FROM generate_series(0, {len(STAFF)} - 1) n;
    INSERT INTO users (id, email, display_name, password_hash, last_login_at)
        SELECT pg_temp.id(kind, n), kind || n || '@example.org', initcap(kind) || ' ' || n,
               (SELECT password_hash FROM users WHERE email = 'developer@secret-broker.dev'), now()
        FROM people;
    INSERT INTO sessions (id, user_id, expires_at, method, address, last_used_at, proven_at)
        SELECT pg_temp.id('session of ' || kind, n), pg_temp.id(kind, n), now() + interval '1 year', 'password', '127.0.0.1', now(), now()
        FROM people;
    INSERT INTO api_tokens (user_id, name, token_hash, expires_at)
        SELECT pg_temp.person(n, 0), 'pipeline', sha256(('sbt_' || lpad(n::text, 43, '0'))::bytea), now() + interval '1 year'
        FROM generate_series(0, :teams - 1) n;
    INSERT INTO user_roles (user_id, role_id, scope)
        SELECT pg_temp.person(team, place), role_id, scope
        FROM generate_series(0, :teams - 1) team, generate_series(0, {PEOPLE_PER_TEAM} - 1) place,
        LATERAL (SELECT jsonb_build_object('project_id', pg_temp.id('project', team)),
                        jsonb_build_object('secret_ref_prefix', pg_temp.folder(team))) s (project, folder),
        LATERAL (VALUES (:'developer'::uuid, project),
                        (CASE WHEN place IN {APPROVERS} THEN :'approver' WHEN place = {ON_CALL} THEN pg_temp.id('on call', 0)
                              WHEN place = {LEAD} THEN pg_temp.id('leads', team / {TEAMS_PER_UNIT}) ELSE :'developer' END,
                         CASE WHEN place = {APPROVERS[0]} THEN project ELSE folder END)) g (role_id, scope)
        UNION ALL SELECT pg_temp.id('keeper', n), :'approver', jsonb_build_object('cluster_name', 'store-' || n)
                  FROM generate_series(0, :stores - 1) n
        UNION ALL SELECT pg_temp.id('staff', n - 1), id, '{{}}' FROM unnest(ARRAY{STAFF}) WITH ORDINALITY s (name, n) JOIN roles USING (name);
"""

RULES = f"""
    INSERT INTO projects (id, name) SELECT pg_temp.id('project', n), 'team-' || n FROM generate_series(0, :teams - 1) n;
    INSERT INTO environments (id, project_id, name, type)
        SELECT pg_temp.id(name, n), pg_temp.id('project', n), name, name
        FROM generate_series(0, :teams - 1) n, unnest(ARRAY{list(ENVIRONMENTS)}) name;
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
        SELECT pg_temp.id(name, n), 'vault', 'store-' || n / {TEAMS_PER_STORE}, pg_temp.folder(n) || name || '/'
        FROM generate_series(0, :teams - 1) n, unnest(ARRAY{list(ENVIRONMENTS)}) name;
    INSERT INTO environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels)
        SELECT pg_temp.id('prod', n), 365 * 86400, true, jsonb_build_array('email:team-' || n || '@example.org')
        FROM generate_series(0, :teams - 1) n;
    CREATE TEMP TABLE rules (environment, n, name, min_approvers, role_id, further_groups, selector) AS
        SELECT 'prod', n, 'prod of unit ' || n, 1, :'approver'::uuid,
               jsonb_build_array(jsonb_build_object('role_id', pg_temp.id('leads', n), 'role_name', 'leads of unit ' || n, 'min_approvers', 1)),
               jsonb_build_object('secret_ref_prefix', 'unit-' || n || '/')
        FROM generate_series(0, :units - 1) n
        UNION ALL VALUES ('dev', 0, 'one approval', 1, NULL::uuid, '[]'::jsonb, '{{}}'::jsonb), ('uat', 0, 'too many', 20, NULL, '[]', '{{}}');
    INSERT INTO workflow_definitions (id, name, min_approvers, approver_role_id, further_groups, emergency_role_id, remind_after_seconds,
                                      max_access_seconds, notification_channels)
        SELECT pg_temp.id('workflow ' || environment, n), name, min_approvers, role_id, further_groups, pg_temp.id('on call', 0), 4 * 3600,
               3600, '["email:approvers", "email:requester"]'
        FROM rules;
    INSERT INTO policy_rules (id, name, selector, workflow_id)
        SELECT pg_temp.id('policy ' || environment, n), name, selector || jsonb_build_object('environment_type', environment),
               pg_temp.id('workflow ' || environment, n)
        FROM rules;
    INSERT INTO argocd_endpoints (id, name, base_url, token_ciphertext, token_kms_key_id, enabled)
        SELECT pg_temp.id('argocd', n), 'unit ' || n, 'https://argocd.example.org', '', '', false FROM generate_series(0, :units - 1) n;
    INSERT INTO gitops_app_mappings (id, argocd_endpoint_id, application_name, provider_type)
        SELECT gen_random_uuid(), pg_temp.id('argocd', n / 10), 'app ' || n, 'vault' FROM generate_series(0, :units * 10 - 1) n;
"""


STORES = f"""
    INSERT INTO stores (id, provider_type, name, default_mount, default_mount_since, last_discovery_at)
        SELECT pg_temp.id('store', n), 'vault', 'store-' || n, '{MOUNT}', now() - interval '3 years', now() FROM generate_series(0, :stores - 1) n;
    INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
        SELECT pg_temp.id('store', n), '{MOUNT}', '', '{{}}', '[]', now() FROM generate_series(0, :stores - 1) n;
    INSERT INTO agents (id, name, scope, scope_providers, scope_clusters, secret_hash, public_key, public_key_algorithm, stores)
        SELECT pg_temp.id('agent', n), 'agent ' || n, jsonb_build_object('provider_type', 'vault', 'cluster_name', 'store-' || n),
               '{{vault}}', ARRAY['store-' || n], sha256(lpad(n::text, 43, '0')::bytea),
               sha256(n::text::bytea), 'x25519', jsonb_build_array(jsonb_build_object('provider_type', 'vault', 'cluster_name', 'store-' || n))
        FROM generate_series(0, :stores - 1) n;
    INSERT INTO secrets (id, cluster_name, provider_type, provider_config, secret_ref, labels, version, changed_at, form, key_count, key_names,
                         keys_known_at, store_id)
        SELECT pg_temp.id('secret', team * {SECRETS_PER_TEAM} + n), 'store-' || store, 'vault', '{{"kvMount": "{MOUNT}"}}',
               pg_temp.folder(team) || pg_temp.environment(n) || '/secret-' || n, jsonb_build_object('team', 't' || team, 'tier', 'gold'),
               '1', now() - n * interval '1 day', 'keys', {len(KEYS)}, array_to_string(ARRAY{KEYS}, E'\\n'),
               now() - interval '1 hour', pg_temp.id('store', store)
        FROM generate_series(0, :teams - 1) team, generate_series(0, {SECRETS_PER_TEAM} - 1) n, LATERAL (SELECT team / {TEAMS_PER_STORE}) s (store);
"""


def history_rows(requests_per_team: int) -> str:
    """Returns SQL that inserts two years of requests, oldest first. The teams take turns, and all do the same thing in a given turn."""
    return f"""
    CREATE TEMP TABLE history AS
        SELECT n, turn, pg_temp.id('request', n) AS id, pg_temp.person(n % :teams, turn % {len(DEVELOPERS)}) AS requester,
               team, team / {TEAMS_PER_STORE} AS store, environment, status, type,
               pg_temp.id('secret', team * {SECRETS_PER_TEAM} + secret) AS secret_id,
               pg_temp.folder(team) || environment || '/secret-' || secret AS ref, 'KEY_' || turn % 9 AS key,
               status = 'executed' AND turn % 250 = 7 AS is_emergency,
               now() - (:teams * {requests_per_team} - n) * (interval '730 days' / (:teams * {requests_per_team})) AS at
        FROM generate_series(0, :teams * {requests_per_team} - 1) n,
        LATERAL (SELECT n / :teams, n / :teams >= {requests_per_team - PENDING_PER_TEAM}) a (turn, is_pending),
        -- One request in 101 is for the first secret of the first team.
        LATERAL (SELECT CASE WHEN turn % 101 = 0 THEN 0 ELSE n % :teams END,
                        CASE WHEN turn % 101 = 0 THEN 0 WHEN is_pending THEN 1 + turn % {PENDING_PER_TEAM}
                             ELSE turn % {ENVIRONMENTS['dev'].stop} END,
                        CASE WHEN is_pending THEN 'pending'
                             ELSE coalesce((ARRAY['failed', 'rejected', 'cancelled', 'expired'])[turn % 50], 'executed') END,
                        CASE WHEN turn % 7 = 0 THEN 'read' ELSE 'patch' END) b (team, secret, status, type),
        LATERAL (SELECT pg_temp.environment(secret)) c (environment);
    ANALYZE history, rules;
    INSERT INTO access_requests (id, requester_id, type, status, justification, ticket, target_provider_type, target_secret_ref, effective_ref,
            target_keys, cluster_name, secret_id, project_id, environment, environment_type, is_owned, policy_id, policy_name, workflow_id,
            workflow_name, min_approvers, approver_role_id, approver_role_name, further_groups, emergency_role_id, emergency_role_name,
            is_emergency, remind_after_seconds, notification_channels, allow_self_approval, require_justification, wrap_ttl_created_seconds,
            wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, job_id, expires_at, decided_at, finished_at, created_at,
            updated_at, kv_mount, is_default_mount, store_id)
        SELECT id, requester, type, status, 'OPS-1234: rotate the password, as planned', 'OPS-1234', 'vault', ref, ref,
               jsonb_build_array(key), 'store-' || store, secret_id, pg_temp.id('project', team), h.environment, h.environment, true,
               pg_temp.id('policy ' || r.environment, r.n), r.name, pg_temp.id('workflow ' || r.environment, r.n), r.name, r.min_approvers,
               r.role_id, CASE WHEN r.role_id IS NULL THEN '' ELSE 'approver' END,
               -- As in a working day, about one pending request in four needs two groups.
               CASE WHEN status <> 'pending' OR turn % {PENDING_PER_TEAM} = 0 THEN r.further_groups ELSE '[]' END,
               pg_temp.id('on call', 0), 'on call',
               is_emergency, 4 * 3600, '["email:approvers", "email:requester"]', false, true, 604800, 3600, 300, 1209600,
               CASE WHEN status IN ('executed', 'failed') THEN pg_temp.id('job', h.n) END,
               at + CASE status WHEN 'pending' THEN interval '1 year' ELSE interval '14 days' END,
               CASE WHEN status <> 'pending' THEN at END, CASE WHEN status <> 'pending' THEN at END, at, at, '{MOUNT}', true,
               pg_temp.id('store', store)
        FROM history h
        JOIN rules r ON r.environment = h.environment AND r.n = CASE h.environment WHEN 'prod' THEN team / {TEAMS_PER_UNIT} ELSE 0 END;
    INSERT INTO request_reminders SELECT id, now() + interval '1 year' FROM history WHERE status = 'pending';
    INSERT INTO approvals (request_id, approver_id, decision, created_at)
        SELECT id, pg_temp.person(team, place), CASE status WHEN 'rejected' THEN 'reject' ELSE 'approve' END, at
        FROM history, LATERAL (VALUES ({APPROVERS[0]} + turn % 2), ({LEAD})) v (place)
        WHERE status IN ('executed', 'failed', 'rejected') AND NOT is_emergency
          AND (place <> {LEAD} OR environment = 'prod' AND status <> 'rejected');
    INSERT INTO emergencies (request_id, user_id, reason, created_at, reviewer_id, review_comment, reviewed_at)
        SELECT id, pg_temp.person(team, {ON_CALL}), 'The shop is down.', at, pg_temp.person(team, {APPROVERS[0]}), 'It was needed.', at
        FROM history WHERE is_emergency;
    INSERT INTO secret_wraps (id, request_id, key_name, encrypted_value, kms_key_id, byte_length, expires_at, created_at, shredded_at,
                              consumed_at, consumed_by_user)
        SELECT pg_temp.id('wrap', n), id, key, CASE status WHEN 'pending' THEN '\\x00'::bytea END, 'bench', 16,
               at + CASE status WHEN 'pending' THEN interval '1 year' ELSE interval '1 hour' END, at, CASE WHEN status <> 'pending' THEN at END,
               CASE status WHEN 'executed' THEN at END, CASE type WHEN 'read' THEN requester END
        FROM history WHERE type = 'patch' OR status = 'executed';
    INSERT INTO sync_jobs (id, job_type, status, request_id, correlation_id, secret_id, scope_provider, scope_cluster, claimed_by, claimed_at,
                           finished_at, created_at, updated_at, store_id)
        SELECT pg_temp.id('job', n), type, CASE status WHEN 'failed' THEN 'failed' ELSE 'succeeded' END, id, id, secret_id, 'vault',
               'store-' || store, pg_temp.id('agent', store), at, at, at, at, pg_temp.id('store', store)
        FROM history WHERE status IN ('executed', 'failed');
    INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata, occurred_at)
        SELECT 'user:' || actor, action, 'request:' || id, CASE WHEN turn % 100 = 2 THEN 'denied' ELSE 'success' END, id,
               jsonb_build_object('request_type', type, 'target_secret_ref', ref), at
        FROM history, LATERAL (VALUES (requester, 'request.submit'),
                                      (CASE type WHEN 'read' THEN requester ELSE pg_temp.person(team, {APPROVERS[0]} + turn % 2) END,
                                       CASE type WHEN 'read' THEN 'wrap.retrieve' ELSE 'request.approve' END)) e (actor, action);
    """


def seed(database: str, size: float, requests_per_team: int = REQUESTS_PER_TEAM) -> None:
    """Adds the company to a database. Its owner must be a superuser."""
    stores = stores_at(size)
    teams = stores * TEAMS_PER_STORE
    # Seeding takes a fraction of the time with triggers and foreign keys disabled, and with the indexes built at the end.
    psql(database, f"""
        \\set stores {stores}
        \\set teams {teams}
        \\set units {teams // TEAMS_PER_UNIT}
        SET session_replication_role = replica;
        SET maintenance_work_mem = '256MB';
        SET jit = off;
        -- In a deadlock with a sweeper of the running server, the sweeper gives way.
        SET deadlock_timeout = '1h';
        BEGIN;
        CREATE TEMP TABLE indexes AS
            SELECT indexrelid::regclass::text AS name, pg_get_indexdef(indexrelid) AS definition FROM pg_index
            WHERE indrelid = ANY (ARRAY{LARGE_TABLES}::regclass[]) AND NOT indisunique;
        SELECT 'DROP INDEX ' || name FROM indexes \\gexec
        {FUNCTIONS}{PEOPLE}{RULES}{STORES}{history_rows(requests_per_team)}
        SELECT definition FROM indexes \\gexec
        COMMIT;
        DISCARD TEMP;
        VACUUM (FREEZE, ANALYZE);
        CHECKPOINT""")
