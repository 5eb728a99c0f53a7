// SQL of a test that meets other transactions, such as those of a running server.
#include "tests/support/services/postgres_fixture.h"

#include <chrono>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Closes a circle of waits at the first attempt. Only this session looks for deadlocks in time.
const QByteArray victimOfDeadlock = R"(
    SET LOCAL deadlock_timeout = '10ms';
    DO $$ BEGIN
        PERFORM pg_advisory_xact_lock(2);
        IF nextval('attempts') = 1 THEN
            WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))) LOOP
                PERFORM pg_sleep(0.01);
            END LOOP;
        END IF;
        PERFORM pg_advisory_xact_lock(1);
    END $$)";

} // namespace

class TestRunSql : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void deadlockedStatementIsRetried()
    {
        const test::BorrowedDatabase borrowed;
        const QString owner = test::PostgresFixture::ownerUrl(borrowed.url());
        test::runSql(owner, "CREATE SEQUENCE attempts");
        const storage::Database other({.url = owner, .statementTimeout = test::deadlineTime});
        storage::Transaction tx(other.connection());
        tx.query(u"SELECT set_config('deadlock_timeout', '1h', true), pg_advisory_xact_lock(1)"_s);
        std::thread victim([&] { test::runSql(owner, victimOfDeadlock); });
        while (test::sqlValue(owner, "SELECT is_called FROM attempts") != u"t")
            QTest::qWait(5);
        tx.query(u"SELECT pg_advisory_xact_lock(2)"_s);
        tx.commit();
        victim.join();
        QCOMPARE(test::sqlValue(owner, "SELECT last_value FROM attempts"), u"2"_s);
    }
};

QTEST_GUILESS_MAIN(TestRunSql)
#include "tst_run_sql.moc"
