// Behaviour when workers, the queue or the memory for bodies are exhausted.
#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/server_loop.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTest>

using namespace sb;
using namespace sb::test;

namespace {

QByteArray head(const QByteArray &line, qint64 bodySize, const QByteArray &more = {})
{
    return line + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + QByteArray::number(bodySize) +
           "\r\n" + more + "\r\n";
}

const QByteArray good = "Authorization: good\r\n"_ba;
constexpr qint64 mebibyte = 1024 * 1024;

QByteArray goodAs(const QByteArray &name)
{
    return "Authorization: good " + name + "\r\n";
}

std::vector<std::unique_ptr<QTcpSocket>> sending(const HttpFixture &fixture, int count,
                                                 const QByteArray &bytes)
{
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < count; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write(bytes);
    }
    return sockets;
}

/// Occupies the only worker until `released`.
std::unique_ptr<QTcpSocket> occupyWorker(const HttpFixture &fixture)
{
    auto socket = connected(fixture);
    socket->write("GET /hang/0 HTTP/1.1\r\nHost: a\r\n\r\n");
    if (!waitUntil([&] { return fixture.hanging.load() == 1; }))
        qFatal("the worker is not occupied");
    return socket;
}

} // namespace

class TestHttpLoad : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void unauthenticatedUploadsUseNoBodyBudget();
    void userUploadsDoNotBlockAgentUploads();
    void oneAccountCannotExhaustBodyBudget_data();
    void oneAccountCannotExhaustBodyBudget();
    void largeReportsDoNotBlockOtherCallers();
    void uploadsWaitUntilBodyBudgetIsFree();
    void waitForBodyBudgetTimesOutWith503();
    void queuedCallsTimeOutWith503WhenWorkersHang();
    void reservedQueueAcceptsHundredsOfAgentCalls();
    void userCallsHavePriorityOverAgentPolls();
    void agentPollsAreNotStarvedByUserCalls();
    void delayedResponseDoesNotOccupyWorker();
    void sequentialCallsReuseSameWorker();
    void queuedCallsOfDisconnectedClientsAreSkipped();
    void longPollReturnsImmediatelyDuringDrain();
    void busyResponseIncludesRequestId();
};

/// An unauthenticated client cannot reserve memory by announcing a large body.
void TestHttpLoad::unauthenticatedUploadsUseNoBodyBudget()
{
    HttpFixture fixture;
    const auto strangers = sending(fixture, 100, head("POST /reserved", 4 * mebibyte));
    const auto small = sending(fixture, 100, head("POST /api/v1/echo/1", 64 * 1024) + "x");
    for (const auto &socket : strangers)
        QVERIFY(receive(*socket, "}").startsWith("HTTP/1.1 401"));
    QCOMPARE(fixture.server->figures().bodyBytesInFlight, 0);
    const QByteArray body(3 * mebibyte, 'b');
    QVERIFY(ask(fixture, head("POST /reserved", body.size(), good) + body, "reserved")
                .endsWith(QByteArray::number(body.size()) + " reserved"));
    QVERIFY(ask(fixture, head("POST /api/v1/echo/2", 2) + "{}").endsWith("2|{}"));
}

void TestHttpLoad::userUploadsDoNotBlockAgentUploads()
{
    HttpFixture fixture;
    std::vector<std::unique_ptr<QTcpSocket>> users;
    for (int i = 0; i < 30; ++i) {
        users.push_back(connected(fixture));
        users.back()->write(
            head("POST /api/v1/echo/1", 4 * mebibyte, goodAs(QByteArray::number(i))));
    }
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 16 * mebibyte);
    const QByteArray body(mebibyte, 'b');
    QVERIFY(ask(fixture, head("POST /reserved", body.size(), good) + body, "reserved")
                .startsWith("HTTP/1.1 200"));
    // Small bodies do not count.
    QVERIFY(ask(fixture, head("POST /api/v1/echo/2", 2) + "{}").endsWith("2|{}"));
}

void TestHttpLoad::oneAccountCannotExhaustBodyBudget_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<qint64>("size");
    QTest::newRow("user") << "POST /api/v1/echo/1"_ba << 4 * mebibyte;
    QTest::newRow("agent") << "POST /reserved"_ba << 4 * mebibyte;
    QTest::newRow("report") << "POST /report"_ba << 4 * mebibyte;
    QTest::newRow("user, in small pieces") << "POST /api/v1/echo/1"_ba << mebibyte / 2;
}

