// Transactions, and how QtSql passes values to PostgreSQL and back.
#include "server/platform/database/connection.h"
#include "server/platform/database/row_inserts.h"
#include "tests/support/services/postgres_fixture.h"

#include <functional>
#include <future>
#include <limits>
#include <stdexcept>

#include <QCborValue>
#include <QDateTime>
#include <QJsonValue>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Access;
using storage::EnclosingTransaction;
using storage::SqlValue;
using storage::StorageError;
using storage::Transaction;

// QtSql runs the text of these as SQL, or loses a part of the value.
static_assert(!std::constructible_from<SqlValue, QVariant>);
static_assert(!std::constructible_from<SqlValue, QJsonValue>);
static_assert(!std::constructible_from<SqlValue, QCborValue>);
static_assert(!std::constructible_from<SqlValue, QUrl>);
static_assert(!std::constructible_from<SqlValue, QDateTime>);
static_assert(!std::constructible_from<SqlValue, const char *>);

namespace {

const QString insertProject = u"INSERT INTO projects (name) VALUES (?)"_s;
const QString countProjects = u"SELECT count(*) AS n FROM projects"_s;
const QString divide = u"SELECT 1 / ?::integer AS n"_s;

/// Returns the SQLSTATE with which `work` fails.
QString failureOf(const std::function<void()> &work)
{
    try {
        work();
    } catch (const StorageError &error) {
        return error.sqlState();
    }
    return u"no failure"_s;
}

} // namespace

class TestTransaction : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void textParametersRoundTrip_data();
    void textParametersRoundTrip();
    void nonTextParametersRoundTrip();
    void namedParameterIsBoundOnceAndReused();
    void aTextWithNulIsRefused();
    void errorsDoNotContainParameterValues();
    void transactionCannotCommitAfterFailedStatement();
    void errorInMiddleOfScriptIsReported();
    void batchInsertWritesEveryRow();
    void nestedTransactionRollsBackIndependently();
    void failedNestedTransactionCanRollBackEnclosingOne();
    void singleSelectModeLeavesNoOpenTransaction();
    void singleSelectModeRefusesASecondStatement();
    void readOnlyTransactionSeesConsistentSnapshot();
    void writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation_data();
    void writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation();
    void noticesGoToTheLog();
    void preparedStatementsDoNotPileUp();
    void beginAndSentStatementsShareRoundTrips();

    void sentValuesAreData_data() { textParametersRoundTrip_data(); }

    void sentValuesAreData();
    void largeQueueRunsEarly();
    void sentStatementFailsTheNextCall_data();
    void sentStatementFailsTheNextCall();
    void rollbackDiscardsSentStatements();
    void sentStatementFailsOnlyItsOwnPart();
    void failedPartDiscardsSentStatementsOfAllParts();
    void statementAfterSentLockSeesWhatTheHolderCommitted();
    void eachSentStatementHasItsOwnTimeout();
    void connectionLostBeforeTransactionIsReplaced_data();
    void connectionLostBeforeTransactionIsReplaced();
    void connectionLostWithinTransactionFailsIt();
    void watchOfNewConnectionIsNotEnclosed();

private:
    storage::Connection &connection() { return m_db.database.connection(); }

    int projects()
    {
        Transaction tx(connection(), Access::ReadOnly);
        return static_cast<int>(tx.queryRow(countProjects).value().integer("n"_L1));
    }

    int projectsCalled(const QString &name)
    {
        const storage::Database other({.url = m_db.url});
        Transaction tx(other.connection(), Access::OneSelect);
        return static_cast<int>(tx.query(u"SELECT FROM projects WHERE name = ?"_s, {name}).size());
    }

    /// Ends the process that serves `victim`, and waits until it's gone.
    void terminate(const storage::Connection &victim)
    {
        const storage::Database other({.url = m_db.url});
        Transaction tx(other.connection(), Access::OneSelect);
        QVERIFY(tx.queryRow(u"SELECT pg_terminate_backend(?, ?) AS is_gone"_s,
                            {victim.announcedBackend(), test::deadlineMs})
                    ->flag("is_gone"_L1));
    }

    test::TestDatabase m_db;
};

