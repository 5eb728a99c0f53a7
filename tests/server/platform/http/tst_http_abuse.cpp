#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/process_memory.h"
#include "tests/support/server_loop.h"

#include <random>

#include <QTest>

using namespace sb;
using namespace sb::test;

namespace {

std::optional<QSslConfiguration> tlsWhen(bool isTls)
{
    static const QSslConfiguration tls = tlsOf(authority().issueLocal());
    return isTls ? std::optional(tls) : std::nullopt;
}

/// Begins a request that is too large. Like many clients, the socket does not read while it sends.
std::unique_ptr<QTcpSocket> sendingTooMuch(const HttpFixture &fixture)
{
    auto socket = connected(fixture);
    socket->setReadBufferSize(1);
    socket->write("POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nContent-Length: 9000000\r\n\r\n" +
                  QByteArray(100'000, 'x'));
    return socket;
}

/// Sends on until the server has answered and closed the connection.
bool isDroppedWhileSending(const HttpFixture &fixture, QTcpSocket &socket, int pieceSize)
{
    return waitUntil([&] {
        if (socket.state() == QAbstractSocket::ConnectedState)
            socket.write(QByteArray(pieceSize, 'x'));
        return !fixture.log.empty() && fixture.server->figures().connections == 0;
    });
}

} // namespace

class TestHttpAbuse : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void initTestCase_data();
    void malformedRequestCannotSmuggleAnother_data();
    void malformedRequestCannotSmuggleAnother();
    void survivesAbruptDisconnects();
    void truncatedRequestsLeakNoConnectionsOrBudget();
    void silentConnectionsDoNotBlockOthers();
    void incompleteHeadTimesOut();
    void emptyLinesDoNotExtendHeadTimeout();
    void badChunkDuringAuthCheckGetsSingleResponse();
    void slowBodyIsDropped();
    void slowOversizedUploadStillReceives413();
    void pausedUploadIsDrainedAfterAuthFails();
    void rejectedUploadIsDroppedAtLingerLimits_data();
    void rejectedUploadIsDroppedAtLingerLimits();
    void lingeringCloseIsShortAfterSuccessOrMidBodyErrorOrDuringDrain_data();
    void lingeringCloseIsShortAfterSuccessOrMidBodyErrorOrDuringDrain();
    void idleConnectionIsClosed();
    void idleTimeoutIsLongerBehindProxy();
    void connectionsBeyondLimitAreRefused();
    void manyLargeUploadsKeepMemoryBounded();
};

void TestHttpAbuse::initTestCase_data()
{
    QTest::addColumn<bool>("isTls");
    QTest::newRow("plain") << false;
    QTest::newRow("TLS") << true;
}

void TestHttpAbuse::malformedRequestCannotSmuggleAnother_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QByteArray>("status");
    const QByteArray smuggled = "GET /static HTTP/1.1\r\nHost: a\r\n\r\n";
    const auto row = [&](const char *name, const QByteArray &head, const char *status) {
        QTest::newRow(name) << head + "\r\n" + smuggled << QByteArray(status);
    };
    const QByteArray post = "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\n";
    row("bad header name", post + "B@d Name: x\r\nContent-Length: 40\r\n", "400");
    row("101 headers", post + QByteArray("A: b\r\n").repeated(101), "431");
    row("two lengths", post + "Content-Length: 0\r\nContent-Length: 40\r\n", "400");
    row("length and coding", post + "Content-Length: 0\r\nTransfer-Encoding: chunked\r\n", "400");
    row("negative length", post + "Content-Length: -5\r\n", "400");
    row("length of letters", post + "Content-Length: abc\r\n", "400");
    row("length beyond 63 bits", post + "Content-Length: 9223372036854775808\r\n", "400");
    row("xchunked", post + "Transfer-Encoding: xchunked\r\n", "501");
    row("blank before the colon", post + "Content-Length : 40\r\n", "400");
    row("folded length", post + "Content-Length:\r\n 40\r\n", "400");
    row("bare LF", "POST /api/v1/echo/1 HTTP/1.1\nHost: a\n", "400");
    row("bare CR", post + "A: b\rc\r\n", "400");
    row("no host", "GET /static HTTP/1.1\r\n", "400");
    row("two hosts", "GET /static HTTP/1.1\r\nHost: a\r\nHost: b\r\n", "400");
    row("HTTP/3", "GET /static HTTP/3.0\r\nHost: a\r\n", "400");
    row("no version", "GET /static\r\nHost: a\r\n", "400");
    row("blank in the target", "GET /sta tic HTTP/1.1\r\nHost: a\r\n", "400");
    row("bad escape", "GET /static%zz HTTP/1.1\r\nHost: a\r\n", "400");
    row("escaped NUL", "GET /static%00 HTTP/1.1\r\nHost: a\r\n", "400");
    row("escaped line break", "GET /static%0a HTTP/1.1\r\nHost: a\r\n", "400");
    row("long target", "GET /" + QByteArray(9000, 'a') + " HTTP/1.1\r\nHost: a\r\n", "414");
    row("bad chunk size", post + "Authorization: good\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
        "400");
    row("negative chunk size",
        post + "Authorization: good\r\nTransfer-Encoding: chunked\r\n\r\n-1\r\n", "400");
    row("chunk longer than said",
        post + "Authorization: good\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n0\r\n", "400");
    row("trailer", post + "Authorization: good\r\nTransfer-Encoding: chunked\r\n\r\n0\r\nA: b\r\n",
        "400");
    row("endless chunk size",
        post + "Authorization: good\r\nTransfer-Encoding: chunked\r\n\r\n" + QByteArray(300, '0') +
            "\r\n",
        "400");
    row("length with a plus", post + "Content-Length: +40\r\n", "400");
    row("length in hexadecimal", post + "Content-Length: 0x28\r\n", "400");
    row("list of lengths", post + "Content-Length: 0, 40\r\n", "400");
    row("chunked twice", post + "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n",
        "501");
    row("chunked before another coding", post + "Transfer-Encoding: chunked, gzip\r\n", "501");
    row("chunked in HTTP/1.0",
        "POST /api/v1/echo/1 HTTP/1.0\r\nHost: a\r\nTransfer-Encoding: chunked\r\n", "400");
    row("NUL in a header", post + QByteArray("A: b\0c\r\n", 8), "400");
    row("header without a name", post + ": b\r\n", "400");
    row("tab before the colon", post + "Content-Length\t: 40\r\n", "400");
    row("white space before a header", "GET /static HTTP/1.1\r\n Host: a\r\nHost: a\r\n", "400");
    row("fragment in the target", "GET /static#x HTTP/1.1\r\nHost: a\r\n", "400");
    row("target without a slash", "GET static HTTP/1.1\r\nHost: a\r\n", "400");
    QTest::newRow("32 KiB without an end")
        << "GET /static HTTP/1.1\r\nHost: a\r\nA: " + QByteArray(40'000, 'b') << "431"_ba;
    QTest::newRow("32 KiB after an empty line")
        << "\r\nGET /static HTTP/1.1\r\nHost: a\r\nA: " + QByteArray(40'000, 'b') << "431"_ba;
    QTest::newRow("binary") << QByteArray("\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03\n", 12)
                            << "400"_ba;
    QTest::newRow("HTTP/2 preface") << "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"_ba
                                    << "400"_ba;
    QTest::newRow("256 MiB announced")
        << post + "Content-Length: 268435456\r\n\r\n" + smuggled << "413"_ba;
}

void TestHttpAbuse::malformedRequestCannotSmuggleAnother()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QByteArray, status);
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.linger = limits.maxLinger = Milliseconds(100);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const QByteArray response = ask(fixture, bytes, "never");
    QVERIFY2(response.startsWith("HTTP/1.1 " + status), response.constData());
    // One response, then the connection closes. The remaining bytes did not run as a request.
    QCOMPARE(response.count("HTTP/1.1 "), 1);
    QVERIFY(hasHeader(response, "Connection: close"));
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
}

