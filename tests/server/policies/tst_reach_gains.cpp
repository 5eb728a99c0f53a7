// What `sb-server migrate` says to check, and what the lint says about a store's default mount.
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/programs/server_command.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::PostgresFixture;

namespace {

/// Fits the schema of every release. The policy “eu” comes last, or it would shadow the others.
const QByteArray rules = R"(
    INSERT INTO users (email) VALUES ('ada@example.org'), ('bob@example.org');
    INSERT INTO projects (id, name) VALUES ('0b000000-0000-4000-8000-000000000001', 'shop');
    INSERT INTO environments (project_id, name) SELECT id, unnest('{live,dev}'::text[]) FROM projects;
    INSERT INTO environment_targets (environment_id, provider_type, kv_mount, secret_ref_prefix)
    SELECT id, 'vault', unnest(ARRAY['kv', NULL]), unnest('{live/,any/}'::text[]) FROM environments WHERE name = 'live';
    INSERT INTO policy_rules (name, selector, enabled, priority, workflow_id)
    SELECT given.name, given.selector::jsonb, given.name <> 'off', CASE given.name WHEN 'eu' THEN 50 ELSE 100 END, w.id
    FROM workflow_definitions w, (VALUES ('kv', '{"kv_mount": "kv"}'), ('off', '{"kv_mount": "kv"}'), ('team', '{"kv_mount": "team"}'),
                                         ('eu', '{"cluster_name": "eu", "provider_type": "vault"}')) AS given (name, selector);
    INSERT INTO user_roles (user_id, role_id, scope)
    SELECT u.id, r.id, given.scope::jsonb
    FROM (VALUES ('ada', '{"secret_ref_prefix": "web/"}'), ('bob', '{"secret_ref_prefix": "web/"}'),
                 ('ada', '{"project_id": "0b000000-0000-4000-8000-000000000001", "environment": "dev"}'),
                 ('ada', '{"kv_mount": "kv"}'), ('ada', '{"cluster_name": "us"}'),
                 ('ada', '{}'), ('ada', '{"provider_type": "file"}'), ('ada', '{"environment": "live"}')) AS given (name, scope)
    JOIN users u ON u.email = given.name || '@example.org' JOIN roles r ON r.name = 'developer';)";

const QByteArray vaultInUse =
    "INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES ('eu', 'vault', 'db');";

const QString lintPath = u"/api/v1/policies/lint"_s;

QStringList detailsAt(BrokerFixture &fixture, const QString &path, const QString &name = u"admin"_s)
{
    const test::Reply reply = fixture.get(path, name);
    if (reply.status != 200)
        return {QString::fromUtf8(reply.body)};
    QStringList details;
    for (const QJsonValue &finding : reply.json().toArray())
        details.append(finding[u"detail"].toString());
    return details;
}

QStringList notesOf(BrokerFixture &fixture, const QString &name = u"admin"_s)
{
    QStringList notes = detailsAt(fixture, lintPath + u"?notes=true"_s, name);
    notes.removeIf([](const QString &note) {
        return note.contains(u"does not notify anyone"_s) || note.startsWith(u"Covers "_s) ||
               note.startsWith(u"Does not cover any "_s) || note.contains(u"” applies to "_s) ||
               note.endsWith(u"Add a second approver."_s);
    });
    return notes;
}

void reportDefaultMount(BrokerFixture &fixture)
{
    QCOMPARE(
        fixture.asAgent(
                   fixture.mintAgent(), "POST", u"/heartbeat"_s,
                   R"({"stores":[{"provider_type":"vault","cluster_name":"eu","default_mount":"kv"}]})")
                .status /
            100,
        2);
    QCOMPARE(fixture.value("SELECT default_mount FROM stores"), u"kv"_s);
}

/// Adds a user who may only edit policies.
void addEditor(BrokerFixture &fixture)
{
    fixture.sql(R"(INSERT INTO roles (name, permissions) VALUES ('editor', '["policy.edit"]'))");
    fixture.addUser(u"editor"_s, {u"editor"_s});
}

} // namespace

