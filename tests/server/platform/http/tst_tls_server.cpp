// The TLS listener: protocol versions, dropped peers, and replacement of the certificate.
#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/server_loop.h"

#include <QProcess>
#include <QSslKey>
#include <QTest>

using namespace sb;
using namespace sb::test;

namespace {

const QByteArray getStatic = "GET /static HTTP/1.1\r\nHost: a\r\n\r\n"_ba;

QSslConfiguration serverTls()
{
    static const QSslConfiguration tls = tlsOf(authority().issueLocal());
    return tls;
}

/// Returns the output of `openssl s_client`. The server runs in this thread, so its event loop must
/// continue.
QByteArray openssl(const HttpFixture &fixture, const QStringList &arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(u"openssl"_s,
                  QStringList{u"s_client"_s, u"-connect"_s, u"127.0.0.1:%1"_s.arg(fixture.port())} +
                      arguments);
    process.closeWriteChannel();
    QElapsedTimer timer;
    timer.start();
    while (process.state() != QProcess::NotRunning && timer.elapsed() < deadlineMs)
        awaitEvents();
    return process.readAll();
}

} // namespace

class TestTlsServer : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:
    void acceptsOnlyTls12And13_data();
    void acceptsOnlyTls12And13();
    void weakCiphersAreRefused();
    void speaksHttp11Only();
    void doesNotRenegotiate();
    void servesGetAndPostRequestsOverTls();
    void sendsHstsOnlyOverTls();
    void streamsResponsesOverTls();
    void errorResponseArrivesDespiteUnreadBody();
    void sendsCloseNotifyBeforeClosing();
    void plainHttpIsDropped();
    void stalledHandshakesTimeOut();
    void handshakeFloodEvictsOnlyUnfinishedHandshakes();
    void newConnectionsGetReloadedCertificate();
    void certificateChangeUnderLoadDropsNoConnection();
    void drainCompletesDespiteUnfinishedHandshake();
};

void TestTlsServer::acceptsOnlyTls12And13_data()
{
    QTest::addColumn<QString>("flag");
    QTest::addColumn<QByteArray>("expectedVersion");
    QTest::newRow("1.3") << u"-tls1_3"_s << "TLSv1.3"_ba;
    QTest::newRow("1.2") << u"-tls1_2"_s << "TLSv1.2"_ba;
    QTest::newRow("1.1") << u"-tls1_1"_s << ""_ba;
    QTest::newRow("1.0") << u"-tls1"_s << ""_ba;
}

void TestTlsServer::acceptsOnlyTls12And13()
{
    QFETCH(QString, flag);
    QFETCH(QByteArray, expectedVersion);
    const HttpFixture fixture({}, {}, serverTls());
    const QByteArray output =
        openssl(fixture, {flag, u"-cipher"_s, u"DEFAULT:@SECLEVEL=0"_s, u"-brief"_s});
    if (expectedVersion.isEmpty())
        QVERIFY2(!output.contains("CONNECTION ESTABLISHED"), output.constData());
    else
        QVERIFY2(output.contains("Protocol version: " + expectedVersion), output.constData());
}

void TestTlsServer::weakCiphersAreRefused()
{
    const HttpFixture fixture({}, {}, serverTls());
    for (const QString &cipher : {u"AES128-GCM-SHA256"_s, u"ECDHE-ECDSA-AES128-SHA"_s,
                                  u"DHE-RSA-AES128-GCM-SHA256"_s, u"NULL"_s}) {
        const QByteArray output =
            openssl(fixture, {u"-tls1_2"_s, u"-cipher"_s, cipher + u":@SECLEVEL=0"_s, u"-brief"_s});
        QVERIFY2(!output.contains("CONNECTION ESTABLISHED"), output.constData());
    }
    const QByteArray good = openssl(
        fixture, {u"-tls1_2"_s, u"-cipher"_s, u"ECDHE-ECDSA-AES128-GCM-SHA256"_s, u"-brief"_s});
    QVERIFY2(good.contains("CONNECTION ESTABLISHED"), good.constData());
}

void TestTlsServer::speaksHttp11Only()
{
    const HttpFixture fixture({}, {}, serverTls());
    QSslConfiguration tls = clientTls();
    tls.setAllowedNextProtocols({"h2"_ba, "http/1.1"_ba});
    const auto socket = handshaken(fixture.port(), tls);
    QVERIFY(socket);
    QCOMPARE(socket->sslConfiguration().nextNegotiatedProtocol(), "http/1.1"_ba);
}