void TestHttpAbuse::survivesAbruptDisconnects()
{
    QFETCH_GLOBAL(bool, isTls);
    HttpFixture fixture({}, {}, tlsWhen(isTls));
    const unsigned seed = std::random_device()();
    qInfo("seed %u", seed);
    std::mt19937 random(seed);
    const int connections = (isTls ? 50 : 200) * (isLongRun() ? 10 : 1);
    for (int i = 0; i < connections; ++i) {
        const auto socket = connected(fixture);
        socket->write(random() % 2 ? "GET /slow HTTP/1.1\r\nHost: a\r\n\r\n"
                                   : "GET /none HTTP/1.1\r\nHost: a\r\n\r\n");
        socket->flush();
        if (random() % 3 == 0)
            QCoreApplication::processEvents();
        socket->abort();
        // Keeps the queue short. This test is about object lifetimes, not about load.
        if (i % 50 == 0)
            QTRY_COMPARE(fixture.slowRunning.load(), 0);
    }
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
}

/// Connections that end at a random byte of a request, in any state of the server.
void TestHttpAbuse::truncatedRequestsLeakNoConnectionsOrBudget()
{
    QFETCH_GLOBAL(bool, isTls);
    HttpFixture fixture({}, {}, tlsWhen(isTls));
    const unsigned seed = std::random_device()();
    qInfo("seed %u", seed);
    std::mt19937 random(seed);
    const int connections = (isTls ? 150 : 1000) * (isLongRun() ? 20 : 1);
    for (int i = 0; i < connections; ++i) {
        const auto socket = connected(fixture);
        static constexpr std::array<int, 5> sizes{0, 3, 5000, 60'000, 150'000};
        const int size = sizes[random() % sizes.size()];
        const QByteArray whole =
            "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\n"
            "Content-Length: " +
            QByteArray::number(size) + "\r\n\r\n" + QByteArray(size, 'z');
        const auto cut = static_cast<qsizetype>(1 + random() % static_cast<unsigned>(whole.size()));
        socket->write(random() % 10 < 6 ? whole.first(cut) : whole);
        for (unsigned turns = random() % 8; turns > 0; --turns)
            QCoreApplication::processEvents(QEventLoop::AllEvents, 1);
        if (random() % 2 == 0)
            socket->abort();
        else
            socket->disconnectFromHost();
    }
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    QCOMPARE(fixture.server->figures().bodyBytesInFlight, 0);
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
}