class TestReachGains : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void migrateSaysWhatToCheck_data();
    void migrateSaysWhatToCheck();
    void lintListsRulesAndGrantsWidenedByDefaultMount();
    void lintHasNoNotesForNewStoresOrNewRules_data();
    void lintHasNoNotesForNewStoresOrNewRules();
    void knownDefaultMountRemovesFalseLintFindings();
    void lintReportsMonitoringGaps();
};

void TestReachGains::migrateSaysWhatToCheck_data()
{
    QTest::addColumn<int>("known");
    QTest::addColumn<bool>("pointsToManual");
    QTest::newRow("0.1.0") << 25 << true;
    QTest::newRow("0.5.0") << 116 << true;
    QTest::newRow("after 0.5.0") << 117 << false;
}

void TestReachGains::migrateSaysWhatToCheck()
{
    QFETCH(const int, known);
    QFETCH(const bool, pointsToManual);
    const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    test::runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                      "CREATE SCHEMA public");
    const storage::Database database({.url = url});
    const std::vector<storage::Migration> all = storage::embeddedMigrations();
    storage::Migrator(database, {all.begin(), all.begin() + known}).apply();
    test::runSql(url, rules);

    const test::Ended ended = test::runServer({u"migrate"_s}, {{u"DATABASE_URL"_s, url}});
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QCOMPARE(ended.out.contains("older-versions.md"), pointsToManual);
    QVERIFY2(ended.out.contains("The environment “shop/dev” has no targets") &&
                 !ended.out.contains("“shop/live” has no targets"),
             ended.out.constData());
    QVERIFY(!test::runServer({u"migrate"_s}, {{u"DATABASE_URL"_s, url}})
                 .out.contains("older-versions.md"));
}

void TestReachGains::lintListsRulesAndGrantsWidenedByDefaultMount()
{
    BrokerFixture fixture;
    fixture.sql(rules + vaultInUse);
    QCOMPARE(notesOf(fixture), QStringList());
    const QStringList findings = detailsAt(fixture, lintPath);
    reportDefaultMount(fixture);
    const QString without =
        u" now also applies to requests without a mount, because they use the default mount “kv”."_s;
    const QString with = u" now also applies to requests that specify their store’s default mount, "
                         u"and to the secrets listed there: “kv”."_s;
    const QString grant = u"The grant of the role “developer” to “ada@example.org” "_s;
    QCOMPARE(notesOf(fixture),
             (QStringList{u"The policy “kv” (kv_mount “kv”)"_s + without,
                          u"The target of the environment “shop/live” (kv_mount “kv”, "
                          "secret_ref_prefix “live/”)"_s +
                              without,
                          grant + u"(kv_mount “kv”)"_s + without,
                          grant + u"and “bob@example.org” (secret_ref_prefix “web/”)"_s + with}));
    QCOMPARE(detailsAt(fixture, lintPath), findings);

    addEditor(fixture);
    QCOMPARE(notesOf(fixture, u"editor"_s).size(), 4);
    QVERIFY(!notesOf(fixture, u"editor"_s).join(u' ').contains(u'@'));
    QCOMPARE(fixture.get(lintPath + u"?notes=true"_s, u"approver"_s).status, 403);
    QCOMPARE(fixture.get(lintPath + u"?notes=maybe"_s, u"admin"_s).status, 400);

    fixture.sql("UPDATE stores SET default_mount_since = now() - interval '31 days';"
                "UPDATE secrets SET first_seen_at = '2020-01-01';"
                "UPDATE policy_rules SET created_at = '2020-01-01'");
    QCOMPARE(notesOf(fixture), QStringList());
}

void TestReachGains::lintHasNoNotesForNewStoresOrNewRules_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::newRow("a new store") << rules << vaultInUse;
    QTest::newRow("new rules") << vaultInUse << rules;
}

