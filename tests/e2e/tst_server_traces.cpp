// A call leaves one line in the server's access log and no copy of its values in the server's
// memory.
#include "tests/support/programs/process_memory.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonDocument>
#include <QTest>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProgramFixture;
using test::Reply;

class TestServerTraces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void eachCallLogsOneLine();
    void probesHeartbeatsAndIdleClaimsAreNotLogged();
    void valuesAreWipedFromServerMemory();
    void cleanupTestCase();

private:
    /// Returns the lines of the access log with this request id.
    [[nodiscard]] std::vector<QJsonObject> linesOf(const QByteArray &requestId) const;
    /// Each call gets its own connection, which stays open. So the search also covers what the
    /// server keeps between two calls.
    Reply apart(const test::Call &call);
    Reply asAgent(const QByteArray &method, const QString &path, const QByteArray &body = {});
    QString claimedRequest(const QString &path, const QByteArray &body);
    /// Returns the secret of the link.
    QByteArray enterByLink(const QByteArray &value);

    std::unique_ptr<ProgramFixture> m_fixture;
    std::vector<std::unique_ptr<test::HttpCaller>> m_callers;
    QJsonObject m_agent;
    QString m_jobId;
};

void TestServerTraces::initTestCase()
{
    m_fixture = std::make_unique<ProgramFixture>(
        ProgramFixture::Environment{{u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
    m_fixture->startServer();
    m_agent = m_fixture
                  ->call("POST", u"/api/v1/agents"_s, u"admin"_s,
                         R"({"name":"tracer","scope":{"providers":["file"]}})")
                  .object();
    QVERIFY(m_agent.contains("id"_L1));
}

std::vector<QJsonObject> TestServerTraces::linesOf(const QByteArray &requestId) const
{
    std::vector<QJsonObject> lines;
    for (const QByteArray &line : m_fixture->logs().split('\n')) {
        const QJsonObject entry = QJsonDocument::fromJson(line).object();
        if (line.contains("sb.access") &&
            entry.value("request_id"_L1).toString().toLatin1() == requestId)
            lines.push_back(entry);
    }
    return lines;
}

void TestServerTraces::eachCallLogsOneLine()
{
    struct Row
    {
        int status;
        const char *path;
        const char *route;
        const char *role;
    };

    const std::vector<Row> rows{
        {200, "/api/v1/openapi.json", "/api/v1/openapi.json", ""},
        {400, "/api/v1/requests?x=canary-in-a-query", "/api/v1/requests", "developer"},
        {401, "/api/v1/requests?environment=canary-in-a-query", "/api/v1/requests", ""},
        {404, "/api/v1/nothing?x=canary-in-a-query", "", "developer"},
        {500, "/api/v1/requests?environment=canary-in-a-query", "/api/v1/requests", "developer"},
    };
    (void)m_fixture->bearerOf(u"developer"_s);
    const QString owner = test::PostgresFixture::ownerUrl(m_fixture->databaseUrl());
    test::runSql(owner, "ALTER TABLE access_requests RENAME TO elsewhere");
    for (const Row &row : rows) {
        const QUuid id = QUuid::createUuid();
        const QByteArray requestId = id.toByteArray(QUuid::WithoutBraces);
        const QByteArray trace = "00-" + id.toByteArray(QUuid::Id128) + "-00f067aa0ba902b7-01";
        const Reply reply =
            m_fixture->call("GET", QString::fromLatin1(row.path), QString::fromLatin1(row.role), {},
                            {{"X-Request-Id", requestId}, {"traceparent", trace}});
        QCOMPARE(reply.status, row.status);
        QCOMPARE(reply.header("x-request-id"), requestId);
        QVERIFY(test::waitUntil([&] { return !linesOf(requestId).empty(); }));
        const auto lines = linesOf(requestId);
        QCOMPARE(lines.size(), std::size_t(1));
        const QJsonObject &line = lines.front();
        QCOMPARE(line[u"status"].toInt(), row.status);
        QCOMPARE(line[u"method"].toString(), u"GET"_s);
        QCOMPARE(line[u"route"].toString(), QString::fromLatin1(row.route));
        QCOMPARE(line[u"correlation_id"].toString().toLatin1(), requestId);
        QCOMPARE(line[u"traceparent"].toString().toLatin1(), trace);
        QCOMPARE(line[u"address"].toString(), u"127.0.0.1"_s);
    }
    test::runSql(owner, "ALTER TABLE elsewhere RENAME TO access_requests");
    QVERIFY(!m_fixture->logs().contains("canary-in-a-query"));
}

/// Health checks and idle agents would fill the log.
void TestServerTraces::probesHeartbeatsAndIdleClaimsAreNotLogged()
{
    QCOMPARE(m_fixture->call("GET", u"/healthz"_s, {}).status, 200);
    QCOMPARE(m_fixture->call("GET", u"/readyz"_s, {}).status, 200);
    QCOMPARE(asAgent("POST", u"/heartbeat"_s, "{}").status, 204);
    QCOMPARE(asAgent("POST", u"/jobs/claim"_s).status, 204);
    const QByteArray last = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
    (void)m_fixture->call("GET", u"/api/v1/openapi.json"_s, {}, {}, {{"X-Request-Id", last}});
    QVERIFY(test::waitUntil([&] { return !linesOf(last).empty(); }));
    for (const char *route : {"/healthz", "/readyz", "/heartbeat", "/jobs/claim"})
        QVERIFY2(!m_fixture->logs().contains(route), route);
}

Reply TestServerTraces::apart(const test::Call &call)
{
    m_callers.push_back(std::make_unique<test::HttpCaller>(m_fixture->url()));
    return m_callers.back()->send(call);
}

Reply TestServerTraces::asAgent(const QByteArray &method, const QString &path,
                                const QByteArray &body)
{
    return apart({.method = method,
                  .path = u"/api/v1/agents/"_s + m_agent[u"id"].toString() + path,
                  .body = body,
                  .headers = {{"X-Agent-Secret", m_agent[u"agent_secret"].toString().toLatin1()}}});
}

/// Submits and approves a request and lets the agent claim its job. Returns the request's id.
QString TestServerTraces::claimedRequest(const QString &path, const QByteArray &body)
{
    const QString id = apart({.method = "POST",
                              .path = path,
                              .body = body,
                              .headers = test::bearer(m_fixture->bearerOf(u"developer"_s))})
                           .object()[u"id"]
                           .toString();
    const QString decided = u"/api/v1/requests/"_s + id + u"/approve"_s;
    if (m_fixture->call("POST", decided, u"approver"_s, "{}").status != 200)
        return {};
    m_jobId = asAgent("POST", u"/jobs/claim"_s).object()[u"id"].toString();
    return m_jobId.isEmpty() ? QString() : id;
}

QByteArray TestServerTraces::enterByLink(const QByteArray &value)
{
    const auto asDeveloper = [&](const QString &path, const QByteArray &body) {
        return apart({.method = "POST",
                      .path = u"/api/v1/requests"_s + path,
                      .body = body,
                      .headers = test::bearer(m_fixture->bearerOf(u"developer"_s))})
            .object();
    };
    const QJsonObject request = asDeveloper(
        {},
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j","key_values":{"K":{"ask":{"link":true}}}})");
    const QJsonObject link =
        asDeveloper(u'/' + request[u"id"].toString() + u"/links"_s, R"({"key_name":"K"})");
    QByteArray token = link[u"url"].toString().section(u'#', 1).toLatin1();
    const Reply entered =
        apart({.method = "POST",
               .path = u"/api/v1/links/enter"_s,
               .body = R"({"token":")" + token + R"(","value":")" + value + "\"}"});
    return entered.status == 204 ? token : QByteArray();
}

void TestServerTraces::valuesAreWipedFromServerMemory()
{
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    QSKIP("a sanitizer maps terabytes of shadow, which nobody can search");
#endif
    if (test::copiesInMemory("sb", m_fixture->serverPid()) < 0)
        QSKIP("only root may look into the memory of a program that forbids it");
    // The value is long, so that a reused buffer does not overwrite all of it by chance. Its length
    // is a multiple of 3, so that its base64 form is also part of any longer one.
    const QByteArray written =
        ("written-" + QUuid::createUuid().toByteArray(QUuid::Id128)).leftJustified(3'000, 'w');
    const QByteArray read =
        ("was-read-" + QUuid::createUuid().toByteArray(QUuid::Id128)).leftJustified(3'000, 'r');

    QString id = claimedRequest(
        u"/api/v1/requests"_s,
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j","key_values":{"K":")" +
            written + "\"}}");
    QVERIFY(!id.isEmpty());
    const QString wrap = test::sqlValue(m_fixture->databaseUrl(), "SELECT id FROM secret_wraps");
    const Reply fetched = asAgent("GET", u"/wraps/"_s + wrap);
    QCOMPARE(fetched.object()[u"value"].toString().toLatin1(), written.toBase64());
    const QByteArray done = R"({"status":"succeeded"})";
    QCOMPARE(asAgent("POST", u"/jobs/"_s + m_jobId + u"/complete"_s, done).status, 204);

    id = claimedRequest(
        u"/api/v1/requests/read"_s,
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j"})");
    QVERIFY(!id.isEmpty());
    const Reply posted = asAgent("POST", u"/wraps"_s,
                                 R"({"request_id":")" + id.toLatin1() +
                                     R"(","key_name":"K","value":")" + read.toBase64() + "\"}");
    QCOMPARE(posted.status, 201);
    QCOMPARE(asAgent("POST", u"/jobs/"_s + m_jobId + u"/complete"_s, done).status, 204);
    const Reply revealed = apart({.method = "POST",
                                  .path = u"/api/v1/requests/"_s + id + u"/wraps/"_s +
                                          posted.object()[u"wrap_id"].toString() + u"/consume"_s,
                                  .body = "{}",
                                  .headers = test::bearer(m_fixture->bearerOf(u"developer"_s))});
    QCOMPARE(revealed.object()[u"value"].toString().toLatin1(), read.toBase64());

    const QByteArray entered =
        ("entered-" + QUuid::createUuid().toByteArray(QUuid::Id128)).leftJustified(3'000, 'e');
    const QByteArray token = enterByLink(entered);
    QVERIFY(!token.isEmpty());

    // The value checks decode this Ed25519 key (RFC 8410).
    const QByteArray seed = QUuid::createUuid().toRfc4122() + QUuid::createUuid().toRfc4122();
    const QByteArray key = QByteArray::fromHex("302e020100300506032b657004220420") + seed;
    claimedRequest(
        u"/api/v1/requests"_s,
        R"({"target_provider_type":"file","target_secret_ref":"tls","justification":"j","key_values":{"K":"-----BEGIN PRIVATE KEY-----\n)" +
            key.toBase64() + R"(\n-----END PRIVATE KEY-----\n"}})");

    for (const QByteArray &value :
         {written, written.toBase64(), read, read.toBase64(), entered, token, seed}) {
        QByteArray masked = value.first(32);
        for (char &each : masked)
            each = static_cast<char>(each ^ test::memoryMask);
        int copies = -1;
        // Well before the server closes idle connections, which would wipe their buffers too.
        QVERIFY2(
            QTest::qWaitFor(
                [&] {
                    copies = test::copiesInMemory(masked, m_fixture->serverPid());
                    return copies == 0;
                },
                20'000),
            qPrintable(u"%1 copies of %2"_s.arg(copies).arg(QString::fromLatin1(value.first(12)))));
    }
}

void TestServerTraces::cleanupTestCase()
{
    m_callers.clear();
    m_fixture->stopServer();
    m_fixture.reset();
}

QTEST_GUILESS_MAIN(TestServerTraces)
#include "tst_server_traces.moc"