void TestHttpAbuse::silentConnectionsDoNotBlockOthers()
{
    QFETCH_GLOBAL(bool, isTls);
    const HttpFixture fixture({.handshake = never, .head = never}, {}, tlsWhen(isTls));
    std::vector<std::unique_ptr<QTcpSocket>> mute;
    for (int i = 0; i < 200; ++i)
        mute.push_back(mutelyConnected(fixture));
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
    QVERIFY(fixture.server->figures().connections >= 200);
}

void TestHttpAbuse::incompleteHeadTimesOut()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.head = Milliseconds(200);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const auto socket = connected(fixture);
    socket->write("GET /static HTTP/1.1\r\nHo");
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
}

void TestHttpAbuse::emptyLinesDoNotExtendHeadTimeout()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.head = Milliseconds(300);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const auto socket = connected(fixture);
    for (int lines = 0; lines < 300 && socket->state() == QAbstractSocket::ConnectedState;
         ++lines) {
        socket->write("\r\n");
        QTest::qWait(20);
    }
    QCOMPARE(socket->state(), QAbstractSocket::UnconnectedState);
}

void TestHttpAbuse::badChunkDuringAuthCheckGetsSingleResponse()
{
    QFETCH_GLOBAL(bool, isTls);
    HttpFixture fixture({}, {}, tlsWhen(isTls));
    const auto socket = connected(fixture);
    socket->write("POST /report HTTP/1.1\r\nHost: a\r\nAuthorization: wrong, hang\r\n"
                  "Transfer-Encoding: chunked\r\n\r\n");
    QTRY_COMPARE(fixture.hanging.load(), 1);
    // Without a client that reads and closes, the connection stays until the check has ended.
    socket->write("no size\r\n");
    QVERIFY(socket->waitForBytesWritten(deadlineMs));
    while (fixture.log.empty())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    fixture.released = true;
    while (fixture.hanging > 0)
        QThread::msleep(1);
    QThread::msleep(50);
    QVERIFY(receive(*socket, "never").startsWith("HTTP/1.1 400"));
    QCOMPARE(fixture.log.size(), 1U);
}

