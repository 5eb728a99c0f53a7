// Invariant S11 with the real program: under any load the server uses at most 256 MiB and still
// answers other clients.
#include "tests/support/programs/program_fixture.h"

#include <memory>

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonObject>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProgramFixture;
using test::Reply;

namespace {

// Sanitizers keep freed memory and need shadow memory for all of it.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr qint64 limitKib = 2048 * 1024;
#else
constexpr qint64 limitKib = 256 * 1024;
#endif

struct Sockets : std::vector<std::unique_ptr<QTcpSocket>>
{
    /// Opens `count` connections and sends `bytes` on each.
    Sockets(const QUrl &server, int count, const QByteArray &bytes)
    {
        for (int at = 0; at < count; ++at) {
            auto &socket = emplace_back(std::make_unique<QTcpSocket>());
            socket->connectToHost(server.host(), static_cast<quint16>(server.port()));
            socket->write(bytes);
        }
        const bool connected = test::waitUntil([&] {
            return std::all_of(begin(), end(), [](const auto &socket) {
                return socket->state() == QAbstractSocket::ConnectedState ||
                       socket->bytesAvailable() > 0 ||
                       socket->state() == QAbstractSocket::UnconnectedState;
            });
        });
        if (!connected)
            qFatal("no connections");
    }
};

} // namespace

class TestMemoryLimits : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void hugeAnonymousContentLengthsDoNotExhaustMemory();
    void stalledAnonymousUploadsDoNotBlockOtherCalls();
    void pipelinedAnonymousRequestsDoNotExhaustMemory();
    void stalledConnectionsDoNotExhaustMemory();
    void concurrentLargeSubmissionsDoNotExhaustMemory();
    void cleanupTestCase();

private:
    [[nodiscard]] qint64 residentKib(const char *line = "VmRSS:") const;
    /// Returns the time of the slowest of several normal calls.
    qint64 slowestGoodCall();

    std::unique_ptr<ProgramFixture> m_fixture;
    QUrl m_server;
};

void TestMemoryLimits::initTestCase()
{
    // With this setting, logins take the memory that real ones take.
    m_fixture = std::make_unique<ProgramFixture>(
        ProgramFixture::Environment{{u"SB_DEV_SEED_PASSWORD"_s, u"a password of the tests"_s}});
    m_fixture->startServer();
    m_server = m_fixture->url();
    qInfo("idle: %lld KiB", residentKib());
}

qint64 TestMemoryLimits::residentKib(const char *line) const
{
    QFile file(u"/proc/%1/status"_s.arg(m_fixture->serverPid()));
    if (!file.open(QIODevice::ReadOnly))
        return -1;
    for (const QByteArray &each : file.readAll().split('\n')) {
        if (each.startsWith(line))
            return each.mid(qsizetype(qstrlen(line))).trimmed().split(' ').first().toLongLong();
    }
    return -1;
}

qint64 TestMemoryLimits::slowestGoodCall()
{
    qint64 slowest = 0;
    for (int call = 0; call < 5; ++call) {
        QElapsedTimer since;
        since.start();
        const Reply reply = m_fixture->call("GET", u"/api/v1/users/me"_s, u"developer"_s);
        if (reply.status != 200)
            qWarning("%d %s", reply.status, reply.body.constData());
        slowest = reply.status == 200 ? qMax(slowest, since.elapsed()) : 1'000'000;
    }
    return slowest;
}