void TestTransaction::textParametersRoundTrip_data()
{
    QTest::addColumn<QString>("text");
    QTest::newRow("null") << QString();
    QTest::newRow("empty") << u""_s;
    QTest::newRow("quotes") << u"a'b\"c`d''"_s;
    QTest::newRow("backslashes") << u"\\ \\' \\x41 \\n"_s;
    QTest::newRow("placeholders") << u"? :name $1 %1 %2"_s;
    QTest::newRow("SQL") << u"'); DROP TABLE projects; --"_s;
    QTest::newRow("lines") << u"a\r\nb\tc"_s;
    QTest::newRow("other scripts") << u"Zoë \U0001F511 密钥"_s;
    QTest::newRow("byte order mark") << u"\ufeffTOKEN"_s;
    QTest::newRow("long") << QString(100'000, u'x');
}

void TestTransaction::textParametersRoundTrip()
{
    QFETCH(QString, text);
    Transaction tx(connection());
    const auto row =
        tx.queryRow(u"SELECT ?::text AS text, ?::bytea AS bytes"_s, {text, text.toUtf8()});
    QVERIFY(!row->isNull("text"_L1));
    QCOMPARE(row->text("text"_L1), text);
    QVERIFY(!row->isNull("bytes"_L1));
    QCOMPARE(row->bytes("bytes"_L1), text.toUtf8());
}

void TestTransaction::nonTextParametersRoundTrip()
{
    constexpr auto lowest = std::numeric_limits<qint64>::min();
    constexpr auto highest = std::numeric_limits<qint64>::max();
    const QByteArray bytes("\0\x01'\\\xff", 5);
    const QUuid id = QUuid::createUuid();
    const core::Timestamp time{1'700'000'000'123'456};
    Transaction tx(connection());
    const auto row = tx.queryRow(
        uR"(SELECT ?::bigint AS lowest, ?::bigint AS highest, ?::integer AS number, ?::double precision * 10 = 1 AS tenth,
                   ?::boolean AS flag, ?::uuid AS id, ?::bytea AS bytes, sb_ts(?) AS time, ?::text AS absent)"_s,
        {lowest, highest, -7, 0.1, true, id, bytes, time, std::nullopt});
    QCOMPARE(row->integer("lowest"_L1), lowest);
    QCOMPARE(row->integer("highest"_L1), highest);
    QCOMPARE(row->integer("number"_L1), -7);
    QVERIFY(row->flag("tenth"_L1));
    QVERIFY(row->flag("flag"_L1));
    QCOMPARE(row->uuid("id"_L1), id);
    QCOMPARE(row->bytes("bytes"_L1), bytes);
    QCOMPARE(row->time("time"_L1).micros, time.micros);
    QVERIFY(row->isNull("absent"_L1));
}

void TestTransaction::namedParameterIsBoundOnceAndReused()
{
    const QString sql = uR"(
        SELECT :word::text || ? || ':word?' || :word || ? || :other AS text)"_s;
    Transaction tx(connection());
    const auto row = tx.queryRow(sql, {{"other", u"o"_s}, u"1"_s, {"word", u"w"_s}, u"2"_s});
    QCOMPARE(row.value().text("text"_L1), u"w1:word?w2o"_s);
    QVERIFY_THROWS_EXCEPTION(std::logic_error,
                             tx.query(sql, {{"otter", u"o"_s}, u"1"_s, {"word", u"w"_s}, u"2"_s}));
    QVERIFY_THROWS_EXCEPTION(std::logic_error,
                             tx.query(sql, {{"other", u"o"_s}, u"1"_s, {"word", u"w"_s}}));
}

void TestTransaction::aTextWithNulIsRefused()
{
    Transaction tx(connection());
    try {
        (void)tx.query(u"SELECT ?::text"_s, {QString(u"a"_s + QChar::Null + u"b"_s)});
        QFAIL("accepted");
    } catch (const StorageError &error) {
        QCOMPARE(error.sqlState(), u"22021"_s);
    }
}

void TestTransaction::errorsDoNotContainParameterValues()
{
    const auto messageOf = [&](const QString &sql, const QString &value) {
        Transaction tx(connection());
        try {
            (void)tx.query(sql, {value, value});
        } catch (const StorageError &error) {
            return error.sqlState() + u' ' + error.text();
        }
        return QString();
    };
    QCOMPARE(messageOf(u"INSERT INTO projects (name) VALUES (?), (?)"_s, u"canary"_s),
             u"23505 duplicate key value violates unique constraint \"projects_name_key\""_s);
    QCOMPARE(messageOf(u"SELECT ?::text / ?"_s, u"canary"_s),
             u"42883 operator does not exist: text / unknown"_s);
}

