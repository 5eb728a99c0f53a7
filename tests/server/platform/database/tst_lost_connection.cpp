// When one PostgreSQL process is killed, PostgreSQL closes all connections and restarts. The next
// transaction must not fail because of the old connection.
#include "server/platform/database/database.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"

#include <signal.h>
#include <vector>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Access;
using storage::Database;
using storage::Transaction;

namespace {

const QString backendPid = u"SELECT pg_backend_pid() AS n"_s;

qint64 numberOf(const Database &database, const QString &sql, Access access = Access::ReadWrite)
{
    Transaction tx(database.connection(), access);
    const qint64 number = tx.queryRow(sql).value().integer("n"_L1);
    tx.commit();
    return number;
}

bool isResponding(const QString &url)
{
    const Database fresh({.url = url});
    try {
        return numberOf(fresh, u"SELECT 1 AS n"_s) == 1;
    } catch (const storage::StorageError &) {
        return false;
    }
}

} // namespace

class TestLostConnection : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// PostgreSQL ends all connections of a cluster when one of its processes crashes.
    void initTestCase() { test::useOwnCluster(); }

    void firstTransactionAfterDatabaseCrashSucceeds_data()
    {
        QTest::addColumn<bool>("isReadOnly");
        QTest::newRow("write") << false;
        QTest::newRow("read") << true;
    }

    void firstTransactionAfterDatabaseCrashSucceeds()
    {
        QFETCH(bool, isReadOnly);
        const test::TestDatabase db;
        const auto kept = static_cast<pid_t>(numberOf(db.database, backendPid));
        {
            const Database victim({.url = db.url});
            QCOMPARE(::kill(static_cast<pid_t>(numberOf(victim, backendPid)), SIGKILL), 0);
        }
        // PostgreSQL keeps responding for a moment, until it notices the killed process.
        QVERIFY(test::waitUntil([&] { return ::kill(kept, 0) != 0; }));
        QVERIFY(test::waitUntil([&] { return isResponding(db.url); }));
        QCOMPARE(numberOf(db.database, u"SELECT 2 AS n"_s,
                          isReadOnly ? Access::ReadOnly : Access::ReadWrite),
                 2);
    }
};

QTEST_GUILESS_MAIN(TestLostConnection)
#include "tst_lost_connection.moc"
