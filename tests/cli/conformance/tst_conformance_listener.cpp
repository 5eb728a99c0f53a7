// HTTP server of the conformance test, with valid and invalid requests.
#include "cli/conformance/http_listener.h"

#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::cli::conformance;

class TestConformanceListener : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void fragmentedRequestBodiesAreReassembled_data()
    {
        QTest::addColumn<QByteArray>("head");
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("none") << QByteArray() << QByteArray() << QByteArray();
        QTest::newRow("with a length") << "Content-Length: 5\r\n"_ba
                                       << "hello"_ba
                                       << "hello"_ba;
        QTest::newRow("in chunks") << "Transfer-Encoding: chunked\r\n"_ba
                                   << "3\r\nhel\r\n2;x=y\r\nlo\r\n0\r\n\r\n"_ba
                                   << "hello"_ba;
        QTest::newRow("with a trailer") << "transfer-encoding: Chunked\r\n"_ba
                                        << "5\r\nhello\r\n0\r\nA: b\r\n\r\n"_ba
                                        << "hello"_ba;
    }

    void fragmentedRequestBodiesAreReassembled()
    {
        QFETCH(QByteArray, head);
        QFETCH(QByteArray, sent);
        QFETCH(QByteArray, body);
        std::vector<PlainRequest> seen;
        HttpListener listener([&](const PlainRequest &request) {
            seen.push_back(request);
            return PlainResponse{.status = 204};
        });
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, listener.listen());
        QVERIFY(socket.waitForConnected(sb::test::deadlineMs));
        const QByteArray whole = "POST /a HTTP/1.1\r\n" + head + "\r\n" + sent;
        // Sent byte by byte and twice, so that leftovers of the first request would break the
        // second.
        for (const char byte : whole + whole) {
            socket.write(&byte, 1);
            socket.flush();
            QCoreApplication::processEvents();
        }
        QTRY_COMPARE(seen.size(), 2U);
        for (const PlainRequest &request : seen) {
            QCOMPARE(request.method, "POST"_ba);
            QCOMPARE(request.body, body);
        }
    }

    void aMalformedRequestIsReported_data()
    {
        QTest::addColumn<QByteArray>("sent");
        const QByteArray line = "POST /a HTTP/1.1\r\n";
        QTest::newRow("an unknown coding") << line + "Transfer-Encoding: gzip\r\n\r\n";
        QTest::newRow("a length that is none") << line + "Content-Length: x\r\n\r\n";
        QTest::newRow("too long") << line + "Content-Length: 99999999\r\n\r\n";
        QTest::newRow("a chunk that is none") << line + "Transfer-Encoding: chunked\r\n\r\nx\r\n";
    }

    void aMalformedRequestIsReported()
    {
        QFETCH(QByteArray, sent);
        int reported = 0;
        HttpListener listener([&](const PlainRequest &request) {
            reported += request.method.isEmpty() ? 1 : 100;
            return PlainResponse{.status = 400};
        });
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, listener.listen());
        QVERIFY(socket.waitForConnected(sb::test::deadlineMs));
        socket.write(sent);
        QTRY_COMPARE(socket.state(), QTcpSocket::UnconnectedState);
        QVERIFY(socket.readAll().startsWith("HTTP/1.1 400 "));
        QCOMPARE(reported, 1);
    }
};

QTEST_GUILESS_MAIN(TestConformanceListener)
#include "tst_conformance_listener.moc"
