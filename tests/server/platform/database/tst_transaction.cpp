// Transactions, and how QtSql passes values to PostgreSQL and back.
#include "server/platform/database/connection.h"
#include "server/platform/database/row_inserts.h"
#include "tests/support/services/postgres_fixture.h"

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
    void readOnlyTransactionSeesConsistentSnapshot();
    void writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation_data();
    void writeTransactionSeesLaterCommitsRegardlessOfDefaultIsolation();
    void noticesGoToTheLog();
    void preparedStatementsDoNotPileUp();

private:
    storage::Connection &connection() { return m_db.database.connection(); }

    int projects()
    {
        Transaction tx(connection(), Access::ReadOnly);
        return static_cast<int>(tx.queryRow(countProjects).value().integer("n"_L1));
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

QTEST_GUILESS_MAIN(TestTransaction)
#include "tst_transaction.moc"
