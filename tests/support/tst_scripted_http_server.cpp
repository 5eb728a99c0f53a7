// The scripted server must cause no warning of Qt, because each one fails a test of the console.
#include "tests/support/fakes/scripted_http_server.h"

#include <QRegularExpression>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestScriptedHttpServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aResponseForAClosedConnectionIsDropped()
    {
        QTest::failOnWarning(QRegularExpression(u"."_s));
        const test::ScriptedHttpServer server([](const test::ScriptedRequest &request) {
            return test::ScriptedResponse{.cut = request.target == "/cut"};
        });
        QTcpSocket socket;
        socket.connectToHost(server.url().host(), static_cast<quint16>(server.url().port()));
        // In one write, so that the second response is queued before the connection closes.
        socket.write("GET /cut HTTP/1.1\r\n\r\nGET /next HTTP/1.1\r\n\r\n");
        QTRY_COMPARE(socket.state(), QAbstractSocket::UnconnectedState);
        QCOMPARE(server.requests().size(), std::size_t{2});
        QCOMPARE(socket.readAll(), QByteArray());
    }
};

QTEST_GUILESS_MAIN(TestScriptedHttpServer)
#include "tst_scripted_http_server.moc"