void TestMemoryLimits::hugeAnonymousContentLengthsDoNotExhaustMemory()
{
    Sockets sockets(
        m_server, 200,
        "POST /api/v1/requests HTTP/1.1\r\nHost: a\r\nContent-Length: 268435456\r\n\r\n" +
            QByteArray(60'000, 'x'));
    QVERIFY(slowestGoodCall() < 5'000);
    // An idle connection would end after 75 s.
    QVERIFY(QTest::qWaitFor(
        [&] {
            return std::all_of(sockets.begin(), sockets.end(), [](const auto &socket) {
                return socket->state() == QAbstractSocket::UnconnectedState;
            });
        },
        20'000));
    for (const auto &socket : sockets) {
        const QByteArray response = socket->readAll();
        QVERIFY2(response.isEmpty() || response.startsWith("HTTP/1.1 4"), response.constData());
    }
    QVERIFY2(residentKib("VmHWM:") < limitKib, qPrintable(QString::number(residentKib("VmHWM:"))));
}

/// Each announced body is within the limits. Together they must not block votes, requests or
/// reports.
void TestMemoryLimits::stalledAnonymousUploadsDoNotBlockOtherCalls()
{
    const QJsonObject agent = m_fixture
                                  ->call("POST", u"/api/v1/agents"_s, u"admin"_s,
                                         R"({"name":"good","scope":{"providers":["file"]}})")
                                  .object();
    const QByteArray agentPath = "/api/v1/agents/" + agent[u"id"].toString().toLatin1();
    const auto announce = [](const QByteArray &line, int size) {
        return line + " HTTP/1.1\r\nHost: a\r\nX-Agent-Secret: none\r\nContent-Length: " +
               QByteArray::number(size) + "\r\n\r\nx";
    };
    constexpr int mebibyte = 1024 * 1024;
    const Sockets probes(m_server, 50, announce("GET /healthz", 4 * mebibyte));
    const Sockets reports(m_server, 20,
                          announce("POST " + agentPath + "/secrets/bulk", 32 * mebibyte));
    const Sockets requests(m_server, 100, announce("POST /api/v1/requests", 4 * mebibyte));
    const Sockets logins(m_server, 200, announce("POST /api/v1/auth/login", 64 * 1024));
    QTest::qWait(500);

    // The first call of a role logs in.
    QVERIFY(!m_fixture->bearerOf(u"approver"_s).isEmpty());
    const QByteArray value(200'000, 'v');
    const Reply made = m_fixture->call(
        "POST", u"/api/v1/requests"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"g","justification":"j","key_values":{"K":")" +
            value + "\"}}");
    QCOMPARE(made.status, 201);
    const QString decided =
        u"/api/v1/requests/"_s + made.object()[u"id"].toString() + u"/approve"_s;
    QCOMPARE(m_fixture->call("POST", decided, u"approver"_s, "{}").status, 200);
    const auto asAgent = [&](const QString &path, const QByteArray &body) {
        return m_fixture->call("POST", QString::fromLatin1(agentPath) + path, {}, body,
                               {{"X-Agent-Secret", agent[u"agent_secret"].toString().toLatin1()}});
    };
    const Reply job = asAgent(u"/jobs/claim"_s, {});
    QCOMPARE(job.status, 200);
    QCOMPARE(asAgent(u"/jobs/"_s + job.object()[u"id"].toString() + u"/complete"_s,
                     R"({"status":"failed"})")
                 .status,
             204);
}

/// The server handles one request at a time. It does not read the next ones, so they stay with the
/// client.
void TestMemoryLimits::pipelinedAnonymousRequestsDoNotExhaustMemory()
{
    const QByteArray block =
        QByteArray("GET /healthz HTTP/1.1\r\nHost: a\r\n\r\n").repeated(200'000);
    // All connections share the same 7 MB, so that this process stays small.
    Sockets sockets(m_server, 40, block);
    for (const auto &socket : sockets)
        for (int more = 0; more < 2; ++more)
            socket->write(block);
    QElapsedTimer since;
    since.start();
    while (since.elapsed() < 5'000) {
        QTest::qWait(10);
        for (const auto &socket : sockets)
            socket->readAll();
    }
    QVERIFY(slowestGoodCall() < 5'000);
    QVERIFY2(residentKib("VmHWM:") < limitKib, qPrintable(QString::number(residentKib("VmHWM:"))));
}

void TestMemoryLimits::stalledConnectionsDoNotExhaustMemory()
{
    const Sockets mute(m_server, 200, {});
    const Sockets halfHeads(
        m_server, 200, "GET /healthz HTTP/1.1\r\nHost: a\r\nX-Half: " + QByteArray(8'000, 'h'));
    QVERIFY(slowestGoodCall() < 5'000);
    QVERIFY2(residentKib("VmHWM:") < limitKib, qPrintable(QString::number(residentKib("VmHWM:"))));
}

/// Authenticated users send 800 MB at once. Requests without room get a 503, and none is stored in
/// part.
void TestMemoryLimits::concurrentLargeSubmissionsDoNotExhaustMemory()
{
    const QByteArray token = m_fixture->bearerOf(u"developer"_s);
    const QString all = u"/api/v1/requests?limit=1000"_s;
    const auto before = m_fixture->call("GET", all, u"developer"_s).json().toArray().size();
    const QByteArray value(1'000'000, 'v');
    QByteArray body =
        R"({"target_provider_type":"file","target_secret_ref":"big","justification":"j","key_values":{)";
    for (const char *key : {"A", "B", "C", "D"})
        body += (key[0] == 'A' ? "\"" : ",\"") + QByteArray(key) + "\":\"" + value + "\"";
    body += "}}";
    QVERIFY(body.size() > 3'900'000 && body.size() < 4 * 1024 * 1024);
    const QByteArray head = "POST /api/v1/requests HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " +
                            token + "\r\nContent-Length: " + QByteArray::number(body.size()) +
                            "\r\n\r\n";
    Sockets sockets(m_server, 200, head + body);
    std::map<QByteArray, int> responses;
    std::vector<bool> isDone(sockets.size());
    QElapsedTimer since;
    since.start();
    qint64 slowest = 0;
    std::size_t done = 0;
    while (done < sockets.size() && since.elapsed() < test::deadlineMs) {
        QTest::qWait(20);
        for (std::size_t at = 0; at < sockets.size(); ++at) {
            QTcpSocket &socket = *sockets[at];
            const bool hasResponse = socket.bytesAvailable() > 12;
            if (isDone[at] || (!hasResponse && socket.state() != QAbstractSocket::UnconnectedState))
                continue;
            ++responses[hasResponse ? socket.peek(12).last(3) : "cut"_ba];
            isDone[at] = true;
            ++done;
        }
        if (done < sockets.size() && done % 20 == 0)
            slowest = qMax(slowest, slowestGoodCall());
    }
    QCOMPARE(done, sockets.size());
    const qint64 most = residentKib("VmHWM:");
    qInfo("201: %d, 503: %d, cut: %d; at most %lld KiB; slowest good call %lld ms",
          responses["201"], responses["503"], responses["cut"], most, slowest);
    QVERIFY(responses["201"] > 0);
    // On a fast machine, the user reaches the limit for the values of open requests.
    QCOMPARE(responses["201"] + responses["429"] + responses["503"] + responses["cut"], 200);
    QVERIFY2(most < limitKib, qPrintable(QString::number(most)));
    QVERIFY(slowest < 15'000);
    // Each 201 response corresponds to one complete request.
    const Reply list = m_fixture->call("GET", all, u"developer"_s);
    QCOMPARE(int(list.json().toArray().size() - before), responses["201"]);
    QVERIFY(slowestGoodCall() < 2'000);
}

void TestMemoryLimits::cleanupTestCase()
{
    m_fixture->stopServer();
    m_fixture.reset();
}

QTEST_GUILESS_MAIN(TestMemoryLimits)
#include "tst_memory_limits.moc"
