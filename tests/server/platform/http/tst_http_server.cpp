#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/server_loop.h"

#include <QSignalSpy>
#include <QTest>

using namespace sb;
using namespace sb::test;

namespace {

std::unique_ptr<QTcpSocket> startGet(const HttpFixture &fixture, const QByteArray &path)
{
    auto socket = connected(fixture);
    socket->write("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
    return socket;
}

} // namespace

class TestHttpServer : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void routesRequestAndSetsDefaultHeaders();
    void percentEncodedRouteIsRedirectedBehindProxy();
    void headResponseHasLengthButNoBody();
    void unknownPathReturns404AndWrongMethod405();
    void rejectedRequestsAreLoggedWithRequestId_data();
    void rejectedRequestsAreLoggedWithRequestId();
    void parsesChunkedBodySentByteByByte();
    void expectContinueRequiresValidCredentials();
    void largeUnauthenticatedBodyIsRefusedBeforeUpload();
    void receivesBodiesOfVariousSizesAndFramings_data();
    void receivesBodiesOfVariousSizesAndFramings();
    void oversizedChunkedBodyReturns413WithLimit();
    void onlyFirstPipelinedRequestRuns();
    void connectionHeadersMatchKeepAliveBehavior();
    void webSocketsAreRefused();
    void noContentResponseHasNoBodyOrContentHeaders();
    void exceptionReturns500WithoutDetails();
    void longPollEndsOnTimeoutOrWakeUp();
    void fullQueueReturns503();
    void reservedLaneIsServedFirst();
    void callsAbandonedByClientAreLoggedOnceAsClientClosed();
    void callInterruptedByShutdownIsLogged();
    void drainFinishesRunningCallsAndClosesIdleConnections();
};

void TestHttpServer::routesRequestAndSetsDefaultHeaders()
{
    const HttpFixture fixture;
    const QByteArray response =
        ask(fixture, "POST //api/v1//echo/x%20y HTTP/1.1\r\nHost: a\r\nX-Request-Id: abc\r\n"
                     "Content-Length: 4\r\n\r\n{12}");
    QVERIFY2(response.startsWith("HTTP/1.1 200 OK\r\n"), response.constData());
    QVERIFY(response.endsWith("x y|{12}"));
    QVERIFY(hasHeader(response, "X-Request-Id: abc"));
    QVERIFY(hasHeader(response, "Cache-Control: no-store"));
}

/// Access rules of a proxy match the path as written. An escaped path could bypass them, so the
/// server redirects to the plain form.
void TestHttpServer::percentEncodedRouteIsRedirectedBehindProxy()
{
    const HttpFixture fixture;
    const auto responseTo = [&](const QByteArray &path, const QByteArray &header,
                                const QByteArray &until) {
        return ask(fixture,
                   "POST " + path + " HTTP/1.1\r\nHost: a\r\n" + header +
                       "Content-Length: 0\r\n\r\n",
                   until);
    };
    const QByteArray proxy = "Via: 1.1 proxy\r\n";
    const QByteArray direct = responseTo("/%61pi/v1/echo/x%20y", {}, "y|");
    QVERIFY2(direct.endsWith("x y|"), direct.constData());
    QVERIFY(hasHeader(direct, "Cache-Control: no-store"));
    const QByteArray proxied = responseTo("/%61pi/v1/%65cho/x%20y?a=%62", proxy, "=%62\n");
    QVERIFY2(proxied.startsWith("HTTP/1.1 308"), proxied.constData());
    QVERIFY(hasHeader(proxied, "Location: /api/v1/echo/x%20y?a=%62"));
    // Escapes in the values of path parameters are allowed.
    QVERIFY(responseTo("/api/v1/echo/%78%20y", proxy, "y|").endsWith("x y|"));
}

void TestHttpServer::headResponseHasLengthButNoBody()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->write("HEAD /static HTTP/1.1\r\nHost: a\r\n\r\n");
    const QByteArray head = receive(*socket, "\r\n\r\n");
    QVERIFY2(head.startsWith("HTTP/1.1 200 OK\r\n"), head.constData());
    QVERIFY(hasHeader(head, "Content-Length: 12"));
    // A body would come before the next response.
    socket->write("GET /static HTTP/1.1\r\nHost: a\r\n\r\n");
    const QByteArray next = receive(*socket, "}");
    QVERIFY2(next.startsWith("HTTP/1.1 200 OK\r\n"), next.constData());
    QVERIFY(next.endsWith("{\"static\":1}"));
}

