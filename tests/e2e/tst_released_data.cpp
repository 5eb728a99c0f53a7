// A database written by the programs of commit 1402255, the first release, opens in this version.
// People, tokens, agents, open requests and sealed values go on as before.
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/http_caller.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray releasedFile(const QString &name)
{
    return contentOf(qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/e2e/released/"_s + name);
}

/// Moves what waits into the present: it would have expired soon after the dump.
constexpr char renewal[] = "UPDATE public.access_requests SET expires_at = now() + interval '1 day'"
                           " WHERE status IN ('pending', 'approved');"
                           "UPDATE public.secret_wraps SET expires_at = now() + interval '1 day'"
                           " WHERE expires_at > created_at;";

} // namespace

class TestReleasedData : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void allRowsSurviveMigration();
    void apiTokenStillWorks();
    void encryptedValueIsRevealedOnce();
    void openRequestsAreCarriedOut();

private:
    [[nodiscard]] Reply call(const QByteArray &method, const QString &path, const QString &role,
                             const QByteArray &body = {});
    [[nodiscard]] QString idOf(const QString &request) const;

    QTemporaryDir m_dir;
    QJsonObject m_keys;
    QString m_owner;
    std::unique_ptr<ServeProcess> m_server;
    std::unique_ptr<HttpCaller> m_http;
    std::map<QString, QByteArray> m_tokens;
};

void TestReleasedData::initTestCase()
{
    m_keys = QJsonDocument::fromJson(releasedFile(u"keys.json"_s)).object();
    const QString url = PostgresFixture::instance().freshDatabase();
    m_owner = PostgresFixture::ownerUrl(url);
    runSql(m_owner, "SET client_min_messages = warning; DROP SCHEMA public CASCADE;"
                    "CREATE SCHEMA public");
    runSql(m_owner, releasedFile(u"database.sql"_s));
    runSql(m_owner, renewal);
    QCOMPARE(sqlValue(m_owner, "SELECT max(number) FROM public.schema_migrations"), u"25"_s);
    runSql(m_owner,
           "INSERT INTO public.environment_targets (environment_id, provider_type, kv_mount, "
           "secret_ref_prefix) SELECT id, 'vault', 'kv', 'shop/' FROM public.environments");

    const Ended migrated =
        runServer({u"migrate"_s, u"--app-role"_s, u"sb_app"_s}, {{u"DATABASE_URL"_s, m_owner}});
    QVERIFY2(migrated.exitCode == 0, migrated.error.constData());
    QVERIFY2(migrated.out.contains("older-versions.md"), migrated.out.constData());
    ServeProcess::Environment settings{{u"SB_GITOPS_ENABLED"_s, u"true"_s}};
    for (const QString &name : {u"SB_JWT_SECRET"_s, u"SB_WRAP_MASTER_KEY"_s})
        settings[name] = m_keys.value(name).toString();
    m_server = std::make_unique<ServeProcess>(url, freePort(), settings);
    m_server->start();
    m_http = std::make_unique<HttpCaller>(m_server->url());
    for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s}) {
        const QJsonObject login{{u"email"_s, QString(role + u"@secret-broker.dev"_s)},
                                {u"password"_s, m_keys["passwords"_L1][role]}};
        const Reply reply =
            m_http->send({.method = "POST",
                          .path = u"/api/v1/auth/login"_s,
                          .body = QJsonDocument(login).toJson(QJsonDocument::Compact)});
        QVERIFY2(reply.status == 200, reply.body.constData());
        m_tokens[role] = reply.object().value("token"_L1).toString().toLatin1();
    }
}

Reply TestReleasedData::call(const QByteArray &method, const QString &path, const QString &role,
                             const QByteArray &body)
{
    return m_http->send({.method = method,
                         .path = u"/api/v1/"_s + path,
                         .body = body,
                         .headers = bearer(m_tokens.at(role))});
}

QString TestReleasedData::idOf(const QString &request) const
{
    return m_keys["requests"_L1][request].toString();
}

