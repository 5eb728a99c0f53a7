// No state passes from one test function to the next through a database that is used again.
#include "tests/support/services/postgres_fixture.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

/// Returns the schema, grants, settings, rows and sequences, without the name of the database.
QString dumpOf(const QString &url)
{
    QProcess dump;
    dump.start(u"pg_dump"_s, {u"--create"_s, PostgresFixture::ownerUrl(url)});
    if (!dump.waitForFinished(-1) || dump.exitCode() != 0)
        qFatal("pg_dump: %s", dump.readAllStandardError().constData());
    // Newer versions of pg_dump write a random key.
    static const QRegularExpression key(uR"(\\(un)?restrict \w+)"_s);
    const QString name = sqlValue(PostgresFixture::ownerUrl(url), "SELECT current_database()");
    return QString::fromUtf8(dump.readAllStandardOutput())
        .remove(key)
        .remove(QRegularExpression(uR"(\b%1\b)"_s.arg(name)));
}

} // namespace

class TestBorrowedDatabase : public QObject
{
    Q_OBJECT

private:
    QString m_dumpOfNew;

private Q_SLOTS:

    void initTestCase() { m_dumpOfNew = dumpOf(PostgresFixture::instance().freshDatabase()); }

    void reusedDatabaseIsIdenticalToFreshOne_data()
    {
        QTest::addColumn<QByteArray>("sql");
        QTest::addColumn<bool>("isUsedAgain");
        const QByteArray audit = "INSERT INTO audit_events (actor, action, resource, status, "
                                 "correlation_id) SELECT 'system', 'test.row', 'test:x', "
                                 "'success', gen_random_uuid() FROM generate_series";
        QTest::newRow("new rows") << QByteArray(audit + "(1, 3)") << true;
        QTest::newRow("initial rows") << "UPDATE roles SET description = 'x'"_ba << true;
        QTest::newRow("session") << "SET search_path = elsewhere"_ba << true;
        QTest::newRow("many rows") << QByteArray(audit + "(1, 5000)") << false;
        QTest::newRow("table") << "ALTER TABLE users RENAME TO people"_ba << false;
        QTest::newRow("trigger") << "ALTER TABLE audit_events DISABLE TRIGGER USER"_ba << false;
        QTest::newRow("grant") << "GRANT DELETE ON audit_events TO sb_app"_ba << false;
        QTest::newRow("statistics") << "VACUUM users"_ba << false;
        QTest::newRow("setting") << "DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET work_mem = "
                                    "100', current_database()); END $$"_ba
                                 << false;
    }

    void reusedDatabaseIsIdenticalToFreshOne()
    {
        QFETCH(QByteArray, sql);
        QFETCH(bool, isUsedAgain);
        QString url;
        {
            const BorrowedDatabase first;
            url = first.url();
            runSql(PostgresFixture::ownerUrl(url), sql);
        }
        const BorrowedDatabase next;
        QCOMPARE(next.url() == url, isUsedAgain);
        QCOMPARE(sqlValue(PostgresFixture::ownerUrl(next.url()), "SELECT count(*) FROM users"),
                 u"0"_s);
        QVERIFY(dumpOf(next.url()) == m_dumpOfNew);
    }

    void databaseInUseIsNotReused()
    {
        auto first = std::make_unique<BorrowedDatabase>();
        const QString url = first->url();
        const BorrowedDatabase second;
        QVERIFY(second.url() != url);
        const storage::Database leftOver({.url = url});
        const storage::Transaction open(leftOver.connection());
        first.reset();
        QVERIFY(BorrowedDatabase().url() != url);
    }
};

QTEST_GUILESS_MAIN(TestBorrowedDatabase)
#include "tst_borrowed_database.moc"