void TestTransaction::transactionCannotCommitAfterFailedStatement()
{
    // NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): the analyzer does not follow exceptions
    const int before = projects();
    {
        Transaction tx(connection());
        QCOMPARE(tx.execute(insertProject, {u"three"_s}), 1);
        QVERIFY_THROWS_EXCEPTION(StorageError, tx.execute(u"SELECT 1 / ?::integer"_s, {0}));
        QVERIFY_THROWS_EXCEPTION(StorageError, tx.execute(insertProject, {u"four"_s}));
        try {
            tx.commit();
            QFAIL("committed");
        } catch (const StorageError &error) {
            QCOMPARE(error.sqlState(), u"25P02"_s);
        }
        QVERIFY_THROWS_EXCEPTION(std::logic_error, tx.execute(insertProject, {u"five"_s}));
    }
    // The connection is usable.
    QCOMPARE(projects(), before);
    Transaction tx(connection());
    QCOMPARE(tx.queryRow(u"SELECT 1 / ?::integer AS n"_s, {1}).value().integer("n"_L1), 1);
}

void TestTransaction::errorInMiddleOfScriptIsReported()
{
    const Transaction tx(connection());
    connection().run(u"SELECT 1; SELECT 2"_s);
    try {
        connection().run(u"SELECT 1; SELECT 2; SELECT 1 / 0; SELECT 3"_s);
        QFAIL("no error");
    } catch (const StorageError &error) {
        QCOMPARE(error.sqlState(), u"22012"_s);
    }
}

void TestTransaction::batchInsertWritesEveryRow()
{
    const storage::RowInserts insertProjects(u"INSERT INTO projects (id, name) VALUES "_s,
                                             u"(?, ?)"_s);
    constexpr int rows = 20;
    std::vector<SqlValue> values;
    for (int number = 0; number < rows; ++number)
        values.insert(values.end(), {QUuid::createUuid(), u"row %1"_s.arg(number)});
    Transaction tx(connection());
    const auto before = tx.queryRow(countProjects).value().integer("n"_L1);
    insertProjects.run(tx, values);
    QCOMPARE(tx.queryRow(countProjects).value().integer("n"_L1), before + rows);
    QCOMPARE(tx.query(u"SELECT FROM projects WHERE name IN ('row 0', 'row 7', 'row 8', 'row 19')"_s)
                 .size(),
             4U);
}

void TestTransaction::nestedTransactionRollsBackIndependently()
{
    const int before = projects();
    EnclosingTransaction whole(connection());
    {
        Transaction kept(connection());
        QCOMPARE(kept.execute(insertProject, {u"kept"_s}), 1);
        kept.commit();
    }
    {
        Transaction undone(connection());
        QCOMPARE(undone.execute(insertProject, {u"undone"_s}), 1);
    }
    whole.commit();
    QCOMPARE(projects(), before + 1);
}

void TestTransaction::failedNestedTransactionCanRollBackEnclosingOne()
{
    // NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): the analyzer does not follow exceptions
    const int before = projects();
    {
        EnclosingTransaction whole(connection(), storage::FailedPart::UndoesAll);
        const auto insert = [&](const QString &name) {
            Transaction part(connection());
            QCOMPARE(part.execute(insertProject, {name}), 1);
            part.commit();
        };
        insert(u"first"_s);
        QVERIFY_THROWS_EXCEPTION(StorageError, insert(u"first"_s));
        QCOMPARE(projects(), before);
        insert(u"later"_s);
        QVERIFY_THROWS_EXCEPTION(std::logic_error, whole.commit());
    }
    QCOMPARE(projects(), before);
}

void TestTransaction::singleSelectModeRefusesASecondStatement()
{
    Transaction tx(connection(), Access::OneSelect);
    QVERIFY(tx.queryRow(countProjects));
    QVERIFY(tx.queryRow(countProjects));
    QVERIFY_THROWS_EXCEPTION(std::logic_error, tx.query(u"SELECT FROM environments"_s));
}