void TestHttpServer::unknownPathReturns404AndWrongMethod405()
{
    const HttpFixture fixture;
    QVERIFY(ask(fixture, "GET /nothing HTTP/1.1\r\nHost: a\r\n\r\n")
                .startsWith("HTTP/1.1 404 Not Found\r\n"));
    QVERIFY(ask(fixture, "GET /static/ HTTP/1.1\r\nHost: a\r\n\r\n").startsWith("HTTP/1.1 404"));
    QVERIFY(ask(fixture, "GET /Static HTTP/1.1\r\nHost: a\r\n\r\n").startsWith("HTTP/1.1 404"));
    const QByteArray response = ask(fixture, "TRACE /static HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(response.startsWith("HTTP/1.1 405 Method Not Allowed\r\n"));
    QVERIFY(hasHeader(response, "Allow: GET, HEAD"));
    QVERIFY(response.contains("\"error\":\"method_not_allowed\""));
}

void TestHttpServer::rejectedRequestsAreLoggedWithRequestId_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::newRow("malformed") << "GET /static HTTP/1.1\r\nB@d: x\r\n\r\n"_ba;
    QTest::newRow("no head at all") << QByteArray(40'000, 'x');
    QTest::newRow("no such path") << "GET /nothing HTTP/1.1\r\nHost: a\r\n\r\n"_ba;
}

void TestHttpServer::rejectedRequestsAreLoggedWithRequestId()
{
    QFETCH(QByteArray, bytes);
    const HttpFixture fixture;
    const QByteArray response = ask(fixture, bytes);
    QVERIFY2(response.startsWith("HTTP/1.1 4"), response.constData());
    QCOMPARE(fixture.log.size(), std::size_t(1));
    const domain::CallContext &call = fixture.log.front().call;
    QCOMPARE(call.requestId.size(), 32);
    QCOMPARE(call.peerAddress, u"127.0.0.1"_s);
    const QByteArray id = call.requestId.toLatin1();
    QVERIFY2(hasHeader(response, "X-Request-Id: " + id), response.constData());
    QVERIFY2(response.contains("\"correlation_id\":\"" + id + "\""), response.constData());
}

void TestHttpServer::parsesChunkedBodySentByteByByte()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    for (const char c :
         "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\n"
         "Transfer-Encoding: chunked\r\n\r\n3;ext=1\r\n{ab\r\n2\r\nc}\r\n0\r\n\r\n"_ba) {
        socket->write(&c, 1);
        socket->flush();
        QCoreApplication::processEvents();
    }
    QVERIFY(receive(*socket, "}").endsWith("1|{abc}"));
}

void TestHttpServer::expectContinueRequiresValidCredentials()
{
    const HttpFixture fixture;
    const QByteArray head = "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n"
                            "Content-Length: 2\r\n";
    const auto good = connected(fixture);
    good->write(head + "Authorization: good\r\n\r\n");
    QVERIFY(receive(*good, "\r\n\r\n").startsWith("HTTP/1.1 100 Continue\r\n\r\n"));
    good->write("{}");
    QVERIFY(receive(*good, "}").endsWith("1|{}"));
    const QByteArray refused = ask(fixture, head + "\r\n", "never");
    // From 6.8 on, Qt asks for the body before the credential is checked.
    QVERIFY(refused.startsWith("HTTP/1.1 401") ||
            (http::ApiServer::sendsContinue && refused.contains("\r\n\r\nHTTP/1.1 401")));
    QVERIFY(hasHeader(refused, "WWW-Authenticate"));
}

void TestHttpServer::largeUnauthenticatedBodyIsRefusedBeforeUpload()
{
    const HttpFixture fixture;
    // The server rejects a large body without a valid credential before the client sends it.
    const QByteArray response = ask(fixture,
                                    "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\n"
                                    "Content-Length: 100000\r\n\r\n",
                                    "never");
    QVERIFY(response.startsWith("HTTP/1.1 401"));
    QCOMPARE(fixture.handled.load(), 0);
}

void TestHttpServer::receivesBodiesOfVariousSizesAndFramings_data()
{
    QTest::addColumn<bool>("isTls");
    QTest::addColumn<bool>("isChunked");
    for (const bool isTls : {false, true}) {
        for (const bool isChunked : {false, true})
            QTest::addRow("%s, %s", isTls ? "TLS" : "plain", isChunked ? "chunked" : "with length")
                << isTls << isChunked;
    }
}

