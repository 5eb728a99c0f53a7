// Streamed answers: complete, in order, with bounded memory, and released when the client
// disconnects.
#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/programs/process_memory.h"
#include "tests/support/server_loop.h"

#include <random>

#include <QSignalSpy>
#include <QTest>

using namespace sb;
using namespace sb::test;

namespace {

constexpr qsizetype pieceSize = 16 * 1024;

QByteArray requestFor(int pieces, const char *version = "1.1", const char *method = "GET")
{
    return QByteArray(method) + " /stream/" + QByteArray::number(pieces) + " HTTP/" + version +
           "\r\nHost: a\r\n\r\n";
}

QByteArray expectedBody(int pieces)
{
    QByteArray body;
    for (int made = 1; made <= pieces; ++made)
        body += QByteArray(pieceSize, static_cast<char>('a' + made % 26));
    return body;
}

/// Returns the body of a chunked response, or null if the end is missing.
QByteArray dechunked(const QByteArray &response)
{
    QByteArray body;
    qsizetype at = response.indexOf("\r\n\r\n") + 4;
    for (;;) {
        const qsizetype lineEnd = response.indexOf("\r\n", at);
        if (lineEnd < 0)
            return {};
        const qsizetype size = response.mid(at, lineEnd - at).toInt(nullptr, 16);
        if (size == 0)
            return response.mid(lineEnd, 4) == "\r\n\r\n" ? body : QByteArray();
        body += response.mid(lineEnd + 2, size);
        at = lineEnd + 2 + size + 2;
    }
}

} // namespace

class TestHttpStream : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void chunkedResponseContainsWholeBody();
    void connectionIsReusableAfterStream();
    void http10ClientGetsUnchunkedBodyUntilClose();
    void headRequestToStreamReturnsNoBody();
    void streamIsLoggedOnceWhenItEnds();
    void sourceErrorTruncatesResponse();
    void waitingStreamResumesOnWakeUpOrPeriodicRetry();
    void slowReaderAppliesBackpressure();
    void aStalledReaderIsDropped();
    void disconnectReleasesStreamSource();
    void survivesAbruptDisconnects();
    void drainClosesEndlessStreams();
    void drainLetsFiniteStreamsFinish();
    void waitingStreamsNeedNoExtraThreads();
    void destroyingServerReleasesActiveStreams();
};

void TestHttpStream::chunkedResponseContainsWholeBody()
{
    const HttpFixture fixture;
    const QByteArray response = ask(fixture, requestFor(50), "\r\n0\r\n\r\n");
    QVERIFY(response.startsWith("HTTP/1.1 200 OK\r\n"));
    QVERIFY(hasHeader(response, "Transfer-Encoding: chunked"));
    QVERIFY(hasHeader(response, "Content-Type: text/plain"));
    QVERIFY(hasHeader(response, "X-Request-Id: "));
    QVERIFY(!response.toLower().contains("content-length"));
    QVERIFY(dechunked(response) == expectedBody(50));
}

void TestHttpStream::connectionIsReusableAfterStream()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->write(requestFor(3));
    QVERIFY(receive(*socket, "\r\n0\r\n\r\n").endsWith("\r\n0\r\n\r\n"));
    socket->write("GET /static HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(receive(*socket, "}").startsWith("HTTP/1.1 200 OK"));
}

void TestHttpStream::http10ClientGetsUnchunkedBodyUntilClose()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->write(requestFor(50, "1.0"));
    const QByteArray response = receive(*socket, "never");
    QVERIFY(!response.contains("chunked"));
    QVERIFY(hasHeader(response, "Connection: close"));
    QVERIFY(response.mid(response.indexOf("\r\n\r\n") + 4) == expectedBody(50));
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
}

void TestHttpStream::headRequestToStreamReturnsNoBody()
{
    HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->write(requestFor(-1, "1.1", "HEAD"));
    QVERIFY(hasHeader(receive(*socket, "\r\n\r\n"), "Transfer-Encoding: chunked"));
    socket->write("GET /static HTTP/1.1\r\nHost: a\r\n\r\n");
    QVERIFY(receive(*socket, "}").startsWith("HTTP/1.1 200 OK\r\n"));
    QTRY_COMPARE(fixture.streams.sources.load(), 0);
    QCOMPARE(fixture.streams.bytes.load(), qint64(0));
}