void TestTransaction::singleSelectModeLeavesNoOpenTransaction()
{
    const storage::Database other({.url = m_db.url});
    Transaction tx(connection(), Access::OneSelect);
    QVERIFY(tx.queryRow(countProjects));
    Transaction observer(other.connection());
    QCOMPARE(
        observer
            .queryRow(u"SELECT count(*) AS n FROM pg_stat_activity WHERE xact_start IS NOT NULL "
                      "AND datname = current_database() AND pid <> pg_backend_pid()"_s)
            .value()
            .integer("n"_L1),
        0);
}

void TestTransaction::readOnlyTransactionSeesConsistentSnapshot()
{
    const storage::Database other({.url = m_db.url});
    Transaction tx(connection(), Access::ReadOnly);
    const auto count = [&] { return tx.queryRow(countProjects).value().integer("n"_L1); };
    const auto before = count();
    Transaction change(other.connection());
    QCOMPARE(change.execute(insertProject, {u"meanwhile"_s}), 1);
    change.commit();
    QCOMPARE(count(), before);
}

void TestTransaction::writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation_data()
{
    QTest::addColumn<QString>("usual");
    for (const char *usual : {"read committed", "repeatable read", "serializable"})
        QTest::newRow(usual) << QString::fromLatin1(usual);
}

/// Services take a lock and then read. Some companies give their clusters another default.
void TestTransaction::writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation()
{
    QFETCH(QString, usual);
    const storage::Database strict({.url = m_db.url});
    strict.connection().ensureOpen();
    strict.connection().run(u"SET default_transaction_isolation = '%1'"_s.arg(usual));
    const int before = projects();
    Transaction tx(strict.connection());
    (void)tx.query(u"SELECT pg_advisory_xact_lock(1)"_s);
    Transaction change(connection());
    QCOMPARE(change.execute(insertProject, {usual}), 1);
    change.commit();
    QCOMPARE(tx.queryRow(countProjects).value().integer("n"_L1), before + 1);
}

void TestTransaction::noticesGoToTheLog()
{
    connection().ensureOpen();
    QTest::ignoreMessage(QtDebugMsg, "PostgreSQL: harmless");
    connection().run(u"DO $$ BEGIN RAISE NOTICE 'harmless' USING DETAIL = 'a value'; END $$"_s);
    QTest::ignoreMessage(QtWarningMsg, "PostgreSQL: serious");
    connection().run(u"DO $$ BEGIN RAISE WARNING 'serious' USING DETAIL = 'a value'; END $$"_s);
}

void TestTransaction::preparedStatementsDoNotPileUp()
{
    const auto prepared = [](Transaction &tx) {
        return tx.queryRow(u"SELECT count(*) AS n FROM pg_prepared_statements"_s)
            .value()
            .integer("n"_L1);
    };
    {
        // The limit never ends a transaction.
        Transaction tx(connection(), Access::ReadOnly);
        for (int number = 0; number < 1100; ++number)
            QVERIFY(tx.queryRow(u"SELECT %1 AS n"_s.arg(number)));
        QVERIFY(prepared(tx) > 1100);
        tx.commit();
    }
    Transaction next(connection(), Access::ReadOnly);
    QCOMPARE(prepared(next), 1);
}

void TestTransaction::beginAndSentStatementsShareRoundTrips()
{
    const storage::Database database({.url = m_db.url});
    database.connection().ensureOpen();
    const auto tripsOf = [&](const std::function<void(Transaction &)> &work) {
        const quint64 before = database.figures().roundTrips;
        Transaction tx(database.connection());
        work(tx);
        tx.commit();
        return static_cast<int>(database.figures().roundTrips - before);
    };
    QCOMPARE(tripsOf([](Transaction &) {}), 0);
    // The first round prepares the statements.
    for (const QString &round : {u"first"_s, u"second"_s}) {
        const int before = projects();
        const auto work = [&](Transaction &tx) {
            tx.send(insertProject, {round + u" before"_s});
            tx.send(u"SELECT generate_series(1, 3)"_s);
            QCOMPARE(tx.queryRow(countProjects).value().integer("n"_L1), before + 1);
            tx.send(insertProject, {round + u" after"_s});
        };
        QCOMPARE(tripsOf(work), 2);
        QCOMPARE(projects(), before + 2);
    }
}

void TestTransaction::sentValuesAreData()
{
    QFETCH(QString, text);
    Transaction tx(connection());
    tx.send(
        u"SELECT set_config('test.text', ?, true), set_config('test.hex', encode(?, 'hex'), true)"_s,
        {text, text.toUtf8()});
    const auto row = tx.queryRow(
        u"SELECT current_setting('test.text') AS text, decode(current_setting('test.hex'), 'hex') AS bytes"_s);
    QCOMPARE(row->text("text"_L1), text);
    QCOMPARE(row->bytes("bytes"_L1), text.toUtf8());
}