/// Bodies of all sizes on one connection, in one piece and in several. Larger ones wait for the
/// check of the credential.
void TestHttpServer::receivesBodiesOfVariousSizesAndFramings()
{
    QFETCH(bool, isTls);
    QFETCH(bool, isChunked);
    const HttpFixture fixture(
        {}, {}, isTls ? std::optional(tlsOf(authority().issueLocal())) : std::nullopt);
    auto socket = connected(fixture);
    for (const int size : {1, 5, 30'000, 33'000, 65'536, 65'537, 250'000, 3'000'000, 0}) {
        for (const int pieces : {1, 3}) {
            QByteArray body(size, 'b');
            if (isChunked)
                body = (size > 0 ? QByteArray::number(size, 16) + "\r\n" + body + "\r\n"
                                 : QByteArray()) +
                       "0\r\n\r\n";
            socket->write("POST /report HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\n" +
                          (isChunked ? "Transfer-Encoding: chunked"_ba
                                     : "Content-Length: " + QByteArray::number(body.size())) +
                          "\r\n\r\n");
            for (int piece = 0; piece < pieces; ++piece) {
                if (piece > 0)
                    QTest::qWait(20);
                const qsizetype from = body.size() * piece / pieces;
                socket->write(body.mid(from, body.size() * (piece + 1) / pieces - from));
            }
            const QByteArray response = receive(*socket, "reported");
            QVERIFY2(response.endsWith("\r\n\r\n" + QByteArray::number(size) + " reported"),
                     qPrintable(u"%1 bytes in %2 pieces: "_s.arg(size).arg(pieces) +
                                QString::fromLatin1(response)));
            if (isTls && size > 128 * 1024)
                socket = connected(fixture);
        }
    }
}

/// Newer versions of Qt have a limit of the same size, and give no reason.
void TestHttpServer::oversizedChunkedBodyReturns413WithLimit()
{
    const HttpFixture fixture;
    const QByteArray chunk = "100000\r\n" + QByteArray(0x100000, 'b') + "\r\n";
    const auto socket = connected(fixture);
    socket->write("POST /report HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\n"
                  "Transfer-Encoding: chunked\r\n\r\n" +
                  chunk.repeated(33) + "0\r\n\r\n");
    const QByteArray response = receive(*socket, "}");
    QVERIFY2(response.startsWith("HTTP/1.1 413"), response.constData());
    QVERIFY2(response.contains("accepts up to 32768 KiB"), response.constData());
}

/// The others belong to nobody, and the client repeats them on another connection.
void TestHttpServer::onlyFirstPipelinedRequestRuns()
{
    const HttpFixture fixture;
    const QByteArray get = "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n";
    const QByteArray together = ask(fixture, get.repeated(5), "never");
    QCOMPARE(together.count("HTTP/1.1 200 OK"), 1);
    QVERIFY(together.endsWith("\"slow\""));
    const auto socket = connected(fixture);
    socket->write(get);
    QTRY_COMPARE(fixture.slowRunning.load(), 1);
    socket->write(get);
    const QByteArray apart = receive(*socket, "never");
    QCOMPARE(apart.count("HTTP/1.1 200 OK"), 1);
    QVERIFY(hasHeader(apart, "Connection: close"));
    QCOMPARE(fixture.handled.load(), 2);
}

/// Newer versions of Qt add headers about the connection.
void TestHttpServer::connectionHeadersMatchKeepAliveBehavior()
{
    const HttpFixture fixture;
    const QByteArray request = "GET /static HTTP/1.1\r\nHost: a\r\n\r\n";
    const QByteArray kept = ask(fixture, request).toLower();
    QVERIFY2(!kept.contains("close"), kept.constData());
    QCOMPARE(kept.count("timeout="), kept.count("timeout=3600\r\n"));
    // The server closes after a pipeline, although the client has not asked for that.
    const QByteArray closed = ask(fixture, request + request).toLower();
    QVERIFY2(closed.contains("\r\nconnection: close\r\n"), closed.constData());
    QVERIFY2(!closed.contains("keep-alive"), closed.constData());
}

void TestHttpServer::webSocketsAreRefused()
{
    const HttpFixture fixture;
    const QByteArray response =
        ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\n"
                     "Upgrade: websocket\r\n\r\n");
    QVERIFY2(response.startsWith("HTTP/1.1 501 Not Implemented\r\n"), response.constData());
    QCOMPARE(fixture.handled.load(), 0);
}

void TestHttpServer::noContentResponseHasNoBodyOrContentHeaders()
{
    const HttpFixture fixture;
    const QByteArray response = ask(fixture, "GET /none HTTP/1.1\r\nHost: a\r\n\r\n", "\r\n\r\n");
    QVERIFY(response.startsWith("HTTP/1.1 204 "));
    QVERIFY(!hasHeader(response, "Content-Length"));
    QVERIFY(!hasHeader(response, "Content-Type"));
    QVERIFY(response.endsWith("\r\n\r\n"));
}

