// Unsent responses count toward the memory budget, and slow clients make room when it's full.
#include "tests/server/platform/http/http_fixture.h"
#include "tests/support/server_loop.h"

#include <QTest>

using namespace sb;
using namespace sb::test;
using memory::mebibyte;

class TestSlowClients : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private:
    static std::optional<QSslConfiguration> tlsIf(bool isTls)
    {
        return isTls ? std::optional(tlsOf(authority().issueLocal())) : std::nullopt;
    }

private Q_SLOTS:

    void oldestSlowReaderIsDroppedWhenBudgetIsFull_data()
    {
        QTest::addColumn<bool>("isTls");
        QTest::newRow("plain") << false;
        QTest::newRow("TLS") << true;
    }

    void oldestSlowReaderIsDroppedWhenBudgetIsFull()
    {
        QFETCH(bool, isTls);
        const HttpFixture fixture({}, {}, tlsIf(isTls));
        const auto figures = [&] { return fixture.server->figures(); };
        std::vector<std::unique_ptr<QTcpSocket>> readers;
        for (std::size_t count = 1; count <= 4; ++count) {
            QTcpSocket &reader = *readers.emplace_back(connected(fixture));
            reader.setReadBufferSize(1024);
            reader.write("GET /large/40 HTTP/1.1\r\nHost: a\r\n\r\n");
            QTRY_COMPARE(fixture.log.size(), count);
        }
        QTRY_COMPARE(figures().droppedConnections, quint64(1));
        QVERIFY(figures().budgetBytesUsed > 120 * mebibyte &&
                figures().budgetBytesUsed < 128 * mebibyte);
        QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").startsWith("HTTP/1.1 200"));

        for (const auto &reader : readers) {
            reader->setReadBufferSize(0);
            const QByteArray response = receive(*reader, "}");
            QCOMPARE(response.endsWith('}') && response.size() > 40 * mebibyte,
                     reader != readers.front());
        }
        QTRY_VERIFY(figures().budgetBytesUsed < mebibyte);
    }

    void unfinishedRequestsCountTowardBudget()
    {
        const HttpFixture fixture;
        const auto sender = connected(fixture);
        sender->write("POST /api/v1/echo/a HTTP/1.1\r\nHost: a\r\nContent-Length: 60000\r\n\r\n" +
                      QByteArray(50'000, 'a'));
        QTRY_VERIFY(fixture.server->figures().budgetBytesUsed >= 150'000);
        sender->abort();
        QTRY_COMPARE(fixture.server->figures().budgetBytesUsed, 0);
    }

    /// OpenSSL keeps its buffers for as long as the connection is open.
    void idleTlsConnectionStillCountsItsLargestUpload()
    {
        const HttpFixture fixture({}, {}, tlsIf(true));
        const auto sender = connected(fixture);
        sender->write("POST /reserved HTTP/1.1\r\nHost: a\r\nAuthorization: "
                      "good\r\nContent-Length: 200000\r\n\r\n" +
                      QByteArray(200'000, 'a'));
        QVERIFY(receive(*sender, " reserved").startsWith("HTTP/1.1 200"));
        QTRY_COMPARE(fixture.server->figures().budgetBytesUsed / 1000, 200);
        sender->abort();
        QTRY_COMPARE(fixture.server->figures().budgetBytesUsed, 0);
    }
};

QTEST_GUILESS_MAIN(TestSlowClients)
#include "tst_slow_clients.moc"