void TestReachGains::lintHasNoNotesForNewStoresOrNewRules()
{
    QFETCH(const QByteArray, before);
    QFETCH(const QByteArray, after);
    BrokerFixture fixture;
    fixture.sql(before);
    reportDefaultMount(fixture);
    fixture.sql(after);
    QCOMPARE(notesOf(fixture), QStringList());
}

/// Nobody escapes the policy by leaving out the mount, and a scope without a mount can approve.
void TestReachGains::knownDefaultMountRemovesFalseLintFindings()
{
    BrokerFixture fixture;
    fixture.sql(R"(
        INSERT INTO workflow_definitions (name, min_approvers) VALUES ('three', 3);
        INSERT INTO policy_rules (name, selector, workflow_id)
        SELECT 'kv', '{"kv_mount": "kv"}', id FROM workflow_definitions WHERE name = 'three')");
    fixture.grant(fixture.addUser(u"third"_s), u"approver"_s, R"({"provider_type":"vault"})");
    const QStringList findings = detailsAt(fixture, lintPath);
    QCOMPARE(findings.size(), 2);
    QVERIFY2(findings[0].contains(u"only 2 people"_s), qPrintable(findings[0]));
    QVERIFY2(findings[1].contains(u"omit kv_mount"_s), qPrintable(findings[1]));
    reportDefaultMount(fixture);
    QCOMPARE(detailsAt(fixture, lintPath), QStringList());

    fixture.sql("INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
    QCOMPARE(detailsAt(fixture, lintPath), findings.mid(1));
    fixture.sql("UPDATE stores SET default_mount = 'other'");
    QCOMPARE(detailsAt(fixture, lintPath), findings.mid(0, 1));
}

void TestReachGains::lintReportsMonitoringGaps()
{
    BrokerFixture fixture;
    fixture.sql(R"(
        INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name) SELECT id, 'live' FROM projects;
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) SELECT id, 'file', 'shop/' FROM environments)");
    QCOMPARE(detailsAt(fixture, lintPath), QStringList());
    const QString watch =
        u"/api/v1/environments/%1/watch"_s.arg(fixture.value("SELECT id FROM environments"));
    QCOMPARE(fixture.call("PUT", watch, u"admin"_s, R"({"outside_changes":true})").status / 100, 2);
    const QString gap = u"Monitoring is incomplete for “shop/live” in "_s;
    QVERIFY(
        detailsAt(fixture, lintPath)
            .value(0)
            .startsWith(
                gap + u"“shop/”. Discovery has not completed for this location in the last two"_s));

    const auto agent = fixture.mintAgent();
    const auto report = [&](const QByteArray &notListed) {
        return fixture
            .asAgent(agent, "POST", u"/secrets/bulk"_s,
                     R"({"cluster_name":"eu","provider_type":"file","items":[],"not_listed":)" +
                         notListed + "}")
            .status;
    };
    QCOMPARE(report(R"(["shop/a/","shop/b"])"), 200);
    const QString cause = u". The agent cannot list everything in this location. For details, see "
                          u"the note on its last discovery job."_s;
    QCOMPARE(detailsAt(fixture, lintPath),
             (QStringList{gap + u"“shop/a/”"_s + cause, gap + u"“shop/b”"_s + cause}));
    addEditor(fixture);
    QCOMPARE(detailsAt(fixture, lintPath, u"editor"_s), QStringList{gap + u"“eu:”"_s + cause});
    fixture.sql("INSERT INTO stores (provider_type, name) VALUES ('vault', 'us')");
    QCOMPARE(detailsAt(fixture, lintPath).value(0), QString(gap + u"“eu:shop/a/”"_s + cause));
    QCOMPARE(report("[]"), 200);
    QCOMPARE(detailsAt(fixture, lintPath), QStringList());
}

QTEST_GUILESS_MAIN(TestReachGains)
#include "tst_reach_gains.moc"
