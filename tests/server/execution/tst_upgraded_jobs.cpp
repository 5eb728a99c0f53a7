// Requests and jobs that wait in the database of a released version go on after the upgrade, and
// only able agents get them.
#include "server/agents/job_repository.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/approval_repository.h"
#include "server/requests/decide/request_dispatch.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Transaction;
using test::PostgresFixture;

namespace {

/// The last migration of version 0.3.0, which is the first with removals, undos and named times.
constexpr int thirdRelease = 71;
/// The last migration of version 0.9.0, which is the first with temporary database users.
constexpr int ninthRelease = 130;

const QUuid agentId(u"0a000000-0000-4000-8000-0000000000a1"_s);
const QUuid approverId(u"0a000000-0000-4000-8000-000000000002"_s);

/// Each change is for a secret of its own name.
const QByteArray changes = R"(
    INSERT INTO users (id, email) VALUES ('0a000000-0000-4000-8000-000000000001', 'ada@example.org'),
                                         ('0a000000-0000-4000-8000-000000000002', 'bob@example.org');
    INSERT INTO user_roles (user_id, role_id)
    SELECT '0a000000-0000-4000-8000-000000000002', id FROM roles WHERE name = 'approver';
    INSERT INTO agents (id, name, secret_hash, scope_providers, last_seen_at)
    VALUES ('0a000000-0000-4000-8000-0000000000a1', 'one', sha256('one'), '{vault}', now());
    INSERT INTO access_requests (
        requester_id, type, target_provider_type, target_secret_ref, effective_ref, target_keys, workflow_id, workflow_name,
        min_approvers, allow_self_approval, require_justification, wrap_ttl_created_seconds, wrap_ttl_approved_seconds,
        wrap_ttl_claimed_seconds, request_ttl_seconds, expires_at)
    SELECT '0a000000-0000-4000-8000-000000000001', 'patch', 'vault', name, name, '["K"]', gen_random_uuid(), 'standard',
           1, false, false, 3600, 3600, 300, 3600, now() + interval '1 hour'
    FROM unnest('{plain,removal,mixed,undo,later}'::text[]) AS name;)";

const QByteArray newerFeatures = R"(
    UPDATE access_requests SET removed_keys = '["K"]' WHERE effective_ref IN ('removal', 'mixed');
    UPDATE access_requests SET generated_values = '{"G": {"length": 9, "alphabet": "ab"}}' WHERE effective_ref = 'mixed';
    UPDATE access_requests SET undoes_id = gen_random_uuid(), undone = '{"version_before": "3", "version_after": "4"}'
        WHERE effective_ref = 'undo';
    UPDATE access_requests SET not_before = now() + interval '1 day' WHERE effective_ref = 'later';)";

/// What all released servers write at the last vote. Their triggers add the rest.
const QByteArray lastVotes = R"(
    UPDATE access_requests SET status = 'approved', job_id = gen_random_uuid(), decided_at = now();
    INSERT INTO sync_jobs (id, job_type, scope_provider, payload, request_id, correlation_id, location)
    SELECT job_id, 'patch', 'vault',
           jsonb_strip_nulls(jsonb_build_object('target_secret_ref', effective_ref,
                                                'generate', nullif(to_jsonb(r) -> 'generated_values', '{}'))),
           id, id, E'vault\x1f\x1f\x1f' || effective_ref
    FROM access_requests r;)";

/// Each user is named after its state.
const QByteArray databaseUsers = R"(
    INSERT INTO stores (provider_type, name) VALUES ('vault-db', 'shop-db');
    UPDATE access_requests SET status = 'approved', job_id = gen_random_uuid(), decided_at = now() WHERE effective_ref = 'plain';
    INSERT INTO sync_jobs (id, job_type, scope_provider, payload, request_id, correlation_id, status, claim_id, claimed_at, claim_expires_at)
    SELECT job_id, 'read', 'vault-db', '{}', id, id, 'claimed', id, now(), now() + interval '1 hour'
    FROM access_requests WHERE effective_ref = 'plain';
    INSERT INTO database_users (request_id, access_id, claim_id, store_id, username, lease_id, issuer, ends_at, failed_removals, is_lease_lost, removed_at)
    SELECT r.id, r.id, CASE state WHEN 'active' THEN r.id ELSE gen_random_uuid() END, s.id, state, state, '',
           now() + CASE state WHEN 'active' THEN 1 ELSE -2 END * interval '1 day', (state = 'lost')::int, state = 'lost',
           CASE state WHEN 'removed' THEN now() END
    FROM access_requests r, stores s, unnest('{active,lost,removed}'::text[]) AS state
    WHERE r.effective_ref = 'plain' AND s.provider_type = 'vault-db';)";