/// An account with many slow connections does not delay uploads of other accounts that come later.
void TestHttpLoad::oneAccountCannotExhaustBodyBudget()
{
    QFETCH(QByteArray, line);
    QFETCH(qint64, size);
    HttpFixture fixture;
    // The first upload must have its memory before the others start, because the order of sockets
    // is random.
    const auto first = sending(fixture, 1, head(line, size, goodAs("greedy")));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, size);
    const auto greedy = sending(fixture, 59, head(line, size, goodAs("greedy")));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 4 * mebibyte);
    const QByteArray body(4 * mebibyte, 'b');
    const QByteArray response =
        ask(fixture, head(line, body.size(), goodAs("other")) + body, "\r\n");
    QVERIFY2(response.startsWith("HTTP/1.1 200"), response.constData());
    // Other uploads of the same account wait for their turn and get it.
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 4 * mebibyte);
    first.front()->write(QByteArray(size, 'g'));
    QVERIFY(receive(*first.front(), "\r\n").startsWith("HTTP/1.1 200"));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 4 * mebibyte);
}

/// The memory holds only one report of the largest size.
void TestHttpLoad::largeReportsDoNotBlockOtherCallers()
{
    HttpFixture fixture;
    const auto large = sending(fixture, 2, head("POST /report", 32 * mebibyte, goodAs("large")));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 32 * mebibyte);
    const QByteArray body(4 * mebibyte, 'b');
    const QByteArray response =
        ask(fixture, head("POST /report", body.size(), goodAs("other")) + body, "\r\n");
    QVERIFY2(response.startsWith("HTTP/1.1 200"), response.constData());
}

void TestHttpLoad::uploadsWaitUntilBodyBudgetIsFree()
{
    http::Limits limits;
    limits.agentBodyBytes = 4 * mebibyte;
    HttpFixture fixture(limits);
    const auto first = connected(fixture);
    first->write(head("POST /reserved", 4 * mebibyte, good));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 4 * mebibyte);
    const QByteArray body(mebibyte, 'b');
    const auto others = sending(fixture, 5, head("POST /reserved", body.size(), good) + body);
    QTest::qWait(300);
    for (const auto &socket : others)
        QCOMPARE(socket->bytesAvailable(), 0);
    first->write(QByteArray(4 * mebibyte, 'f'));
    QVERIFY(receive(*first, "reserved").startsWith("HTTP/1.1 200"));
    for (const auto &socket : others)
        QVERIFY(receive(*socket, "reserved").startsWith("HTTP/1.1 200"));
    QCOMPARE(fixture.server->figures().bodyBytesInFlight, 0);
}

void TestHttpLoad::waitForBodyBudgetTimesOutWith503()
{
    http::Limits limits;
    limits.agentBodyBytes = 4 * mebibyte;
    limits.bodyRoom = Milliseconds(300);
    limits.sweep = Milliseconds(50);
    HttpFixture fixture(limits);
    const auto first = connected(fixture);
    first->write(head("POST /reserved", 4 * mebibyte, good));
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 4 * mebibyte);
    const auto gone = connected(fixture);
    gone->write(head("POST /reserved", mebibyte, good));
    const auto second = connected(fixture);
    second->write(head("POST /reserved", mebibyte, good));
    gone->flush();
    gone->abort();
    const QByteArray response = receive(*second, "}");
    QVERIFY2(response.startsWith("HTTP/1.1 503"), response.constData());
    QVERIFY(hasHeader(response, "Retry-After: 1"));
    // Neither closed connection stays in the queue.
    first->abort();
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 0);
    const QByteArray body(4 * mebibyte, 'b');
    QVERIFY(ask(fixture, head("POST /reserved", body.size(), good) + body, "reserved")
                .startsWith("HTTP/1.1 200"));
}

/// When the database hangs, no worker returns to reject queued calls. The server must do it anyway.
void TestHttpLoad::queuedCallsTimeOutWith503WhenWorkersHang()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    workers.maxWait = Milliseconds(400);
    HttpFixture fixture({}, workers);
    const auto hanging = occupyWorker(fixture);
    for (const char *path : {"/none", "/reserved"}) {
        const QByteArray response =
            ask(fixture, QByteArray("GET ") + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY2(response.startsWith("HTTP/1.1 503"), response.constData());
    }
    QCOMPARE(fixture.hanging.load(), 1);
    fixture.released = true;
    QVERIFY(receive(*hanging, "\r\n\r\n").startsWith("HTTP/1.1 204"));
}

/// The reserved queue has room for one call of every agent connection.
void TestHttpLoad::reservedQueueAcceptsHundredsOfAgentCalls()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    HttpFixture fixture({}, workers);
    const auto hanging = occupyWorker(fixture);
    const auto agents = sending(fixture, 400, "GET /reserved HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedReserved, 400);
    fixture.released = true;
    for (const auto &socket : agents)
        QVERIFY(receive(*socket, "\"reserved\"").startsWith("HTTP/1.1 200"));
}