void TestHttpStream::streamIsLoggedOnceWhenItEnds()
{
    HttpFixture fixture;
    QVERIFY(ask(fixture, requestFor(10), "\r\n0\r\n\r\n").endsWith("\r\n0\r\n\r\n"));
    QTRY_COMPARE(fixture.log.size(), std::size_t(1));
    QCOMPARE(fixture.log[0].status, 200);
    QCOMPARE(fixture.log[0].route, "/stream/{pieces}"_ba);
    QVERIFY(fixture.log[0].bytesOut >= 10 * pieceSize);
    {
        const auto socket = connected(fixture);
        socket->write(requestFor(-2));
        QVERIFY(receive(*socket, "open").contains("open"));
        QTest::qWait(100);
        QCOMPARE(fixture.log.size(), std::size_t(1));
    }
    QTRY_COMPARE(fixture.log.size(), std::size_t(2));
}

void TestHttpStream::sourceErrorTruncatesResponse()
{
    const HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->write(requestFor(-3));
    const QByteArray response = receive(*socket, "never");
    QVERIFY(response.startsWith("HTTP/1.1 200 OK\r\n"));
    QVERIFY(dechunked(response).isNull());
    QVERIFY(!response.contains("inside"));
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
}

void TestHttpStream::waitingStreamResumesOnWakeUpOrPeriodicRetry()
{
    // The server also polls without a wake-up.
    for (const bool isWoken : {true, false}) {
        HttpFixture fixture({}, {.parkedRetry = isWoken ? never : Milliseconds(50)});
        const auto socket = connected(fixture);
        socket->write(requestFor(-2));
        QVERIFY(receive(*socket, "open\n").contains("open\n"));
        QVERIFY(waitUntil([&] { return fixture.server->figures().parked == 1; }));
        fixture.streams.ticks = 1;
        if (isWoken)
            fixture.server->wake();
        QVERIFY(receive(*socket, "tick 1\n").contains("tick 1\n"));
    }
}

void TestHttpStream::slowReaderAppliesBackpressure()
{
    HttpFixture fixture;
    const auto socket = connected(fixture);
    socket->setReadBufferSize(1024);
    socket->write(requestFor(-1));
    QTRY_VERIFY(fixture.streams.bytes > 0);
    // Not QTRY_VERIFY, which would ask again after the first pause. The kernel may take some more
    // bytes later.
    const auto hasPaused = [&] {
        const qint64 before = fixture.streams.bytes;
        QTest::qWait(1000);
        return fixture.streams.bytes == before;
    };
    QVERIFY(waitUntil(hasPaused));
    QTest::qWait(500);
    // The kernel buffers some MiB on loopback. The source produces nothing beyond that.
    constexpr qint64 maxBuffered = qint64{16} * 1024 * 1024;
    QCOMPARE_LT(fixture.streams.bytes.load(), maxBuffered);
    // The stream continues when the client reads again.
    socket->setReadBufferSize(0);
    QTRY_VERIFY((socket->readAll(), fixture.streams.bytes > maxBuffered));
}

void TestHttpStream::aStalledReaderIsDropped()
{
    http::Limits limits;
    limits.writeStall = Milliseconds(300);
    limits.sweep = Milliseconds(50);
    HttpFixture fixture(limits);
    const auto socket = connected(fixture);
    socket->setReadBufferSize(1024);
    socket->write(requestFor(-1));
    QTRY_VERIFY(fixture.streams.bytes > 0);
    QTRY_COMPARE(fixture.streams.sources.load(), 0);
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    // A stream without data to send is not stalled.
    const auto quiet = connected(fixture);
    quiet->write(requestFor(-2));
    QVERIFY(receive(*quiet, "open\n").contains("open\n"));
    QTest::qWait(800);
    QCOMPARE(fixture.streams.sources.load(), 1);
}