void TestHttpServer::exceptionReturns500WithoutDetails()
{
    const HttpFixture fixture;
    const QByteArray response = ask(fixture, "GET /throw HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(response.startsWith("HTTP/1.1 500"));
    QVERIFY(!response.contains("inside text"));
    QVERIFY(!response.contains("boom"));
}

void TestHttpServer::longPollEndsOnTimeoutOrWakeUp()
{
    const HttpFixture polling({}, {.parkedRetry = Milliseconds(50)});
    QElapsedTimer timer;
    timer.start();
    QVERIFY(
        ask(polling, "GET /wait/300 HTTP/1.1\r\nHost: a\r\n\r\n", "\r\n\r\n").contains(" 204 "));
    QVERIFY(timer.elapsed() >= 300);
    HttpFixture fixture({}, {.parkedRetry = never});
    const auto socket = connected(fixture);
    socket->write("GET /wait/600000 HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(waitUntil([&] { return fixture.server->figures().parked == 1; }));
    fixture.workArrived = true;
    fixture.server->wake();
    QVERIFY(receive(*socket, "work").contains("\"work\""));
}

void TestHttpServer::fullQueueReturns503()
{
    http::WorkerSettings workers;
    workers.workers = 1;
    workers.normalQueue = 2;
    HttpFixture fixture({}, workers);
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < 8; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
    }
    int served = 0;
    int busy = 0;
    for (const auto &socket : sockets) {
        const QByteArray response = receive(*socket, "\r\n\r\n");
        served += response.startsWith("HTTP/1.1 200") ? 1 : 0;
        if (response.startsWith("HTTP/1.1 503")) {
            ++busy;
            QVERIFY(hasHeader(response, "Retry-After: 1"));
        }
    }
    QCOMPARE(served + busy, 8);
    QVERIFY(served >= 2 && busy >= 4);
}

void TestHttpServer::reservedLaneIsServedFirst()
{
    HttpFixture fixture({}, {.workers = 1, .maxWait = never});
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    const auto get = [&](const QByteArray &path) { sockets.push_back(startGet(fixture, path)); };
    get("/hang/0");
    QTRY_COMPARE(fixture.hanging.load(), 1);
    for (int i = 0; i < 10; ++i)
        get("/none");
    QTRY_COMPARE(fixture.server->figures().queuedNormal, 10);
    get("/reserved");
    QTRY_COMPARE(fixture.server->figures().queuedReserved, 1);
    fixture.released = true;
    QTRY_COMPARE(fixture.log.size(), 12U);
    QCOMPARE(fixture.log[1].route, "/reserved"_ba);
    QCOMPARE(fixture.log[1].status, 200);
}

/// An earlier entry would read the request while the worker writes to it.
void TestHttpServer::callsAbandonedByClientAreLoggedOnceAsClientClosed()
{
    HttpFixture fixture({}, {.workers = 1, .maxWait = never});
    const auto parked = startGet(fixture, "/wait/3600000");
    QTRY_COMPARE(fixture.server->figures().parked, 1);
    const auto running = startGet(fixture, "/hang/0");
    QTRY_COMPARE(fixture.hanging.load(), 1);
    const auto queued = startGet(fixture, "/reserved");
    QTRY_COMPARE(fixture.server->figures().queuedReserved, 1);
    for (QTcpSocket *socket : {parked.get(), running.get(), queued.get()})
        socket->abort();
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    fixture.released = true;
    QTRY_COMPARE(fixture.log.size(), 3U);
    fixture.server.reset();
    QCOMPARE(fixture.log.size(), 3U);
    for (const http::AccessRecord &record : fixture.log) {
        QCOMPARE(record.status, http::clientClosed);
        QCOMPARE(record.call.actor.id, record.route == "/reserved" ? QUuid() : fixture.caller);
    }
}

void TestHttpServer::callInterruptedByShutdownIsLogged()
{
    HttpFixture fixture({}, {.maxWait = never});
    const auto parked = startGet(fixture, "/wait/3600000");
    QTRY_COMPARE(fixture.server->figures().parked, 1);
    const auto running = startGet(fixture, "/hang/0");
    QTRY_COMPARE(fixture.hanging.load(), 1);
    fixture.released = true;
    fixture.server.reset();
    QCOMPARE(fixture.log.size(), 2U);
    for (const http::AccessRecord &record : fixture.log) {
        QCOMPARE(record.status, http::clientClosed);
        QCOMPARE(record.call.actor.id, fixture.caller);
    }
}

void TestHttpServer::drainFinishesRunningCallsAndClosesIdleConnections()
{
    HttpFixture fixture;
    QSignalSpy drained(fixture.server.get(), &http::Server::drained);
    const auto idle = connected(fixture);
    const auto busy = connected(fixture);
    busy->write("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
    QTRY_COMPARE(fixture.slowRunning.load(), 1);
    fixture.server->beginDrain(never);
    const QByteArray response = receive(*busy, "slow\"");
    QVERIFY(response.contains("\"slow\""));
    QVERIFY(hasHeader(response, "Connection: close"));
    QTRY_COMPARE(idle->state(), QAbstractSocket::UnconnectedState);
    busy->abort();
    QTRY_COMPARE(drained.count(), 1);
}

QTEST_GUILESS_MAIN(TestHttpServer)
#include "tst_http_server.moc"