void TestTransaction::largeQueueRunsEarly()
{
    Transaction tx(connection());
    const quint64 before = m_db.database.figures().roundTrips;
    for (int count = 0; count < 10; ++count)
        tx.send(u"SELECT length(?::text)"_s, {QString(40'000, u'x')});
    QCOMPARE(m_db.database.figures().roundTrips - before, 5U);
}

void TestTransaction::sentStatementFailsTheNextCall_data()
{
    QTest::addColumn<bool>("hasBegun");
    QTest::addColumn<bool>("isNextCommit");
    QTest::newRow("with BEGIN, before a query") << false << false;
    QTest::newRow("with BEGIN, before the commit") << false << true;
    QTest::newRow("later, before a query") << true << false;
    QTest::newRow("later, before the commit") << true << true;
}

void TestTransaction::sentStatementFailsTheNextCall()
{
    QFETCH(bool, hasBegun);
    QFETCH(bool, isNextCommit);
    {
        Transaction tx(connection());
        if (hasBegun)
            QVERIFY(tx.queryRow(countProjects));
        for (const QString &name : {u"twice"_s, u"twice"_s, u"behind"_s})
            tx.send(insertProject, {name});
        if (!isNextCommit)
            QCOMPARE(failureOf([&] { tx.query(countProjects); }), u"23505"_s);
        QCOMPARE(failureOf([&] { tx.commit(); }), isNextCommit ? u"23505"_s : u"25P02"_s);
    }
    Transaction next(connection());
    QVERIFY(next.queryRow(divide, {1}));
    next.commit();
    QCOMPARE(projectsCalled(u"twice"_s) + projectsCalled(u"behind"_s), 0);
}

void TestTransaction::rollbackDiscardsSentStatements()
{
    for (const bool hasBegun : {false, true}) {
        {
            Transaction tx(connection());
            if (hasBegun)
                QCOMPARE(tx.execute(insertProject, {u"rolled back"_s}), 1);
            tx.send(insertProject, {u"discarded"_s});
        }
        Transaction next(connection());
        QVERIFY(next.queryRow(countProjects));
        next.commit();
        QCOMPARE(projectsCalled(u"rolled back"_s) + projectsCalled(u"discarded"_s), 0);
    }
}

void TestTransaction::sentStatementFailsOnlyItsOwnPart()
{
    EnclosingTransaction whole(connection());
    const auto insert = [&](const QStringList &names) {
        Transaction part(connection());
        for (const QString &name : names)
            part.send(insertProject, {name});
        part.commit();
    };
    whole.transaction().send(insertProject, {u"of the whole"_s});
    {
        Transaction undone(connection());
        undone.send(insertProject, {u"of an undone part"_s});
    }
    insert({u"part 1"_s});
    QCOMPARE(failureOf([&] { insert({u"part 2"_s, u"part 1"_s}); }), u"23505"_s);
    insert({u"part 3"_s});
    whole.commit();
    for (const QString &name : {u"of the whole"_s, u"part 1"_s, u"part 3"_s})
        QCOMPARE(projectsCalled(name), 1);
    QCOMPARE(projectsCalled(u"of an undone part"_s) + projectsCalled(u"part 2"_s), 0);
}

void TestTransaction::failedPartDiscardsSentStatementsOfAllParts()
{
    {
        EnclosingTransaction whole(connection(), storage::FailedPart::UndoesAll);
        for (const bool commits : {true, false, true}) {
            Transaction part(connection());
            part.send(insertProject, {u"all or none"_s});
            if (commits)
                part.commit();
        }
        // Only the last part's row is left, and it can't be committed.
        QCOMPARE(whole.transaction().execute(u"UPDATE projects SET name = name WHERE name = ?"_s,
                                             {u"all or none"_s}),
                 1);
        QVERIFY_THROWS_EXCEPTION(std::logic_error, whole.commit());
    }
    QCOMPARE(projectsCalled(u"all or none"_s), 0);
}

void TestTransaction::statementAfterSentLockSeesWhatTheHolderCommitted()
{
    const QString lock = u"SELECT pg_advisory_xact_lock(?)"_s;
    const int before = projects();
    Transaction holder(connection());
    holder.execute(lock, {2});
    holder.execute(insertProject, {u"by the holder"_s});
    auto counted = std::async(std::launch::async, [&] {
        const storage::Database other({.url = m_db.url});
        const auto countWithLock = [&](int key) {
            Transaction tx(other.connection());
            tx.send(lock, {key});
            return tx.queryRow(countProjects).value().integer("n"_L1);
        };
        // Statements only travel together once they are prepared.
        (void)countWithLock(3);
        return countWithLock(2);
    });
    const bool waits = test::waitUntil([&] {
        return holder
            .queryRow(u"SELECT FROM pg_locks WHERE NOT granted AND database = "
                      u"(SELECT oid FROM pg_database WHERE datname = current_database())"_s)
            .has_value();
    });
    holder.commit();
    QVERIFY(waits);
    QCOMPARE(counted.get(), before + 1);
}

void TestTransaction::eachSentStatementHasItsOwnTimeout()
{
    const QString sleep = u"SELECT pg_sleep(?)"_s;
    const storage::Database impatient(
        {.url = m_db.url, .statementTimeout = std::chrono::seconds(2)});
    Transaction tx(impatient.connection());
    for (int count = 0; count < 25; ++count)
        tx.send(sleep, {0.1});
    QVERIFY(tx.queryRow(sleep, {0}));
    tx.send(sleep, {600});
    QCOMPARE(failureOf([&] { tx.commit(); }), u"57014"_s);
}

void TestTransaction::connectionLostBeforeTransactionIsReplaced_data()
{
    QTest::addColumn<bool>("onlySends");
    QTest::newRow("the first statement is waited for") << false;
    QTest::newRow("only the commit is waited for") << true;
}

void TestTransaction::connectionLostBeforeTransactionIsReplaced()
{
    QFETCH(bool, onlySends);
    const QString name = QString::fromLatin1(QTest::currentDataTag());
    {
        Transaction preparing(connection());
        preparing.execute(insertProject, {name});
    }
    terminate(connection());
    Transaction tx(connection());
    tx.send(insertProject, {name});
    if (!onlySends)
        QVERIFY(tx.queryRow(countProjects));
    QCOMPARE(projectsCalled(name), 0);
    tx.commit();
    QCOMPARE(projectsCalled(name), 1);
}

void TestTransaction::connectionLostWithinTransactionFailsIt()
{
    const int before = projects();
    {
        Transaction tx(connection());
        tx.execute(insertProject, {u"before the loss"_s});
        terminate(connection());
        tx.send(insertProject, {u"after the loss"_s});
        QVERIFY_THROWS_EXCEPTION(StorageError, tx.query(countProjects));
        tx.send(insertProject, {u"after the error"_s});
        QVERIFY_THROWS_EXCEPTION(StorageError, tx.commit());
    }
    {
        // A statement that was running isn't repeated, because someone may have meant to stop it.
        Transaction tx(connection());
        const quint64 opened = m_db.database.figures().opened;
        QVERIFY_THROWS_EXCEPTION(
            StorageError,
            tx.query(u"SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(600)"_s));
        QCOMPARE(m_db.database.figures().opened, opened);
    }
    QCOMPARE(projects(), before);
}

void TestTransaction::watchOfNewConnectionIsNotEnclosed()
{
    struct Watch : storage::ConnectionWatch
    {
        void opened() override
        {
            Transaction tx(database->connection());
            tx.send(insertProject, {u"opening %1"_s.arg(++count)});
            tx.commit();
        }

        void committed(const QUuid & /*auditEventId*/) override {}

        const storage::Database *database = nullptr;
        int count = 0;
    } watch;

    const storage::Database watched({.url = m_db.url}, &watch);
    watch.database = &watched;
    watched.connection().ensureOpen();
    terminate(watched.connection());
    {
        EnclosingTransaction whole(watched.connection(), storage::FailedPart::UndoesAll);
        QCOMPARE(whole.transaction().execute(insertProject, {u"enclosed"_s}), 1);
        QVERIFY(watched.isEnclosed());
    }
    QCOMPARE(projectsCalled(u"opening 2"_s), 1);
    QCOMPARE(projectsCalled(u"enclosed"_s), 0);
}

QTEST_GUILESS_MAIN(TestTransaction)
#include "tst_transaction.moc"