/// Claims all jobs that an agent with these abilities gets, and returns the names of their secrets.
/// The claims are rolled back.
QString jobsOfAgent(const storage::Database &database, const QStringList &abilities)
{
    Transaction tx(database.connection());
    QStringList names;
    for (const api::Job &job : storage::jobs::claim(
             tx, {.agentId = agentId, .room = {.maxJobs = 64}, .abilities = abilities}))
        names.append(job.payload.value("target_secret_ref"_L1).toString());
    names.sort();
    return names.join(u' ');
}

void approveAll(const storage::Database &database)
{
    Transaction tx(database.connection());
    for (const storage::Row &row : tx.query(u"SELECT id FROM access_requests"_s)) {
        const auto request = storage::requests::findForUpdate(tx, row.uuid("id"_L1)).value();
        QVERIFY(storage::approvals::insert(tx, {.id = QUuid::createUuid(),
                                                .requestId = request.id,
                                                .approverId = approverId,
                                                .decision = domain::Decision::Approve}));
        QVERIFY(!services::RequestDispatch().dispatchAtQuorum(tx, request).empty());
    }
    tx.commit();
}

} // namespace

class TestUpgradedJobs : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void changesWaitingAtUpgradeAreOfferedOnlyToCapableAgents_data()
    {
        QTest::addColumn<int>("known");
        QTest::addColumn<bool>("isQueued");
        for (const auto &[version, known] :
             {std::pair("0.1.0", 25), std::pair("0.2.0", 49), std::pair("0.3.0", thirdRelease)}) {
            QTest::addRow("%s pending", version) << known << false;
            QTest::addRow("%s queued", version) << known << true;
        }
    }

    void changesWaitingAtUpgradeAreOfferedOnlyToCapableAgents()
    {
        QFETCH(const int, known);
        QFETCH(const bool, isQueued);
        const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        test::runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                          "CREATE SCHEMA public");
        const storage::Database database({.url = url});
        const std::vector<storage::Migration> all = storage::embeddedMigrations();
        storage::Migrator(database, {all.begin(), all.begin() + known}).apply();
        test::runSql(url, changes + (known == thirdRelease ? newerFeatures : QByteArray()));
        if (isQueued)
            test::runSql(url, lastVotes);

        storage::Migrator(database, all).apply();
        if (!isQueued)
            approveAll(database);

        if (known < thirdRelease) {
            QCOMPARE(jobsOfAgent(database, {}), u"later mixed plain removal undo"_s);
            return;
        }
        const QStringList older{u"versions"_s, u"generate"_s};
        QCOMPARE(jobsOfAgent(database, {}), u"plain"_s);
        QCOMPARE(jobsOfAgent(database, older), u"plain"_s);
        QCOMPARE(jobsOfAgent(database, older + QStringList{u"remove"_s}), u"mixed plain removal"_s);
        QCOMPARE(jobsOfAgent(database, older + QStringList{u"undo"_s}), u"plain undo"_s);
        QCOMPARE(
            test::sqlValue(url, R"(
                     SELECT string_agg(concat_ws(' ', r.effective_ref, j.scope_agent, j.payload -> 'remove', j.payload -> 'undo',
                                                 CASE WHEN j.generates THEN 'generates' END,
                                                 CASE WHEN j.not_before = r.not_before AND j.created_at = r.not_before
                                                           AND r.expires_at > r.not_before THEN 'waits' END),
                                       ', ' ORDER BY r.effective_ref)
                     FROM sync_jobs j JOIN access_requests r ON r.id = j.request_id)"),
            uR"(later waits, mixed ["K"] generates, plain, removal ["K"], undo {"version_after": "4", "version_before": "3"})"_s);
    }

    void upgradeMarksDatabaseUserWithLostLeaseAsOverdueForRemoval()
    {
        const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        test::runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                          "CREATE SCHEMA public");
        const storage::Database database({.url = url});
        const std::vector<storage::Migration> all = storage::embeddedMigrations();
        storage::Migrator(database, {all.begin(), all.begin() + thirdRelease}).apply();
        test::runSql(url, changes);
        storage::Migrator(database, {all.begin(), all.begin() + ninthRelease}).apply();
        test::runSql(url, databaseUsers);
        QCOMPARE(test::sqlValue(url, "SELECT count(*) FROM database_users_to_remove"), u"0"_s);

        storage::Migrator(database, all).apply();
        QCOMPARE(test::sqlValue(url, "SELECT string_agg(username || ' ' || is_overdue, ', ') FROM "
                                     "database_users_to_remove"),
                 u"lost true"_s);
        QCOMPARE(test::sqlValue(url, "SELECT string_agg(username, ', ') FROM database_users WHERE "
                                     "removed_at IS NOT NULL"),
                 u"removed"_s);
    }
};

QTEST_GUILESS_MAIN(TestUpgradedJobs)
#include "tst_upgraded_jobs.moc"
