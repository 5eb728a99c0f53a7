// Data of an older version survives all later migrations.
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Migration;
using storage::Migrator;
using test::PostgresFixture;

namespace {

/// A database with the first `known` migrations, upgraded after data was written.
class UpgradedDatabase
{
public:
    UpgradedDatabase(int known, const QByteArray &written)
    {
        test::runSql(m_url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                            "CREATE SCHEMA public");
        const std::vector<Migration> all = storage::embeddedMigrations();
        Migrator(m_database, {all.begin(), all.begin() + known}).apply();
        test::runSql(m_url, written);
        Migrator(m_database, all).apply();
    }

    [[nodiscard]] QString value(const QByteArray &sql) const { return test::sqlValue(m_url, sql); }

private:
    QString m_url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    storage::Database m_database{{.url = m_url}};
};

const QByteArray people = R"(
    INSERT INTO users (id, email, enabled) VALUES
        ('0a000000-0000-4000-8000-000000000001', 'ada@example.org', true),
        ('0a000000-0000-4000-8000-000000000002', 'bob@example.org', false);)";

} // namespace

class TestUpgradedData : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void duplicateGrantsAreMerged();
    void tokensOfDisabledUsersAreRevoked();
    void loginLockoutsArePreserved();
    void upgradeSetsEnvironmentTypeOnOpenRequests();
    void lookAlikeNamesAreKeptAndFlagged();
    void nameStaysReservedAfterOldestLookAlikeIsDeleted();
    void grantsCanBeRestoredWithoutASearchPath();
};

void TestUpgradedData::duplicateGrantsAreMerged()
{
    const UpgradedDatabase db(25, people + R"(
        INSERT INTO user_roles (id, user_id, role_id, scope, granted_at)
        SELECT id::uuid, '0a000000-0000-4000-8000-000000000001', '5b000000-0000-4000-8000-000000000002', scope::jsonb, now() + after::interval
        FROM (VALUES ('0b000000-0000-4000-8000-000000000001', '{"environment": "dev", "cluster_name": "eu"}', '2 s'),
                     ('0b000000-0000-4000-8000-000000000002', '{"cluster_name": "eu", "environment": "dev"}', '1 s'),
                     ('0b000000-0000-4000-8000-000000000003', '{}', '3 s'),
                     ('0b000000-0000-4000-8000-000000000004', '{}', '3 s'),
                     ('0b000000-0000-4000-8000-000000000005', '{"environment": ""}', '3 s')) AS held (id, scope, after))");
    QCOMPARE(db.value("SELECT string_agg(right(id::text, 1), '' ORDER BY id) FROM user_roles"),
             u"235"_s);
    QCOMPARE(db.value(R"(
                 SELECT string_agg(right(resource, 1) || ' is ' || right(metadata ->> 'same_as', 1), ', ' ORDER BY resource)
                 FROM audit_events
                 WHERE actor = 'system' AND action = 'user_role.revoke' AND metadata ->> 'role' = 'approver')"),
             u"1 is 2, 4 is 3"_s);
}

void TestUpgradedData::tokensOfDisabledUsersAreRevoked()
{
    const UpgradedDatabase db(25, people + R"(
        INSERT INTO api_tokens (user_id, name, token_hash, expires_at)
        SELECT id, email, sha256(email::bytea), now() + interval '1 day' FROM users;)");
    QCOMPARE(db.value("SELECT string_agg(name, ' ') FROM api_tokens WHERE revoked_at IS NULL"),
             u"ada@example.org"_s);
    QCOMPARE(db.value("SELECT string_agg(metadata ->> 'name', ' ') FROM audit_events WHERE action "
                      "= 'token.revoke'"),
             u"bob@example.org"_s);
}

void TestUpgradedData::loginLockoutsArePreserved()
{
    const UpgradedDatabase db(25, "INSERT INTO login_counters (subject, failures, locked_until) "
                                  "VALUES ('\\x01', 5, now() + interval '10 minutes')");
    QCOMPARE(db.value("SELECT place || ' ' || failures FROM login_counters WHERE locked_until > "
                      "now() AND signed_in_at IS NULL"),
             u"* 5"_s);
}