void TestHttpAbuse::slowBodyIsDropped()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.bodyGrace = Milliseconds(300);
    limits.bodyBytesPerSecond = 1'000;
    limits.sweep = Milliseconds(50);
    HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const QByteArray head =
        "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nContent-Length: 60000\r\n\r\n";
    QElapsedTimer timer;
    timer.start();
    const auto slow = connected(fixture);
    const auto quick = connected(fixture);
    slow->write(head);
    // One client is 59 s ahead of the required rate. The other sends at a tenth of that rate.
    quick->write(head + QByteArray(59'000, 'q'));
    while (slow->state() == QAbstractSocket::ConnectedState && timer.elapsed() < deadlineMs) {
        slow->write("x");
        QTest::qWait(10);
    }
    QCOMPARE(slow->state(), QAbstractSocket::UnconnectedState);
    QVERIFY(timer.elapsed() >= 300);
    QVERIFY(slow->readAll().isEmpty());
    QCOMPARE(fixture.handled.load(), 0);
    QCOMPARE(quick->state(), QAbstractSocket::ConnectedState);
}

void TestHttpAbuse::slowOversizedUploadStillReceives413()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.linger = Milliseconds(50);
    limits.sweep = Milliseconds(10);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const auto socket = sendingTooMuch(fixture);
    for (int piece = 0; piece < 10; ++piece) {
        QTest::qWait(20);
        QCOMPARE(socket->state(), QAbstractSocket::ConnectedState);
        socket->write(QByteArray(890'000, 'x'));
    }
    QTRY_COMPARE(socket->bytesToWrite(), 0);
    QCOMPARE(fixture.server->figures().connections, 1);
    socket->setReadBufferSize(0);
    QVERIFY(receive(*socket, "}").startsWith("HTTP/1.1 413"));
}

/// The body fills the socket's buffer while the credential is checked. The server sees the end of
/// the connection only if it reads all that came before.
void TestHttpAbuse::pausedUploadIsDrainedAfterAuthFails()
{
    QFETCH_GLOBAL(bool, isTls);
    HttpFixture fixture({.linger = never}, {}, tlsWhen(isTls));
    const auto socket = connected(fixture);
    socket->write("POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nAuthorization: bad hang\r\n"
                  "Content-Length: 4000000\r\n\r\n" +
                  QByteArray(4'000'000, 'x'));
    QTRY_COMPARE(fixture.hanging.load(), 1);
    QTest::qWait(100);
    fixture.released = true;
    QVERIFY(receive(*socket, "}").startsWith("HTTP/1.1 401"));
    socket->disconnectFromHost();
    QTRY_COMPARE(fixture.server->figures().connections, 0);
}

/// In each row, only one limit can end the connection.
void TestHttpAbuse::rejectedUploadIsDroppedAtLingerLimits_data()
{
    QTest::addColumn<http::Limits>("limits");
    QTest::addColumn<int>("pieceSize");
    const Milliseconds soon(100);
    QTest::newRow("too long") << http::Limits{.bodyGrace = never, .maxLinger = soon} << 100;
    QTest::newRow("too much") << http::Limits{.bodyGrace = never, .lingerBytes = 200'000} << 20'000;
    QTest::newRow("too slow") << http::Limits{.bodyGrace = soon, .bodyBytesPerSecond = 1'000'000}
                              << 100;
    QTest::newRow("silent") << http::Limits{.bodyGrace = soon, .bodyBytesPerSecond = 1} << 0;
}

void TestHttpAbuse::rejectedUploadIsDroppedAtLingerLimits()
{
    QFETCH_GLOBAL(bool, isTls);
    QFETCH(http::Limits, limits);
    QFETCH(int, pieceSize);
    limits.linger = Milliseconds(50);
    limits.sweep = Milliseconds(10);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const auto socket = sendingTooMuch(fixture);
    QVERIFY(isDroppedWhileSending(fixture, *socket, pieceSize));
    QCOMPARE(fixture.log.front().status, 413);
}

/// These connections hold a body in memory, or would delay the end of the server.
void TestHttpAbuse::lingeringCloseIsShortAfterSuccessOrMidBodyErrorOrDuringDrain_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<int>("status");
    QTest::addColumn<bool>("isDraining");
    const QByteArray head = "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\n";
    QTest::newRow("refused within a large body")
        << QByteArray(head + "Transfer-Encoding: chunked\r\n\r\n800000\r\n" +
                      QByteArray(6'000'000, 'x'))
        << 413 << false;
    QTest::newRow("answered") << QByteArray(head + "Content-Length: 1\r\n\r\n") << 200 << false;
    QTest::newRow("refused before a shutdown")
        << QByteArray(head + "Content-Length: 9000000\r\n\r\n") << 413 << true;
}

void TestHttpAbuse::lingeringCloseIsShortAfterSuccessOrMidBodyErrorOrDuringDrain()
{
    QFETCH_GLOBAL(bool, isTls);
    QFETCH(QByteArray, request);
    QFETCH(int, status);
    QFETCH(bool, isDraining);
    const HttpFixture fixture(
        {.bodyGrace = never, .linger = Milliseconds(200), .sweep = Milliseconds(10)}, {},
        tlsWhen(isTls));
    const auto socket = connected(fixture);
    socket->setReadBufferSize(1);
    socket->write(request + QByteArray(100'000, 'x'));
    QTRY_VERIFY(!fixture.log.empty());
    if (isDraining)
        fixture.server->beginDrain(never);
    QVERIFY(isDroppedWhileSending(fixture, *socket, 100));
    QCOMPARE(fixture.log.front().status, status);
}

void TestHttpAbuse::idleConnectionIsClosed()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.idle = Milliseconds(300);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const auto socket = connected(fixture);
    QElapsedTimer timer;
    for (int call = 0; call < 2; ++call) {
        timer.start();
        socket->write("GET /static HTTP/1.1\r\nHost: a\r\n\r\n");
        QVERIFY(receive(*socket, "\"static\"").contains("\"static\""));
    }
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
    QVERIFY(timer.elapsed() >= 200);
}

void TestHttpAbuse::idleTimeoutIsLongerBehindProxy()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.idle = Milliseconds(50);
    limits.idleBehindProxy = Milliseconds(600);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, tlsWhen(isTls), true);
    const auto socket = connected(fixture);
    QElapsedTimer timer;
    timer.start();
    socket->write("GET /static HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(receive(*socket, "\"static\"").contains("\"static\""));
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
    QVERIFY(timer.elapsed() >= 600);
}

