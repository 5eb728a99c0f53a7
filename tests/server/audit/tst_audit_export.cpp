// Export of the audit trail as NDJSON: every row once, oldest first. An incomplete export is
// recognizable.
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/await_events.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/audit_reads.h"
#include "tests/support/services/own_cluster.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpSocket>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString path = u"/api/v1/audit-events"_s;

void addRows(const BrokerFixture &fixture, int count, const QByteArray &time = "clock_timestamp()")
{
    fixture.sql(
        "INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata, "
        "occurred_at) SELECT 'system', 'test.row', 'test:' || n, 'success', "
        "gen_random_uuid(), jsonb_build_object('n', n), " +
        time + " FROM generate_series(1, " + QByteArray::number(count) + ") n");
}

/// Adds rows with times in 2025.
void addOldRows(const BrokerFixture &fixture, int count)
{
    fixture.sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
                "occurred_at) SELECT 'system', 'test.old', 'test:x', 'success', gen_random_uuid(), "
                "timestamptz '2025-06-01T00:00:00Z' + n * interval '1 second' FROM "
                "generate_series(1, " +
                QByteArray::number(count) + ") n");
}

Reply exported(BrokerFixture &fixture, const QString &query = {},
               const QString &name = u"auditor"_s)
{
    return fixture.call("GET", path + query, name, {},
                        {{"Accept"_ba, "application/json;q=0.5, Application/X-NDJSON"_ba}});
}

std::vector<QJsonObject> linesOf(const Reply &reply)
{
    std::vector<QJsonObject> lines;
    if (reply.body.isEmpty())
        return lines;
    if (!reply.body.endsWith('\n'))
        qFatal("the last line is not whole");
    for (const QByteArray &line : reply.body.chopped(1).split('\n')) {
        const QJsonDocument document = QJsonDocument::fromJson(line);
        if (!document.isObject())
            qFatal("no object: %s", line.constData());
        lines.push_back(document.object());
    }
    return lines;
}

std::vector<int> numbersOf(const std::vector<QJsonObject> &lines)
{
    std::vector<int> numbers;
    for (const QJsonObject &line : lines)
        numbers.push_back(line.value("metadata"_L1).toObject().value("n"_L1).toInt());
    return numbers;
}

std::vector<int> upTo(int first, int last)
{
    std::vector<int> numbers;
    for (int number = first; number <= last; ++number)
        numbers.push_back(number);
    return numbers;
}

} // namespace

