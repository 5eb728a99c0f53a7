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

    static std::unique_ptr<QTcpSocket> slowReader(const HttpFixture &fixture,
                                                  const QByteArray &head)
    {
        auto reader = connected(fixture);
        reader->setReadBufferSize(1024);
        const std::size_t before = fixture.log.size();
        reader->write(head + "Host: a\r\n\r\n");
        if (!QTest::qWaitFor([&] { return fixture.log.size() > before; }, 60'000))
            qFatal("the server did not respond");
        return reader;
    }

    static bool readsAll(QTcpSocket &reader)
    {
        reader.setReadBufferSize(0);
        return receive(reader, "}").endsWith('}');
    }

    static QByteArray upload(const QByteArray &path, qsizetype bytes)
    {
        return "POST " + path + " HTTP/1.1\r\nHost: a\r\nAuthorization: good\r\nContent-Length: " +
               QByteArray::number(bytes) + "\r\n\r\n" + QByteArray(bytes, 'a');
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
        while (readers.size() < 4)
            readers.push_back(slowReader(fixture, "GET /large/40 HTTP/1.1\r\n"));
        QTRY_COMPARE(figures().droppedConnections, quint64(1));
        QVERIFY(figures().budgetBytesUsed > 120 * mebibyte &&
                figures().budgetBytesUsed < 128 * mebibyte);
        QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").startsWith("HTTP/1.1 200"));

        // The kernel decides which of the earlier readers made progress last.
        QVERIFY(readsAll(*readers.back()));
        readers.pop_back();
        QCOMPARE(
            std::ranges::count_if(readers, [](const auto &reader) { return readsAll(*reader); }),
            2);
        QTRY_VERIFY(figures().budgetBytesUsed < mebibyte);
    }

    void secretValueIsDroppedLast()
    {
        const HttpFixture fixture;
        memory::Claim others(*fixture.budget);
        others.resize(200 * mebibyte);
        const auto secret = slowReader(fixture, "GET /large/1 HTTP/1.1\r\nX-Secret: 1\r\n");
        const auto list = slowReader(fixture, "GET /large/40 HTTP/1.1\r\n");
        QTRY_COMPARE(fixture.server->figures().droppedConnections, quint64(1));
        QVERIFY(readsAll(*secret) && !readsAll(*list));
    }

    void callsThatWaitForAWorkerDoNotGetOthersDropped()
    {
        const HttpFixture fixture({.guaranteedConnectionBytes = 2 * mebibyte});
        memory::Claim others(*fixture.budget);
        others.resize(200 * mebibyte);
        std::vector<std::unique_ptr<QTcpSocket>> waiting;
        while (fixture.server->figures().budgetBytesUsed < 203 * mebibyte) {
            waiting.push_back(connected(fixture));
            waiting.back()->write("GET /wait/600000 HTTP/1.1\r\nHost: a\r\nX-Pad: " +
                                  QByteArray(7000, 'a') + "\r\n\r\n");
            QTRY_COMPARE(fixture.server->figures().parked, std::ssize(waiting));
        }
        const auto reader = slowReader(fixture, "GET /large/1 HTTP/1.1\r\n");
        QVERIFY(ask(fixture, "GET /static HTTP/1.1\r\nHost: a\r\n\r\n").startsWith("HTTP/1.1 200"));
        QVERIFY(readsAll(*reader));
    }

    void onlyAnAgentsJobCallsSkipTheLine()
    {
        const HttpFixture fixture;
        memory::Claim first(*fixture.budget);
        memory::Claim second(*fixture.budget);
        QVERIFY(first.growInTurn(200 * mebibyte) && second.growInTurn(3 * mebibyte));
        QVERIFY(ask(fixture, upload("/reserved", 900'000), " reserved").startsWith("HTTP/1.1 200"));
        QVERIFY(ask(fixture, upload("/report", 900'000)).startsWith("HTTP/1.1 5"));
    }

    void tlsConnectionIsClosedAfterALargeUpload()
    {
        const HttpFixture fixture({}, {}, tlsIf(true));
        const auto sender = connected(fixture);
        sender->write(upload("/report", 200'000));
        QVERIFY(receive(*sender, " reported").toLower().contains("connection: close"));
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
        sender->write(upload("/reserved", 100'000));
        QVERIFY(receive(*sender, " reserved").startsWith("HTTP/1.1 200"));
        QTRY_COMPARE(fixture.server->figures().budgetBytesUsed / 1000, 100);
        sender->abort();
        QTRY_COMPARE(fixture.server->figures().budgetBytesUsed, 0);
    }
};

QTEST_GUILESS_MAIN(TestSlowClients)
#include "tst_slow_clients.moc"
