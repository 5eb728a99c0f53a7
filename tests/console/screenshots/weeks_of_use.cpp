#include "tests/console/screenshots/weeks_of_use.h"

#include "tests/support/services/secret_rows.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

const QByteArray people = R"(
    UPDATE users SET display_name = v.name FROM (VALUES
        ('ann', 'Annegret Löwenthal'), ('abe', 'Abraham Okonkwo'), ('zoe', 'Zoë Whitfield'),
        ('dora', 'Dóra Szabó'), ('li', 'Li Xiuying'), ('juergen.grossmann', 'Jürgen Großmann'),
        ('maximiliane.hohenstein', 'Maximiliane von Hohenstein-Oettingen zu Wallerstein'),
        ('francois.lefevre', 'François Lefèvre'), ('lukasz.wisniewski', 'Łukasz Wiśniewski')) v (email, name)
    WHERE users.email = v.email || '@example.org';
)";

/// `seed` creates its requests before the policies that would apply to them.
const QByteArray rules = R"(
    UPDATE access_requests r SET policy_id = p.id, policy_name = p.name, workflow_name = 'two of us'
    FROM policy_rules p WHERE p.name = 'production' AND r.min_approvers = 2;
    ALTER TABLE audit_events DISABLE TRIGGER audit_events_no_change;
    UPDATE audit_events e SET metadata = jsonb_set(metadata, '{min_approvers}', '2')
    FROM access_requests r WHERE e.correlation_id = r.id AND e.action = 'request.submit' AND r.min_approvers = 2;
    ALTER TABLE audit_events ENABLE TRIGGER audit_events_no_change;
)";

const QByteArray places = R"(
    INSERT INTO projects (name, owner_team_id) VALUES
        ('Kundenportal Österreich und Schweiz', 'team-kundenportal'), ('Zahlungsverkehr', 'payments'),
        ('Identity and access management for partners', 'iam');
    INSERT INTO environments (project_id, name, type)
    SELECT p.id, e.name, e.type FROM projects p, (VALUES
        ('entwicklung', 'dev'), ('test', 'dev'), ('staging-eu-central-1', 'staging'), ('abnahme', 'uat'),
        ('prod-eu-central-1', 'prod'), ('prod-us-east-1', 'prod'), ('prod-ap-southeast-2', 'prod'),
        ('notfall-rechenzentrum', 'other')) e (name, type)
    WHERE p.name LIKE 'Kundenportal%';
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, kv_mount, secret_ref_prefix)
    SELECT e.id, 'vault', 'eu-central-1', 'kv-kundenportal', 'kundenportal/' || e.name || '/'
    FROM environments e JOIN projects p ON p.id = e.project_id WHERE p.name LIKE 'Kundenportal%';
)";

const QByteArray agents = R"(
    INSERT INTO agents (name, scope, scope_providers, scope_clusters, status, secret_hash, agent_version, last_seen_at, created_at)
    SELECT v.name, jsonb_build_object('providers', ARRAY[v.provider], 'clusters', v.clusters), ARRAY[v.provider], v.clusters,
           v.status, sha256(v.name::bytea), '0.1.0', now() - v.silent::interval, now() - interval '40 days'
    FROM (VALUES ('vault-eu-central-1', 'vault', ARRAY['eu-central-1'], 'active', '4 s'),
                 ('vault-us-east-1', 'vault', ARRAY['us-east-1'], 'active', '7 s'),
                 ('vault-ap-southeast-2', 'vault', ARRAY['ap-southeast-2'], 'stale', '3 days'),
                 ('notfall-rechenzentrum-frankfurt-am-main', 'vault', ARRAY['fra-1', 'fra-2', 'fra-3-notfall'], 'active', '2 s'),
                 ('files-build-servers', 'file', ARRAY['ci'], 'stale', '26 h'),
                 ('old-datacenter', 'file', ARRAY['berlin'], 'revoked', '33 days'))
        v (name, provider, clusters, status, silent);
)";

const QByteArray secrets = R"(
    INSERT INTO secrets (cluster_name, provider_type, secret_ref, provider_config, labels, version, status, last_seen_at, first_seen_at)
    SELECT cluster, 'vault', 'kundenportal/' || environment || '/' || name,
           '{"kvMount": "kv-kundenportal"}', jsonb_build_object('team', 'payments', 'app', name), '7',
           CASE WHEN name = 'stripe' AND environment = 'test' THEN 'missing' ELSE 'present' END, now() - interval '4 min',
           now() - interval '40 days'
    FROM unnest(ARRAY['eu-central-1']) cluster,
         unnest(ARRAY['entwicklung', 'test', 'staging-eu-central-1', 'prod-eu-central-1', 'prod-us-east-1']) environment,
         unnest(ARRAY['database', 'stripe', 'smtp-relay', 'feature-flags-and-experiments', 'signing-key', 'session',
                      'search-index']) name;
)";