void TestUpgradedData::upgradeSetsEnvironmentTypeOnOpenRequests()
{
    const UpgradedDatabase db(49, people + R"(
        INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name, type) SELECT id, 'live', 'prod' FROM projects;
        INSERT INTO access_requests (
            requester_id, type, status, target_provider_type, target_secret_ref, effective_ref, project_id, environment,
            workflow_id, workflow_name, min_approvers, allow_self_approval, require_justification, wrap_ttl_created_seconds,
            wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, expires_at)
        SELECT '0a000000-0000-4000-8000-000000000001', 'read', state, 'file', 'db', 'db', p.id, 'live',
               gen_random_uuid(), 'standard', 1, false, false, 1, 1, 1, 1, now()
        FROM projects p, unnest('{pending,approved,rejected}'::text[]) AS state)");
    QCOMPARE(db.value("SELECT string_agg(status, ' ' ORDER BY status) FROM access_requests "
                      "WHERE environment_type = 'prod' AND updated_at = created_at"),
             u"approved pending"_s);
}

void TestUpgradedData::lookAlikeNamesAreKeptAndFlagged()
{
    const UpgradedDatabase db(25, R"(
        INSERT INTO roles (name, created_at) VALUES
            ('keeper', now()), (U&'keep\200Ber', now() + interval '1 s'), (U&'\200B', now()), (U&'\3164', now() + interval '1 s');
        INSERT INTO projects (name) VALUES ('shop'), ('bank');
        INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;
        INSERT INTO environments (project_id, name, created_at)
        SELECT id, U&'prod\FEFF', now() + interval '1 s' FROM projects WHERE name = 'shop';)");
    QCOMPARE(db.value("SELECT count(*) FROM roles WHERE name IN ('keeper', U&'keep\\200Ber', "
                      "U&'\\200B', U&'\\3164')"),
             u"4"_s);
    QCOMPARE(db.value("SELECT count(*) FROM roles WHERE looks_like_older"), u"2"_s);
    QCOMPARE(db.value("SELECT count(*) FROM environments WHERE looks_like_older"), u"1"_s);
    QCOMPARE(db.value("SELECT count(*) FROM audit_events WHERE action IN ('role.looks_alike', "
                      "'environment.looks_alike') AND metadata ? 'like'"),
             u"3"_s);
}

void TestUpgradedData::nameStaysReservedAfterOldestLookAlikeIsDeleted()
{
    const UpgradedDatabase db(25, R"(
        INSERT INTO projects (name) VALUES ('shop'), ('bank');
        INSERT INTO environments (project_id, name, created_at)
        SELECT id, made.name, now() + after::interval
        FROM projects, (VALUES ('prod', '0 s'), (U&'prod\FEFF', '1 s'), (U&'pr\200Bod', '2 s')) AS made (name, after);
        INSERT INTO argocd_endpoints (id, name, created_at, base_url, token_ciphertext, token_nonce, token_data_key_ciphertext, token_kms_key_id)
        SELECT gen_random_uuid(), name, now() + after::interval, 'https://argo.example.org', '', '', '', ''
        FROM (VALUES ('argo', '0 s'), (U&'argo\200B', '1 s')) AS made (name, after);)");
    QCOMPARE(db.value("SELECT count(*) FROM environments WHERE looks_like_older"), u"4"_s);
    const auto change = [&](const QByteArray &sql) {
        return db.value("WITH changed AS (" + sql + " RETURNING 1) SELECT count(*) FROM changed");
    };
    QCOMPARE(change("DELETE FROM environments WHERE name = 'prod' AND project_id = (SELECT id FROM "
                    "projects WHERE name = 'shop')"),
             u"1"_s);
    QCOMPARE(db.value("SELECT string_agg(p.name || length(e.name), ' ' ORDER BY p.name) FROM "
                      "environments e JOIN projects p ON p.id = e.project_id WHERE NOT "
                      "e.looks_like_older"),
             u"bank4 shop5"_s);
    QCOMPARE(change("INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects "
                    "ON CONFLICT DO NOTHING"),
             u"0"_s);
    QCOMPARE(change("UPDATE argocd_endpoints SET deleted_at = now(), token_ciphertext = NULL WHERE "
                    "name = 'argo'"),
             u"1"_s);
    QCOMPARE(db.value("SELECT count(*) FROM argocd_endpoints WHERE looks_like_older"), u"0"_s);
}

/// A dump of the data alone empties the search_path before it fills the tables.
void TestUpgradedData::grantsCanBeRestoredWithoutASearchPath()
{
    const UpgradedDatabase db(25, people);
    QCOMPARE(db.value("SELECT set_config('search_path', '', false); WITH made AS (INSERT INTO "
                      "public.user_roles (user_id, role_id) SELECT u.id, r.id FROM public.users u, "
                      "public.roles r WHERE r.name = 'approver' RETURNING 1) SELECT count(*) FROM "
                      "made"),
             u"2"_s);
}

QTEST_GUILESS_MAIN(TestUpgradedData)
#include "tst_upgraded_data.moc"