class TestAuditExport : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Exports wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void exportsEachEventOnceOldestFirst()
    {
        BrokerFixture fixture;
        addRows(fixture, 1234);
        const Reply reply = exported(fixture, u"?action=test.row"_s);
        QCOMPARE(reply.status, 200);
        QCOMPARE(reply.header("content-type"), "application/x-ndjson"_ba);
        const auto lines = linesOf(reply);
        QCOMPARE(numbersOf(lines), upTo(1, 1234));
        const QJsonObject &row = lines.front();
        QCOMPARE(row.value("actor"_L1).toString(), u"system"_s);
        QCOMPARE(row.value("resource"_L1).toString(), u"test:1"_s);
        QVERIFY(!row.value("id"_L1).toString().isEmpty());
        QVERIFY(!row.value("position"_L1).toString().isEmpty());
        QVERIFY(row.value("occurred_at"_L1).toString().endsWith(u'Z'));
        // An export without a filter has all rows, also those of rejected calls.
        (void)fixture.get(path, u"nobody"_s);
        const int all = fixture.count("audit_events");
        QCOMPARE(int(linesOf(exported(fixture)).size()), all);
    }

    void exportFiltersMatchListFilters()
    {
        BrokerFixture fixture;
        const QString id = fixture.submitPatch();
        addRows(fixture, 3);
        for (const QString &query :
             {u"?resource=request:"_s + id, u"?correlation_id="_s + id, u"?actor=system"_s,
              u"?since=2020-01-01T00:00:00Z&until=2020-01-02T00:00:00Z"_s, u"?resource=test:2"_s}) {
            auto listed = fixture.get(path + query, u"auditor"_s).json().toArray();
            QStringList expected;
            for (const QJsonValue &row : listed)
                expected.prepend(row.toObject().value("id"_L1).toString());
            QStringList got;
            for (const QJsonObject &line : linesOf(exported(fixture, query)))
                got.append(line.value("id"_L1).toString());
            QCOMPARE(got.toList(), expected);
        }
    }

    void cursorResumesExportAfterLimit()
    {
        BrokerFixture fixture;
        addRows(fixture, 1000);
        const auto first = linesOf(exported(fixture, u"?action=test.row&limit=345"_s));
        QCOMPARE(numbersOf(first), upTo(1, 345));
        const QString cursor = first.back().value("position"_L1).toString();
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row&cursor="_s + cursor))),
                 upTo(346, 1000));
        const auto last = linesOf(exported(fixture, u"?action=test.row"_s));
        const QString end = last.back().value("position"_L1).toString();
        QVERIFY(linesOf(exported(fixture, u"?action=test.row&cursor="_s + end)).empty());
        addRows(fixture, 2);
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row&cursor="_s + end))),
                 upTo(1, 2));
    }

    /// Rows are not stored in the order of their times: a transaction that starts first can end
    /// last.
    void timeRangeIncludesRowsInsertedOutOfOrder()
    {
        BrokerFixture fixture;
        // More rows than one search step examines (5,000), so that the export looks up the position
        // of the time range.
        addOldRows(fixture, 6'000);
        const std::vector<int> minutes{30, 10, 59, 0, 20, 60, 15, 40, 61, 5, 29};
        for (std::size_t at = 0; at < minutes.size(); ++at)
            fixture.sql(
                "INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
                "metadata, occurred_at) VALUES ('system', 'test.row', 'test:x', 'success', "
                "gen_random_uuid(), '{\"n\":" +
                QByteArray::number(minutes[at]) +
                "}', timestamptz '2026-01-01T12:00:00Z' + interval '1 minute' * " +
                QByteArray::number(minutes[at]) + ")");
        addOldRows(fixture, 6'000);
        const auto between = [&](const QString &since, const QString &until) {
            return numbersOf(linesOf(exported(
                fixture, u"?since=2026-01-01T%1Z&until=2026-01-01T%2Z"_s.arg(since, until))));
        };
        QCOMPARE(between(u"12:10:00"_s, u"12:30:00"_s), (std::vector<int>{10, 20, 15, 29}));
        QCOMPARE(between(u"12:00:00"_s, u"13:00:00"_s),
                 (std::vector<int>{30, 10, 59, 0, 20, 15, 40, 5, 29}));
        QCOMPARE(between(u"12:00:00.000001"_s, u"13:00:00.000001"_s),
                 (std::vector<int>{30, 10, 59, 20, 60, 15, 40, 5, 29}));
        QCOMPARE(between(u"13:02:00"_s, u"14:00:00"_s), std::vector<int>());
        QCOMPARE(
            numbersOf(linesOf(exported(
                fixture, u"?since=2026-01-01T12:59:00Z&until=2026-01-02T00:00:00Z&limit=2"_s))),
            (std::vector<int>{59, 60}));
    }

    void shortTimeRangeAvoidsFullScan()
    {
        BrokerFixture fixture;
        // Without its bounds, the export would read the rows before the range, or those after it.
        addOldRows(fixture, 15'000);
        addRows(fixture, 10, "'2026-01-01T12:00:00Z'");
        addOldRows(fixture, 10'000);
        fixture.sql("ANALYZE audit_events");
        const Reply reply =
            exported(fixture, u"?since=2026-01-01T00:00:00Z&until=2026-01-02T00:00:00Z"_s);
        QCOMPARE(numbersOf(linesOf(reply)), upTo(1, 10));
        fixture.application.reset();
        // One search step examines 5,000 rows, and may read them again for the filter.
        const qint64 read = test::auditRowsReadSoFar(fixture.db);
        QVERIFY2(read >= 5'000 && read < 11'000, qPrintable(QString::number(read)));
    }

    /// Without statistics, the index of the filter looks like the shortest way to each page.
    void actionFilterDoesNotScanAllMatchingRows()
    {
        BrokerFixture fixture;
        addRows(fixture, 12'000);
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row&limit=600"_s))),
                 upTo(1, 600));
        fixture.application.reset();
        QVERIFY(test::auditRowsReadSoFar(fixture.db) >= 600);
        const QString read = test::sqlValue(test::PostgresFixture::ownerUrl(fixture.db.url),
                                            "SELECT idx_tup_read FROM pg_stat_user_indexes WHERE "
                                            "indexrelname = 'audit_events_by_action'");
        QCOMPARE(read, u"0"_s);
    }

    void invalidQueryOrMissingPermissionIsRejected()
    {
        BrokerFixture fixture;
        for (const QString &query : {u"?limit=0"_s, u"?limit=-1"_s, u"?limit=x"_s, u"?cursor=x"_s,
                                     u"?cursor=1-"_s, u"?since=now"_s, u"?offset=1"_s}) {
            const Reply reply = exported(fixture, query);
            QVERIFY2(reply.status == 400, qPrintable(query));
            QCOMPARE(reply.error(), u"invalid_query"_s);
        }
        QCOMPARE(exported(fixture, {}, u"developer"_s).error(), u"missing_permission"_s);
        QCOMPARE(exported(fixture, {}, {}).status, 401);
        // Clients that do not accept NDJSON get the JSON list.
        QVERIFY(fixture.get(path, u"auditor"_s).json().isArray());
    }

    /// After a restore, a cursor may name an event that is lost. Other events take its place.
    void cursorFromBeforeRestoreOrMoveIsRejected()
    {
        BrokerFixture fixture;
        addRows(fixture, 2);
        const QString last = linesOf(exported(fixture)).back().value("position"_L1).toString();
        const QString passed = last.section(u'-', 0, 0) + u"-999999"_s;
        addRows(fixture, 2);
        for (const QString &cursor : {u"99999999-5"_s, u"99999999-0"_s, passed}) {
            const Reply reply = exported(fixture, u"?cursor="_s + cursor);
            QCOMPARE(reply.status, 400);
            QVERIFY2(reply.body.contains("restored or moved"), reply.body.constData());
        }
        QCOMPARE(exported(fixture, u"?cursor=0-0"_s).body, exported(fixture).body);
    }

    /// The database moves under a running server, twice.
    void eventsFromAnotherClusterBlockExportUntilMigrate()
    {
        BrokerFixture fixture;
        const storage::Database owner({.url = test::PostgresFixture::ownerUrl(fixture.db.url)});
        for (int moves = 1; moves <= 2; ++moves) {
            fixture.sql(
                "INSERT INTO audit_events (xid, actor, action, resource, status, "
                "correlation_id, metadata) "
                "VALUES (sb_position('9000000'), 'system', 'test.row', 'test:x', 'success', "
                "gen_random_uuid(), '{\"n\":0}')");
            addRows(fixture, 2);
            const Reply refused = exported(fixture);
            QCOMPARE(refused.status, 503);
            QVERIFY2(refused.body.contains("sb-server migrate"), refused.body.constData());
            QCOMPARE(storage::Migrator(owner, storage::embeddedMigrations()).apply(), 0);
        }
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row"_s))),
                 (std::vector<int>{0, 1, 2, 0, 1, 2}));
    }

    void exportDoesNotSkipEventsOfOpenTransaction()
    {
        BrokerFixture fixture;
        auto slow = std::make_unique<storage::Transaction>(fixture.db.database.connection());
        slow->execute(u"INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
                      "VALUES ('system', 'test.row', 'test:slow', 'success', gen_random_uuid())"_s);
        addRows(fixture, 2);
        // An export with a cursor ends early, because its reader comes again.
        const Reply before = exported(fixture, u"?action=test.row&cursor=0-0"_s);
        QCOMPARE(before.status, 200);
        QVERIFY(linesOf(before).empty());
        slow->commit();
        slow.reset();
        const auto after = linesOf(exported(fixture, u"?action=test.row"_s));
        QCOMPARE(after.size(), std::size_t(3));
        QCOMPARE(after[0].value("resource"_L1).toString(), u"test:slow"_s);
        fixture.db.database.closeThreadConnection();
    }

    void exportFailsIfOpenTransactionHoldsBackEvents()
    {
        BrokerFixture fixture;
        addOldRows(fixture, 3);
        fixture.tokenOf(u"auditor"_s);
        const test::TestDatabase other;
        storage::Transaction import(other.database.connection());
        (void)import.query(u"SELECT pg_current_xact_id()"_s);
        addRows(fixture, 2);
        for (const QString &query : {u"?action=test.row"_s, u"?since=2026-01-01T00:00:00Z"_s}) {
            const Reply refused = exported(fixture, query);
            QCOMPARE(refused.status, 503);
            QVERIFY2(refused.body.contains("open PostgreSQL transaction"),
                     refused.body.constData());
        }
        // These exports lack nothing.
        for (const QString &query : {u"?action=test.old"_s, u"?until=2026-01-01T00:00:00Z"_s})
            QCOMPARE(linesOf(exported(fixture, query)).size(), std::size_t(3));
        import.commit();
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row"_s))), upTo(1, 2));
    }

    void exportSucceedsIfLimitIsReachedBeforeHeldBackEvents()
    {
        BrokerFixture fixture;
        addRows(fixture, 3);
        QCOMPARE(exported(fixture).status, 200);
        const test::TestDatabase other;
        storage::Transaction import(other.database.connection());
        (void)import.query(u"SELECT pg_current_xact_id()"_s);
        addRows(fixture, 2);
        const Reply reached = exported(fixture, u"?action=test.row&limit=3"_s);
        QCOMPARE(reached.status, 200);
        QCOMPARE(numbersOf(linesOf(reached)), upTo(1, 3));
        QCOMPARE(exported(fixture, u"?action=test.row&limit=4"_s).status, 503);
    }

    void anExportWaitsForAShortTransaction()
    {
        BrokerFixture fixture;
        fixture.tokenOf(u"auditor"_s);
        storage::Transaction brief(fixture.db.database.connection());
        (void)brief.query(u"SELECT pg_current_xact_id()"_s);
        addRows(fixture, 2);
        // The call below runs this thread's event loop.
        const QObject context;
        QTimer::singleShot(500, &context, [&] { brief.commit(); });
        QCOMPARE(numbersOf(linesOf(exported(fixture, u"?action=test.row"_s))), upTo(1, 2));
    }

    void losingPermissionAbortsRunningExport()
    {
        constexpr int rows = 4'000;
        BrokerFixture fixture;
        addRows(fixture, rows);
        const QUrl url(fixture.application->url());
        QTcpSocket socket;
        socket.connectToHost(url.host(), static_cast<quint16>(url.port()));
        socket.write("GET /api/v1/audit-events HTTP/1.1\r\nHost: a\r\nAccept: "
                     "application/x-ndjson\r\nAuthorization: Bearer " +
                     fixture.tokenOf(u"auditor"_s) + "\r\n\r\n");
        // The server asks for each page of 200 rows from this thread's event loop. So the export
        // stands still after its first pages, while the user loses the permission.
        QByteArray received;
        const QDeadlineTimer deadline(test::deadlineMs);
        while (!received.contains("test.row") && !deadline.hasExpired()) {
            test::awaitEvents();
            received += socket.readAll();
        }
        QVERIFY(received.contains("test.row"));
        fixture.sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email LIKE "
                    "'auditor@%')");
        QTRY_VERIFY(
            (received += socket.readAll(), socket.state() == QAbstractSocket::UnconnectedState));
        received += socket.readAll();
        QVERIFY(received.startsWith("HTTP/1.1 200 OK"));
        QVERIFY(!received.endsWith("0\r\n\r\n"));
        QVERIFY(received.count("test.row") < rows);
    }
};

QTEST_GUILESS_MAIN(TestAuditExport)
#include "tst_audit_export.moc"
