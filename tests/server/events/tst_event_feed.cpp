// The event buffer that all listeners of a server share.
#include "server/events/event_feed.h"
#include "tests/support/services/audit_reads.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::EventPosition;
using services::EventFeed;

namespace {

void addRows(const test::TestDatabase &db, int count, int padding = 0)
{
    test::runSql(test::PostgresFixture::ownerUrl(db.url),
                 "INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
                 "metadata) SELECT 'system', 'test.row', 'test:' || n, 'success', "
                 "gen_random_uuid(), jsonb_build_object('n', n, 'text', repeat('a', " +
                     QByteArray::number(padding) + ")) FROM generate_series(1, " +
                     QByteArray::number(count) + ") n");
}

/// Reads all events after `position` like a listener. Returns their number, or -1 if the order is
/// wrong.
int countBehind(EventFeed &feed, EventPosition position)
{
    int found = 0;
    for (;;) {
        const auto batch = feed.listAfter(position, 200);
        for (const services::SharedEvent &event : batch.events) {
            if (event->audit.metadata.value("n"_L1).toInt() != ++found)
                return -1;
        }
        if (batch.events.empty())
            return found;
        position = batch.upTo;
    }
}

} // namespace

class TestEventFeed : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    /// All new listeners wait for this read, so it must not load events that no listener needs.
    void theFirstListenerDoesNotLoadTheWholeBacklog()
    {
        constexpr int rows = 12'000;
        const test::TestDatabase db;
        const services::AuditLog auditLog;
        const services::UnitOfWork unitOfWork(db.database, auditLog);
        memory::Budget budget;
        EventFeed feed(unitOfWork, budget);
        const EventPosition start = feed.newest();
        addRows(db, rows);
        test::runSql(test::PostgresFixture::ownerUrl(db.url), "ANALYZE audit_events");

        const EventPosition now = feed.newest();
        db.database.closeThreadConnection();
        // The feed keeps 4,000 events in memory.
        const qint64 read = test::auditRowsReadSoFar(db);
        QVERIFY2(read > 0 && read < 5'000, qPrintable(QString::number(read)));

        // Listeners lose no event, whether they started before or start now.
        QCOMPARE(countBehind(feed, start), rows);
        QCOMPARE(countBehind(feed, now), 0);
        addRows(db, 300);
        feed.noteChange();
        QCOMPARE(countBehind(feed, now), 300);
        db.database.closeThreadConnection();
    }

    void cacheOfLargeEventsIsLimitedAndLosesNone()
    {
        constexpr int rows = 100;
        const test::TestDatabase db;
        const services::AuditLog auditLog;
        const services::UnitOfWork unitOfWork(db.database, auditLog);
        memory::Budget budget;
        EventFeed feed(unitOfWork, budget);
        for (int round = 0; round < 6; ++round) {
            const EventPosition start = feed.newest();
            addRows(db, rows, 40'000);
            feed.noteChange();
            QCOMPARE(countBehind(feed, start), rows);
            QVERIFY(budget.used() > 4 * memory::mebibyte && budget.used() <= 16 * memory::mebibyte);
        }
        // This is too much for one refresh, so the listener is served from the database.
        const EventPosition start = feed.newest();
        addRows(db, 4 * rows, 40'000);
        feed.noteChange();
        QCOMPARE(countBehind(feed, start), 4 * rows);
        db.database.closeThreadConnection();
    }
};

QTEST_GUILESS_MAIN(TestEventFeed)
#include "tst_event_feed.moc"
