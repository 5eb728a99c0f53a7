#include "tests/console/support/sample_company.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

const QByteArray sampleRoles = R"(
    INSERT INTO roles (name, permissions) VALUES ('security', '["secret.approve", "secret.list"]'),
        ('team-leads', '["secret.approve", "secret.list"]'), ('on-call', '[]');
    DELETE FROM user_roles WHERE user_id IN (SELECT id FROM users WHERE email <> 'admin@example.org');
    DELETE FROM users WHERE email <> 'admin@example.org';
)";

const QByteArray sampleRules = R"(
    UPDATE users SET display_name = v.name FROM (VALUES
        ('admin', 'Ada Lindqvist'), ('dora', 'Dora Novak'), ('emil', 'Emil Fischer'), ('ben', 'Ben Okafor'),
        ('carla', 'Carla Mendes'), ('samira', 'Samira Haddad'), ('tomas', 'Tomas Weber'), ('grace', 'Grace Kim')) v (email, name)
    WHERE users.email = v.email || '@example.org';
    INSERT INTO projects (name) VALUES ('shop'), ('billing');
    INSERT INTO environments (project_id, name, type) SELECT id, e, e FROM projects, unnest(ARRAY['staging', 'prod']) e;
    INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
    SELECT e.id, 'vault', p.name || '/' || e.name || '/' FROM environments e JOIN projects p ON p.id = e.project_id;
    INSERT INTO environment_watches (environment_id, max_age_seconds) SELECT id, 7776000 FROM environments WHERE type = 'prod';
    UPDATE agents SET name = 'eu-1';
    UPDATE workflow_definitions SET max_access_seconds = 28800;
    INSERT INTO workflow_definitions (name, max_access_seconds, approver_role_id, emergency_role_id, further_groups)
    SELECT 'production', 28800, leads.id, duty.id,
           jsonb_build_array(jsonb_build_object('role_id', second.id, 'role_name', second.name, 'min_approvers', 1))
    FROM roles leads, roles duty, roles second WHERE (leads.name, duty.name, second.name) = ('team-leads', 'on-call', 'security');
    INSERT INTO policy_rules (name, priority, selector, workflow_id)
    SELECT 'production', 200, '{"environment_type": "prod"}', id FROM workflow_definitions WHERE name = 'production';
)";

/// Copies of a finished request fill the chart of days.
const QByteArray sampleDays = R"(
    INSERT INTO access_requests
    SELECT (jsonb_populate_record(one, jsonb_build_object(
        'id', gen_random_uuid(), 'job_id', NULL, 'created_at', at, 'updated_at', done, 'decided_at', done, 'finished_at', done,
        'status', CASE WHEN n % 13 = 3 THEN 'rejected' ELSE 'executed' END))).*
    FROM access_requests one, generate_series(1, 40) n,
         LATERAL (SELECT now() - n * interval '7 hours' - (n * n % 17) * interval '2 hours' AS at) a,
         LATERAL (SELECT at + interval '2 minutes' * (1 + n % 9 * (n % 9) * 2) AS done) d
    WHERE one.effective_ref = 'billing/staging/mail' AND one.status = 'executed';
)";

const QByteArray sampleAges = R"(
    UPDATE secrets SET changed_at = now() - v.days * interval '1 day' FROM (VALUES
        ('crm/prod/database', 400), ('crm/prod/kafka', 101), ('crm/prod/redis', 121), ('crm/prod/s3-uploads', 80),
        ('crm/prod/sendgrid', 150), ('crm/prod/session', 95), ('crm/prod/stripe', 210), ('shop/prod/search', 78)) v (ref, days)
    WHERE secret_ref = v.ref;
)";

const QString sampleDatabase = u"shop/prod/database"_s;

} // namespace

SampleCompany::SampleCompany(BrokerFixture &broker) : vault(broker, u"eu"_s), m_broker(broker)
{
    broker.sql(sampleRoles);
    broker.addUser(u"dora"_s, {u"developer"_s});
    broker.addUser(u"emil"_s, {u"developer"_s, u"on-call"_s});
    for (const QString &name : {u"ben"_s, u"carla"_s})
        broker.addUser(name, {u"team-leads"_s});
    for (const QString &name : {u"samira"_s, u"tomas"_s})
        broker.addUser(name, {u"security"_s});
    broker.addUser(u"grace"_s, {u"auditor"_s});
    broker.sql(sampleRules);
    makeSecrets();
    makeHistory();
    makeOpenRequests();
    protectCrm();
}

void SampleCompany::send(const QByteArray &method, const QString &path, const QString &who,
                         const QByteArray &body)
{
    const Reply reply = m_broker.call(method, u"/api/v1/"_s + path, who, body);
    if (reply.status >= 300)
        qFatal("%s: %s", qPrintable(path), reply.body.constData());
}

QString SampleCompany::ask(const QString &who, const QString &ref, const QByteArray &what,
                           const QByteArray &why)
{
    return vault.submit(ref, '{' + what + R"(,"justification":")" + why + "\"}", who);
}