/// A renegotiation costs the server a full handshake and the client very little. OpenSSL 3 rejects
/// it by default.
void TestTlsServer::doesNotRenegotiate()
{
    const HttpFixture fixture({}, {}, serverTls());
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(u"openssl"_s, {u"s_client"_s, u"-connect"_s,
                                 u"127.0.0.1:%1"_s.arg(fixture.port()), u"-tls1_2"_s});
    QByteArray output;
    const auto outputContains = [&](const char *text) {
        output += process.readAll();
        return output.contains(text);
    };
    QTRY_VERIFY(outputContains("Verify return code"));
    process.write("R\n");
    QTRY_VERIFY(outputContains("no renegotiation"));
    process.kill();
    process.waitForFinished(deadlineMs);
}

void TestTlsServer::servesGetAndPostRequestsOverTls()
{
    const HttpFixture fixture({}, {}, serverTls());
    QVERIFY(fixture.server->url().startsWith(u"https://127.0.0.1:"_s));
    const auto socket = connected(fixture);
    for (int i = 0; i < 3; ++i) {
        socket->write(getStatic);
        QVERIFY(receive(*socket, "}").contains("\"static\""));
        socket->write("POST /api/v1/echo/7 HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhi");
        QVERIFY(receive(*socket, "hi").endsWith("7|hi"));
    }
}

void TestTlsServer::sendsHstsOnlyOverTls()
{
    const HttpFixture secure({}, {}, serverTls());
    const HttpFixture plain;
    for (const QByteArray &request : {getStatic, "GET /static HTTP/1.1\r\n\r\n"_ba}) {
        QVERIFY(ask(secure, request, "}")
                    .toLower()
                    .contains("strict-transport-security: max-age=31536000\r\n"));
        QVERIFY(!ask(plain, request, "}").toLower().contains("strict-transport-security"));
    }
}

void TestTlsServer::streamsResponsesOverTls()
{
    const HttpFixture fixture({}, {}, serverTls());
    const QByteArray chunked =
        ask(fixture, "GET /stream/40 HTTP/1.1\r\nHost: a\r\n\r\n", "\r\n0\r\n\r\n");
    QVERIFY(chunked.endsWith("\r\n0\r\n\r\n"));
    QVERIFY(chunked.size() > 40 * 16 * 1024);
    // With HTTP/1.0, only a proxy gets a stream that has an end.
    const QByteArray old = ask(fixture, "GET /stream/40 HTTP/1.0\r\nHost: a\r\n\r\n", "never");
    QVERIFY(old.startsWith("HTTP/1.1 400"));
    QVERIFY(old.contains("proxy_http_version 1.1"));
    QVERIFY(ask(fixture, "GET /stream/40 HTTP/1.0\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n", "never")
                .endsWith("\r\n0\r\n\r\n"));
    QVERIFY(ask(fixture, "GET /stream/-1 HTTP/1.0\r\n\r\n", "\r\n\r\n").startsWith("HTTP/1.1 200"));
}

void TestTlsServer::errorResponseArrivesDespiteUnreadBody()
{
    http::Limits limits;
    limits.linger = limits.maxLinger = Milliseconds(500);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, serverTls());
    const QByteArray response =
        ask(fixture,
            "POST /api/v1/echo/1 HTTP/1.1\r\nHost: a\r\nAuthorization: bad\r\n"
            "Content-Length: 2000000\r\n\r\n" +
                QByteArray(2'000'000, 'x'),
            "never");
    QVERIFY2(response.startsWith("HTTP/1.1 401"), response.left(100).constData());
    QVERIFY(response.contains("\"error\":\"unauthenticated\""));
}