void TestReleasedData::allRowsSurviveMigration()
{
    const std::map<QString, qsizetype> counts{{u"users"_s, 4},
                                              {u"projects"_s, 1},
                                              {u"environments"_s, 1},
                                              {u"requests"_s, 6},
                                              {u"agents"_s, 1},
                                              {u"jobs"_s, 4},
                                              {u"argocd-endpoints"_s, 1},
                                              {u"gitops-app-mappings"_s, 1}};
    for (const auto &[path, count] : counts) {
        const Reply reply = call("GET", path, u"admin"_s);
        QVERIFY2(reply.status == 200, qPrintable(path + QString::fromUtf8(reply.body)));
        QVERIFY2(reply.json().toArray().size() == count, qPrintable(path));
    }
    for (const QString &status :
         {u"executed"_s, u"pending"_s, u"approved"_s, u"rejected"_s, u"cancelled"_s}) {
        const Reply request = call("GET", u"requests/"_s + idOf(status), u"developer"_s);
        QCOMPARE(request.object().value("status"_L1).toString(), status);
    }
    const Reply secrets = call("GET", u"secrets"_s, u"admin"_s);
    QCOMPARE(secrets.object().value("total"_L1).toInt(), 1);
    const Reply policy = call("GET", u"policies"_s, u"admin"_s);
    QCOMPARE(policy.json()[0]["name"_L1].toString(), u"production"_s);
    QCOMPARE(policy.json()[0]["selector"_L1]["environment"_L1].toString(), u"prod"_s);
    QVERIFY(sqlValue(m_owner, "SELECT count(*) FROM public.audit_events").toInt() >= 55);
}

void TestReleasedData::apiTokenStillWorks()
{
    const Reply reply =
        m_http->send({.path = u"/api/v1/users/me"_s,
                      .headers = bearer(m_keys["api_token"_L1].toString().toLatin1())});
    QCOMPARE(reply.object().value("email"_L1).toString(), u"deploy@example.org"_s);
}

void TestReleasedData::encryptedValueIsRevealedOnce()
{
    const QString wraps = u"requests/"_s + idOf(u"read"_s) + u"/wraps"_s;
    const QString wrap = call("GET", wraps, u"developer"_s).json()[0]["id"_L1].toString();
    const QString consume = wraps + u'/' + wrap + u"/consume"_s;
    const Reply revealed = call("POST", consume, u"developer"_s, "{}");
    QVERIFY2(revealed.status == 200, revealed.body.constData());
    QCOMPARE(revealed.object().value("value"_L1).toString(), u"czNjcmV0"_s);
    QCOMPARE(call("POST", consume, u"developer"_s, "{}").status, 410);
}

void TestReleasedData::openRequestsAreCarriedOut()
{
    const QDir dir(m_dir.path());
    QVERIFY(dir.mkpath(u"files/shop"_s));
    QFile key(dir.filePath(u"agent.key"_s));
    QVERIFY(key.open(QIODevice::WriteOnly));
    key.write(QByteArray::fromBase64(m_keys["agent_key"_L1].toString().toLatin1()));
    key.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    key.close();
    const Reply vote =
        call("POST", u"requests/"_s + idOf(u"pending"_s) + u"/approve"_s, u"approver"_s, "{}");
    QVERIFY2(vote.status == 200, vote.body.constData());

    const AgentProcess agent({{u"SB_CP_ENDPOINT"_s, m_server->url().toString()},
                              {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                              {u"SB_CLUSTER_NAME"_s, u"main"_s},
                              {u"SB_AGENT_ID"_s, m_keys["agent_id"_L1].toString()},
                              {u"SB_AGENT_SECRET"_s, m_keys["agent_secret"_L1].toString()},
                              {u"SB_AGENT_PRIVATE_KEY_FILE"_s, key.fileName()},
                              {u"SB_FILE_ROOT"_s, dir.filePath(u"files"_s)},
                              {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                              {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}});
    for (const QString &request : {u"pending"_s, u"approved"_s}) {
        const auto status = [&] {
            return call("GET", u"requests/"_s + idOf(request), u"developer"_s)
                .object()
                .value("status"_L1)
                .toString();
        };
        QTRY_COMPARE(status(), u"executed"_s);
    }
    const QJsonObject stored =
        QJsonDocument::fromJson(contentOf(dir.filePath(u"files/shop/database.json"_s))).object();
    QCOMPARE(stored, QJsonObject({{u"PASSWORD"_s, u"later"_s}, {u"USER"_s, u"now"_s}}));
}

QTEST_GUILESS_MAIN(TestReleasedData)
#include "tst_released_data.moc"