void SampleCompany::approve(const QString &request, const QString &who, const QByteArray &body)
{
    send("POST", u"requests/%1/approve"_s.arg(request), who, body);
}

void SampleCompany::age(const QByteArray &by)
{
    m_broker.sql(R"(SET session_replication_role = replica;
        UPDATE access_requests SET created_at = created_at - BY, decided_at = decided_at - BY,
            finished_at = finished_at - BY, updated_at = updated_at - BY;
        UPDATE secrets SET changed_at = changed_at - BY;
        UPDATE audit_events SET occurred_at = occurred_at - BY;
        UPDATE approvals SET created_at = created_at - BY;
        SET session_replication_role = origin)"_ba.replace("BY", "interval '" + by + '\''));
}

void SampleCompany::finish(const QString &request, const QByteArray &ago)
{
    approve(request, u"ben"_s);
    if (m_broker.count("access_requests WHERE status = 'pending'") > 0)
        approve(request, u"samira"_s);
    vault.work();
    age(ago);
}

void SampleCompany::makeSecrets()
{
    const QStringList keys{u"PASSWORD"_s, u"USER"_s};
    for (const QString &folder :
         u"crm/prod/ crm/staging/ analytics/prod/ analytics/staging/"_s.split(u' ')) {
        for (const QString &name :
             u"database kafka oauth-google redis s3-uploads sendgrid session stripe"_s.split(u' '))
            vault.write(folder + name, keys);
    }
    for (const QString &ref :
         u"shop/prod/search shop/staging/database shop/staging/mail billing/staging/database "
         "billing/staging/mail billing/staging/payments"_s.split(u' '))
        vault.write(ref, keys);
    vault.write(sampleDatabase, {u"PASSWORD"_s, u"REPLICA_PASSWORD"_s, u"USER"_s});
    vault.write(u"billing/prod/payments"_s, {u"API_KEY"_s, u"WEBHOOK_SECRET"_s});
    vault.discover();
}

void SampleCompany::makeHistory()
{
    finish(ask(u"dora"_s, u"shop/staging/database"_s, R"("key_values":{"PASSWORD":"v","USER":"v"})",
               "New test system, OPS-702"),
           "1 day");
    finish(ask(u"dora"_s, sampleDatabase,
               R"("key_values":{"PASSWORD":"v","REPLICA_PASSWORD":"v","USER":"v"})",
               "The shop goes live, OPS-730"),
           "9 days 3 hours");
    finish(ask(u"dora"_s, sampleDatabase, R"("key_values":{"PASSWORD":{"generate":{}}})",
               "Quarterly change, OPS-790"),
           "22 hours");
    finish(ask(u"emil"_s, u"billing/staging/mail"_s, R"("key_values":{"USER":"v"})",
               "New mail provider"),
           "170 minutes");
    m_broker.sql(sampleDays);
    readyRead =
        ask(u"dora"_s, u"billing/prod/payments"_s, R"("target_keys":["API_KEY","WEBHOOK_SECRET"])",
            "Compare with the keys at the payment service, OPS-791");
    vault.work();
    vault.setValues({{u"API_KEY"_s, "example_4eC39HqLyjWDarjtT1zdp7dc"},
                     {u"WEBHOOK_SECRET"_s, "example_9fK2mPq7Xw41LrT8"}});
    finish(readyRead, "5 minutes");
}

void SampleCompany::makeOpenRequests()
{
    for (const QString &name : {u"database"_s, u"mail"_s, u"payments"_s})
        ask(u"emil"_s, u"billing/staging/"_s + name, R"("key_values":{"PASSWORD":{"generate":{}}})",
            "Quarterly change, OPS-819");
    age("7 minutes");
    ask(u"dora"_s, u"shop/staging/mail"_s, R"("key_values":{"PASSWORT":"v"})",
        "New account at the mail service, OPS-820");
    ask(u"emil"_s, u"billing/prod/payments"_s, R"("target_keys":["API_KEY"],"access_seconds":7200)",
        "Refunds fail, OPS-821");
    age("4 minutes");
    openChange =
        ask(u"dora"_s, sampleDatabase,
            R"("key_values":{"PASSWORD":{"generate":{}},"REPLICA_PASSWORD":{"generate":{}}})",
            "The passwords were in a log, OPS-822");
    vault.work();
    age("1 minute");
    approve(openChange, u"samira"_s, R"({"comment":"I have seen the log."})");
    age("35 minutes");
}

void SampleCompany::protectCrm()
{
    send("POST", u"protections"_s, u"admin"_s,
         R"({"folder":"crm/prod/","approvers":["ben@example.org"],"production":true,
             "weaken":true,"anyway":true})");
    const QString crm = m_broker.value("SELECT e.id FROM environments e JOIN projects p "
                                       "ON p.id = e.project_id WHERE p.name = 'crm'");
    send("PUT", u"environments/%1/watch"_s.arg(crm), u"admin"_s, R"({"max_age_seconds":7776000})");
    m_broker.sql(sampleAges);
    age("12 minutes");
}

} // namespace sb::test