/// Each request is a copy of a pending one of `seed`, so that it has all columns.
const QByteArray requests = R"(
    CREATE TEMPORARY TABLE weeks AS
    SELECT n, gen_random_uuid() AS id, now() - n * interval '97 minutes' - (n % 7) * interval '11 minutes' AS at,
           CASE WHEN n < 110 AND n % 5 = 0 THEN 'pending' WHEN n % 11 = 3 THEN 'rejected' WHEN n % 17 = 4 THEN 'failed'
                WHEN n % 19 = 5 THEN 'expired' WHEN n % 23 = 6 THEN 'cancelled' ELSE 'executed' END AS status,
           (ARRAY['juergen.grossmann', 'maximiliane.hohenstein', 'dora', 'li', 'lukasz.wisniewski'])[1 + n / 2 % 5] AS who,
           (ARRAY['prod-eu-central-1', 'staging-eu-central-1', 'prod-us-east-1', 'test', 'entwicklung'])[1 + n / 3 % 5] AS place,
           (ARRAY['database', 'stripe', 'smtp-relay', 'feature-flags-and-experiments', 'signing-key', 'session',
                  'search-index'])[1 + n % 7] AS name,
           (ARRAY['["PASSWORD"]', '["API_KEY", "WEBHOOK_SECRET"]', '["USER", "PASSWORD"]', '["TOKEN"]'])[1 + n % 4]::jsonb AS keys,
           (ARRAY['Monthly rotation.',
                  'The old key expires on Friday; Stripe has issued a new one for the Austrian and the Swiss accounts.',
                  'The relay refuses our password since the update last night: https://tickets.example.org/OPS-4711',
                  'Größenänderung der Datenbank: neuer Benutzer für die Übergangszeit.'])[1 + n % 4] AS why,
           interval '2 minutes' * (1 + n % 9 * (n % 9) * 3) AS took
    FROM generate_series(1, 210) n;
    INSERT INTO access_requests
    SELECT (jsonb_populate_record(one, jsonb_build_object(
        'id', w.id, 'requester_id', u.id, 'status', w.status, 'type', CASE WHEN n % 6 = 0 THEN 'read' ELSE 'patch' END,
        'justification', w.why, 'target_keys', w.keys, 'cluster_name', 'eu-central-1', 'kv_mount', 'kv-kundenportal',
        'target_secret_ref', 'kundenportal/' || w.place || '/' || w.name,
        'effective_ref', 'kundenportal/' || w.place || '/' || w.name, 'project_id', p.id, 'environment', w.place,
        'environment_type', (SELECT type FROM environments e WHERE e.project_id = p.id AND e.name = w.place),
        'min_approvers', 1 + n % 2, 'created_at', w.at, 'updated_at', w.at + w.took, 'expires_at', w.at + interval '14 days',
        'decided_at', CASE WHEN w.status <> 'pending' THEN w.at + w.took END,
        'finished_at', CASE WHEN w.status <> 'pending' THEN w.at + w.took END,
        'failure_reason', CASE WHEN w.status = 'failed' THEN 'Vault refused the token of the agent (403).' END,
        'reject_reason', CASE WHEN w.status = 'rejected' THEN 'The justification does not say what this is for.' END))).*
    FROM weeks w JOIN users u ON u.email = w.who || '@example.org' JOIN projects p ON p.name LIKE 'Kundenportal%'
         JOIN access_requests one ON one.effective_ref = 'shop/search';
    INSERT INTO approvals (request_id, approver_id, decision, comment, created_at)
    SELECT w.id, u.id, CASE WHEN w.status = 'rejected' THEN 'reject' ELSE 'approve' END, '', w.at + w.took
    FROM weeks w JOIN users u ON u.email IN ('abe@example.org', CASE WHEN n % 2 = 1 THEN 'francois.lefevre@example.org' END)
    WHERE w.status IN ('executed', 'failed') OR (w.status = 'rejected' AND u.email = 'abe@example.org')
       OR (w.status = 'pending' AND n % 2 = 1 AND u.email <> 'abe@example.org');
    INSERT INTO sync_jobs (secret_id, job_type, status, request_id, correlation_id, claimed_by, attempts, error, created_at, finished_at)
    SELECT (SELECT secret_id FROM access_requests WHERE id = w.id),
           CASE WHEN n % 6 = 0 THEN 'read' ELSE 'patch' END, CASE WHEN w.status = 'failed' THEN 'failed' ELSE 'succeeded' END, w.id,
           w.id, a.id, CASE WHEN w.status = 'failed' THEN 3 ELSE 1 END,
           CASE WHEN w.status = 'failed' THEN 'Vault refused the token of the agent (403).' END, w.at + w.took, w.at + w.took
    FROM weeks w JOIN agents a ON a.name = 'vault-eu-central-1' WHERE w.status IN ('executed', 'failed');
    INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata, occurred_at)
    SELECT 'user:' || r.requester_id, 'request.submit', 'request:' || r.id, 'success', r.id,
           jsonb_build_object('min_approvers', r.min_approvers, 'key_count', jsonb_array_length(r.target_keys)), r.created_at
    FROM access_requests r JOIN weeks w ON w.id = r.id
    UNION ALL
    SELECT 'user:' || v.approver_id, 'request.' || v.decision, 'request:' || v.request_id, 'success', v.request_id,
           jsonb_build_object('approves', 1, 'required', r.min_approvers), v.created_at
    FROM approvals v JOIN weeks w ON w.id = v.request_id JOIN access_requests r ON r.id = v.request_id;
)";

} // namespace

void seedWeeksOfUse(BrokerFixture &broker)
{
    for (const QString &name :
         {u"juergen.grossmann"_s, u"maximiliane.hohenstein"_s, u"lukasz.wisniewski"_s})
        broker.addUser(name, {u"developer"_s});
    broker.addUser(u"francois.lefevre"_s, {u"approver"_s});
    broker.addUser(u"ida"_s);
    broker.grant(broker.idOf(u"ida"_s), u"approver"_s, R"({"cluster_name":"fra-1"})");
    broker.sql(people + rules + places + agents + secrets + requests + linkSecrets);
}

} // namespace sb::test
