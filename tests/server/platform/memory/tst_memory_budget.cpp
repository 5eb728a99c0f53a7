// Calls take turns when the memory budget is full, and queries count toward it while they run.
#include "server/platform/database/connection.h"
#include "server/platform/memory/batch_size.h"
#include "server/platform/memory/call_memory.h"
#include "tests/support/services/postgres_fixture.h"

#include <future>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using memory::Budget;
using memory::Claim;
using memory::mebibyte;

namespace {

constexpr memory::Limits impatient{.maxWait = std::chrono::milliseconds(0)};

std::vector<storage::Row> readRows(storage::Transaction &tx, int count, int bytesEach)
{
    return tx.query(u"SELECT n, repeat('a', ?::int) AS text FROM generate_series(1, ?::int) n"_s,
                    {bytesEach, count});
}

} // namespace

class TestMemoryBudget : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void fullBudgetOnlyAdmitsSmallCallsAndTheFirstTwoInLine()
    {
        Budget budget(impatient);
        {
            Claim first(budget);
            Claim second(budget);
            Claim third(budget);
            QVERIFY(first.growInTurn(200 * mebibyte));
            QVERIFY(budget.isExceeded());
            QVERIFY(second.growInTurn(32 * mebibyte));
            QVERIFY(!second.growInTurn(33 * mebibyte));
            QVERIFY(third.growInTurn(2 * mebibyte));
            QVERIFY(!third.growInTurn(3 * mebibyte));
            QCOMPARE(budget.used(), 234 * mebibyte);
        }
        QCOMPARE(budget.used(), 0);
    }

    void waitingCallContinuesOnceThereIsRoom()
    {
        Budget budget({.secondCallBytes = 0, .maxWait = std::chrono::minutes(2)});
        Claim responses(budget);
        Claim first(budget);
        responses.resize(100 * mebibyte);
        QVERIFY(first.growInTurn(20 * mebibyte));
        auto usedAfterWaiting = std::async(std::launch::async, [&] {
            Claim second(budget);
            return second.growInTurn(20 * mebibyte) ? budget.used() : 0;
        });
        responses.resize(50 * mebibyte);
        QCOMPARE(usedAfterWaiting.get(), 90 * mebibyte);
    }

    void callThatHasUsedUpItsWaitIsNotAdmittedLater()
    {
        Budget budget({.secondCallBytes = 0, .maxWait = std::chrono::seconds(2)});
        Claim first(budget);
        Claim second(budget);
        QVERIFY(first.growInTurn(200 * mebibyte));
        QVERIFY(!second.growInTurn(3 * mebibyte));
        // A second wait would last until this makes room.
        const std::jthread releaser([&](const std::stop_token &stop) {
            std::mutex mutex;
            std::unique_lock lock(mutex);
            std::condition_variable_any().wait_for(lock, stop, std::chrono::milliseconds(1900),
                                                   [] { return false; });
            first.resize(0);
        });
        QVERIFY(!second.growInTurn(3 * mebibyte));
    }

    void queryStopsWithoutRoomAndLeavesItsTransactionUsable()
    {
        const test::TestDatabase db;
        storage::Transaction tx(db.database.connection());
        Budget budget(impatient);
        Claim first(budget);
        QVERIFY(first.growInTurn(200 * mebibyte));
        const memory::CallMemory call(budget, memory::WhenFull::Wait);
        QVERIFY_THROWS_EXCEPTION(memory::NoRoom, (void)readRows(tx, 100, 100'000));
        QVERIFY(budget.used() > 224 * mebibyte && budget.used() <= 232 * mebibyte);
        QCOMPARE(readRows(tx, 3, 1).back().integer("n"_L1), 3);
    }

    void errorAfterTheFirstRowsIsNotMistakenForTheEnd()
    {
        const test::TestDatabase db;
        QString state;
        try {
            storage::Transaction tx(db.database.connection());
            (void)tx.query(u"SELECT 1 / (5000 - n) FROM generate_series(1, 5000) n"_s);
        } catch (const storage::StorageError &error) {
            state = error.sqlState();
        }
        QCOMPARE(state, u"22012"_s);
        storage::Transaction tx(db.database.connection());
        QCOMPARE(std::ssize(readRows(tx, 2, 1)), 2);
    }

    void batchShrinksForLargeRowsAndGrowsBack()
    {
        const test::TestDatabase db;
        storage::Transaction tx(db.database.connection());
        memory::BatchSize batches(200);
        const auto load = [&](int bytesEach) {
            return std::ssize(
                batches.load(200, [&](int rows) { return readRows(tx, rows, bytesEach); }));
        };
        QCOMPARE(load(100), 200);
        QCOMPARE(load(50'000), 31);
        QCOMPARE(load(1'000'000), memory::BatchLimit::minRows);
        for (const qsizetype rows : {8, 16, 32, 64, 128, 200})
            QCOMPARE(load(100), rows);
    }
};

QTEST_GUILESS_MAIN(TestMemoryBudget)
#include "tst_memory_budget.moc"