void TestHttpAbuse::connectionsBeyondLimitAreRefused()
{
    http::Limits limits;
    limits.connections = 50;
    QFETCH_GLOBAL(bool, isTls);
    HttpFixture fixture(limits, {}, tlsWhen(isTls));
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < 80; ++i)
        sockets.push_back(mutelyConnected(fixture));
    QTRY_COMPARE(fixture.server->figures().refusedConnections, quint64(30));
    sockets.clear();
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
}

void TestHttpAbuse::manyLargeUploadsKeepMemoryBounded()
{
    QFETCH_GLOBAL(bool, isTls);
    http::Limits limits;
    limits.bodyRoom = Milliseconds(2'000);
    HttpFixture fixture(limits, {}, tlsWhen(isTls));
    const qint64 before = residentKib();
    const QByteArray head = "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\n"
                            "Content-Length: 4194304\r\nAuthorization: good "_ba;
    const QByteArray half(2 * 1024 * 1024, 'x');
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < 200; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write(head + QByteArray::number(i) + "\r\n\r\n");
        QCoreApplication::processEvents();
    }
    // The four admitted uploads send half of their body. The others wait and get 503.
    int busy = 0;
    QElapsedTimer timer;
    timer.start();
    while (busy < 196 && timer.elapsed() < deadlineMs) {
        awaitEvents();
        busy = 0;
        for (const auto &socket : sockets)
            busy += socket->peek(12) == "HTTP/1.1 503" ? 1 : 0;
    }
    QCOMPARE(busy, 196);
    for (const auto &socket : sockets) {
        if (socket->bytesAvailable() == 0)
            socket->write(half);
    }
    QCOMPARE(fixture.server->figures().bodyBytesInFlight, 4LL * 4 * 1024 * 1024);
    QTest::qWait(300);
    const qint64 grown = residentKib() - before;
    QVERIFY2(grown < 256 * 1024, QByteArray::number(grown).constData());
    sockets.clear();
    QTRY_COMPARE(fixture.server->figures().bodyBytesInFlight, 0);
}

QTEST_GUILESS_MAIN(TestHttpAbuse)
#include "tst_http_abuse.moc"