void TestHttpStream::disconnectReleasesStreamSource()
{
    // The connection ends without a poll of its stream.
    HttpFixture fixture({}, {.parkedRetry = never});
    auto socket = connected(fixture);
    socket->write(requestFor(-2));
    QVERIFY(receive(*socket, "open\n").contains("open\n"));
    socket->abort();
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    fixture.server->wake();
    QTRY_COMPARE(fixture.streams.sources.load(), 0);
}

void TestHttpStream::survivesAbruptDisconnects()
{
    HttpFixture fixture;
    const unsigned seed = std::random_device()();
    qInfo("seed %u", seed);
    std::mt19937 random(seed);
    for (int round = 0; round < 600; ++round) {
        const auto socket = connected(fixture);
        const int kinds[] = {-1, -2, -3, 5, 200};
        socket->write(requestFor(kinds[random() % 5]));
        socket->flush();
        for (unsigned turns = random() % 4; turns > 0; --turns)
            QCoreApplication::processEvents(QEventLoop::AllEvents, 2);
        if (random() % 4 == 0)
            fixture.server->wake();
        socket->abort();
    }
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    QTRY_COMPARE(fixture.streams.sources.load(), 0);
    QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").contains("\"static\""));
}

void TestHttpStream::drainClosesEndlessStreams()
{
    HttpFixture fixture;
    QSignalSpy drained(fixture.server.get(), &http::Server::drained);
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < 20; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write(requestFor(-2));
        QVERIFY(receive(*sockets.back(), "open\n").contains("open\n"));
    }
    fixture.server->beginDrain(never);
    for (const auto &socket : sockets)
        QVERIFY(receive(*socket, "0\r\n\r\n").endsWith("0\r\n\r\n"));
    QTRY_COMPARE(drained.count(), 1);
}

void TestHttpStream::drainLetsFiniteStreamsFinish()
{
    HttpFixture fixture;
    QSignalSpy drained(fixture.server.get(), &http::Server::drained);
    const auto socket = connected(fixture);
    // Larger than the kernel's buffers, so the stream is still running when the drain begins.
    socket->setReadBufferSize(1024);
    socket->write(requestFor(2000));
    QTRY_VERIFY(fixture.streams.bytes > 0);
    fixture.server->beginDrain(never);
    socket->setReadBufferSize(0);
    const QByteArray response = receive(*socket, "\r\n0\r\n\r\n");
    QVERIFY(dechunked(response) == expectedBody(2000));
    QTRY_COMPARE(drained.count(), 1);
}

void TestHttpStream::waitingStreamsNeedNoExtraThreads()
{
    // All requests may arrive before a worker takes one. A shorter queue would refuse the last.
    HttpFixture fixture({}, {.normalQueue = 300});
    const int threads = threadCount();
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (int i = 0; i < 300; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write(requestFor(-2));
    }
    // Some streams are being polled at this moment and do not count as parked.
    QVERIFY(waitUntil([&] { return fixture.server->figures().parked >= 270; }));
    QCOMPARE(threadCount(), threads);
    // Other requests are still served.
    QVERIFY(ask(fixture, "GET /none HTTP/1.1\r\nHost: a\r\n\r\n", "\r\n\r\n").contains(" 204 "));
    fixture.streams.ticks = 1;
    fixture.server->wake();
    for (const auto &socket : sockets)
        QVERIFY(receive(*socket, "tick 1\n").contains("tick 1\n"));
}

void TestHttpStream::destroyingServerReleasesActiveStreams()
{
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    HttpFixture fixture;
    for (int i = 0; i < 20; ++i) {
        sockets.push_back(connected(fixture));
        sockets.back()->write(requestFor(i % 2 ? -1 : -2));
    }
    QTRY_COMPARE(fixture.streams.sources.load(), 20);
    fixture.server.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    QTRY_COMPARE(fixture.streams.sources.load(), 0);
}

QTEST_GUILESS_MAIN(TestHttpStream)
#include "tst_http_stream.moc"
