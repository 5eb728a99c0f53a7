// Exports many rows in bounded memory to a slow reader. The reader runs in the server's process, so
// the measured memory includes both.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/process_memory.h"
#include "tests/support/sanitized.h"
#include "tests/support/services/own_cluster.h"

#include <QElapsedTimer>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

class TestAuditExportSize : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Exports wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void memoryStaysBounded()
    {
        bool isNumber = false;
        const int rows = qEnvironmentVariableIntValue("SB_TEST_EXPORT_ROWS", &isNumber);
        const bool isLong = isNumber || test::isLongRun();
        const int wanted = isNumber ? rows : isLong ? 200'000 : 20'000;
        // Few large rows need as much memory as many small ones, and less time.
        const int textSize = isLong ? 100 : 4'000;
        BrokerFixture fixture;
        fixture.sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
                    "metadata) SELECT 'system', 'test.row', 'test:' || n, 'success', "
                    "gen_random_uuid(), jsonb_build_object('n', n, 'text', repeat('x', " +
                    QByteArray::number(textSize) +
                    ")) FROM "
                    "generate_series(1, " +
                    QByteArray::number(wanted) + ") n");
        const QByteArray token = fixture.tokenOf(u"auditor"_s);
        const qint64 before = test::residentKib();
        const QUrl url(fixture.application->url());
        QTcpSocket socket;
        socket.setReadBufferSize(64 * 1024);
        socket.connectToHost(url.host(), static_cast<quint16>(url.port()));
        socket.write("GET /api/v1/audit-events?action=test.row HTTP/1.0\r\nHost: a\r\nAccept: "
                     "application/x-ndjson\r\nAuthorization: Bearer " +
                     token + "\r\n\r\n");
        QElapsedTimer timer;
        timer.start();
        qint64 bytes = 0;
        qint64 lines = 0;
        qint64 most = 0;
        QByteArray begin;
        while (socket.state() != QAbstractSocket::UnconnectedState || socket.bytesAvailable() > 0) {
            QCoreApplication::processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents);
            const QByteArray received = socket.readAll();
            begin += received.left(500 - begin.size());
            bytes += received.size();
            lines += received.count('\n');
            most = std::max(most, test::residentKib() - before);
        }
        qInfo("%lld lines, %lld MiB in %lld s; grown by %lld KiB at most",
              static_cast<long long>(lines), static_cast<long long>(bytes >> 20),
              static_cast<long long>(timer.elapsed() / 1000), static_cast<long long>(most));
        QVERIFY2(lines > wanted, (begin + QByteArray::number(lines) + " lines").constData());
        QVERIFY(lines < wanted + 20);
        QVERIFY2(most < (test::isSanitized ? 1024 : 64) * 1024,
                 QByteArray::number(most).constData());
        // The export is larger than the memory limit.
        QVERIFY(bytes / 1024 > 64 * 1024);
    }
};

QTEST_GUILESS_MAIN(TestAuditExportSize)
#include "tst_audit_export_size.moc"