/// More agents ask for work than the queue for people has places.
void TestHttpLoad::userCallsHavePriorityOverAgentPolls()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    HttpFixture fixture({}, workers);
    const auto hanging = occupyWorker(fixture);
    const auto agents = sending(fixture, 400, "GET /ask HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedAsking, 400);
    const auto person = connected(fixture);
    person->write("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedNormal, 1);
    fixture.released = true;
    QTRY_COMPARE(fixture.slowRunning.load(), 1);
    QCOMPARE(fixture.asked.load(), 0);
    QVERIFY(receive(*person, "slow\"").startsWith("HTTP/1.1 200"));
    QTRY_COMPARE(fixture.asked.load(), 400);
}

/// Approved changes are carried out even if people keep all workers busy.
void TestHttpLoad::agentPollsAreNotStarvedByUserCalls()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    HttpFixture fixture({}, workers);
    const auto hanging = occupyWorker(fixture);
    const auto people = sending(fixture, 12, "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedNormal, 12);
    const auto agent = connected(fixture);
    agent->write("GET /ask HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedAsking, 1);
    fixture.released = true;
    QTRY_COMPARE(fixture.asked.load(), 1);
    QVERIFY(fixture.server->figures().queuedNormal > 0);
}

void TestHttpLoad::delayedResponseDoesNotOccupyWorker()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    HttpFixture fixture({}, workers);
    const auto paused = sending(fixture, 20, "GET /pause/3600000 HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.handled.load(), 20);
    QElapsedTimer timer;
    timer.start();
    QVERIFY(ask(fixture, "GET /pause/300 HTTP/1.1\r\nHost: a\r\n\r\n", "\r\n\r\n")
                .startsWith("HTTP/1.1 204"));
    QVERIFY(timer.elapsed() >= 300);
}

/// Each worker that serves a call opens a connection to the database.
void TestHttpLoad::sequentialCallsReuseSameWorker()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    QList<QByteArray> workers;
    for (int call = 0; call < 20; ++call) {
        socket->write("GET /worker HTTP/1.1\r\nHost: a\r\n\r\n");
        const QByteArray response = receive(*socket, "]");
        QVERIFY(response.startsWith("HTTP/1.1 200"));
        workers.append(response.sliced(response.lastIndexOf('[')));
    }
    // A worker whose thread starts late takes over, but none gets a second turn.
    workers.erase(std::unique(workers.begin(), workers.end()), workers.end());
    QVERIFY(workers.size() <= http::WorkerSettings().workers);
}

/// A job claimed for a closed connection would be leased without an agent.
void TestHttpLoad::queuedCallsOfDisconnectedClientsAreSkipped()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    HttpFixture fixture({}, workers);
    const auto hanging = occupyWorker(fixture);
    auto leaving = sending(fixture, 5, "GET /none HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.server->figures().queuedNormal, 5);
    for (const auto &socket : leaving)
        socket->abort();
    // When the server answers a later call, it has noticed the closed connections.
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
    const int before = fixture.handled;
    fixture.released = true;
    QTRY_COMPARE(fixture.server->figures().connections, 1);
    QCOMPARE(fixture.handled.load(), before);
}

void TestHttpLoad::longPollReturnsImmediatelyDuringDrain()
{
    HttpFixture fixture;
    QSignalSpy drained(fixture.server.get(), &http::Server::drained);
    const auto claiming = connected(fixture);
    claiming->write("GET /hang/3600 HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.hanging.load(), 1);
    fixture.server->beginDrain(never);
    fixture.released = true;
    QVERIFY(receive(*claiming, "\r\n\r\n").startsWith("HTTP/1.1 204"));
    claiming->abort();
    QTRY_COMPARE(drained.count(), 1);
}

void TestHttpLoad::busyResponseIncludesRequestId()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    workers.normalQueue = 0;
    HttpFixture fixture({}, workers);
    const QByteArray response =
        ask(fixture, "GET /none HTTP/1.1\r\nHost: a\r\nX-Request-Id: find-me\r\n\r\n");
    QVERIFY(response.startsWith("HTTP/1.1 503"));
    QVERIFY(hasHeader(response, "X-Request-Id: find-me"));
    const QJsonObject problem =
        QJsonDocument::fromJson(response.sliced(response.indexOf("\r\n\r\n") + 4)).object();
    QCOMPARE(problem[u"correlation_id"].toString(), u"find-me"_s);
    QCOMPARE(problem[u"instance"].toString(), u"urn:sb:request-id:find-me"_s);
}

QTEST_GUILESS_MAIN(TestHttpLoad)
#include "tst_http_load.moc"