void TestTlsServer::sendsCloseNotifyBeforeClosing()
{
    const HttpFixture fixture({.linger = never}, {}, serverTls());
    const auto socket = connected(fixture);
    socket->write("GET /static HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    QVERIFY(receive(*socket, "never").endsWith("{\"static\":1}"));
    QTRY_COMPARE(socket->state(), QAbstractSocket::UnconnectedState);
    // OpenSSL 3 reports an error when a connection ends without close_notify.
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(u"openssl"_s,
                  {u"s_client"_s, u"-connect"_s, u"127.0.0.1:%1"_s.arg(fixture.port()),
                   u"-ign_eof"_s, u"-quiet"_s});
    process.write("GET /static HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    QTRY_COMPARE(process.state(), QProcess::NotRunning);
    const QByteArray output = process.readAll();
    QVERIFY2(output.contains("{\"static\":1}"), output.constData());
    QVERIFY2(!output.contains("unexpected eof"), output.constData());
}

void TestTlsServer::plainHttpIsDropped()
{
    const HttpFixture fixture({}, {}, serverTls());
    const auto socket = mutelyConnected(fixture);
    socket->write(getStatic);
    const QByteArray response = receive(*socket, "never");
    QVERIFY(!response.contains("HTTP/"));
    QCOMPARE(fixture.handled.load(), 0);
    QTRY_COMPARE(fixture.server->figures().failedHandshakes, quint64(1));
    QTRY_COMPARE(fixture.server->figures().connections, 0);
}

void TestTlsServer::stalledHandshakesTimeOut()
{
    http::Limits limits;
    limits.handshake = Milliseconds(300);
    limits.sweep = Milliseconds(50);
    const HttpFixture fixture(limits, {}, serverTls());
    const auto mute = mutelyConnected(fixture);
    const auto half = mutelyConnected(fixture);
    half->write(QByteArray::fromHex("160301"));
    QTRY_COMPARE(fixture.server->figures().failedHandshakes, quint64(2));
    QTRY_COMPARE(fixture.server->figures().connections, 0);
    QCOMPARE(fixture.server->figures().handshakes, 0);
}

void TestTlsServer::handshakeFloodEvictsOnlyUnfinishedHandshakes()
{
    http::Limits limits;
    limits.handshakes = 20;
    limits.connections = 30;
    limits.handshake = never;
    const HttpFixture fixture(limits, {}, serverTls());
    std::vector<std::unique_ptr<QTcpSocket>> mute;
    for (int i = 0; i < 200; ++i)
        mute.push_back(mutelyConnected(fixture));
    QVERIFY(ask(fixture, getStatic).contains("\"static\""));
    QVERIFY(fixture.server->figures().handshakes <= 20);
    // A connection with a finished handshake is not dropped in favour of unfinished ones.
    const auto through = connected(fixture);
    through->write(getStatic);
    QVERIFY(receive(*through, "}").contains("\"static\""));
    for (int i = 0; i < 50; ++i)
        mute.push_back(mutelyConnected(fixture));
    through->write(getStatic);
    QVERIFY(receive(*through, "}").contains("\"static\""));
    QCOMPARE(fixture.server->figures().refusedConnections, quint64(0));
}

void TestTlsServer::newConnectionsGetReloadedCertificate()
{
    const HttpFixture fixture({}, {}, serverTls());
    const auto before = handshaken(fixture.port(), clientTls());
    QVERIFY(before);
    const QSslCertificate first = before->peerCertificate();
    fixture.server->setTls(tlsOf(authority().issueLocal()));
    const auto after = handshaken(fixture.port(), clientTls());
    QVERIFY(after);
    QVERIFY(after->peerCertificate() != first);
    for (QSslSocket *socket : {before.get(), after.get()}) {
        socket->write(getStatic);
        QVERIFY(receive(*socket, "}").contains("\"static\""));
    }
}

void TestTlsServer::certificateChangeUnderLoadDropsNoConnection()
{
    const HttpFixture fixture({}, {}, serverTls());
    std::vector<std::unique_ptr<QTcpSocket>> kept;
    for (int i = 0; i < 10; ++i)
        kept.push_back(connected(fixture));
    const std::array<QSslConfiguration, 2> both{tlsOf(authority().issueLocal()), serverTls()};
    for (std::size_t round = 0; round < 20; ++round) {
        for (const auto &socket : kept)
            socket->write(getStatic);
        // The answers are still being sent while another connection is in its handshake.
        QSslSocket fresh;
        fresh.setSslConfiguration(clientTls());
        fresh.connectToHostEncrypted(u"127.0.0.1"_s, fixture.port());
        QCoreApplication::processEvents(QEventLoop::AllEvents, 5);
        fixture.server->setTls(both[round % 2]);
        for (const auto &socket : kept)
            QVERIFY(receive(*socket, "}").contains("\"static\""));
        QTRY_VERIFY(fresh.isEncrypted());
        fresh.write(getStatic);
        QVERIFY(receive(fresh, "}").contains("\"static\""));
    }
}

void TestTlsServer::drainCompletesDespiteUnfinishedHandshake()
{
    HttpFixture fixture({}, {}, serverTls());
    const auto mute = mutelyConnected(fixture);
    const auto idle = connected(fixture);
    QTRY_COMPARE(fixture.server->figures().connections, 2);
    QTRY_COMPARE(fixture.server->figures().handshakes, 1);
    bool isDrained = false;
    QObject::connect(fixture.server.get(), &http::Server::drained, [&] { isDrained = true; });
    fixture.server->beginDrain(never);
    QTRY_VERIFY(isDrained);
}

QTEST_GUILESS_MAIN(TestTlsServer)
#include "tst_tls_server.moc"
