// A real PostgreSQL for tests: the cluster of with_postgres, or a private one of the test program.
// Both listen on a unix socket only. Each test gets a database that equals a migrated template. A
// test that runs as root starts PostgreSQL as another user.
#pragma once

#include "server/platform/database/database.h"
#include "tests/support/deadline.h"

#include <memory>

#include <QProcess>
#include <QString>
#include <QTemporaryDir>

namespace sb::test {

class PostgresFixture
{
public:
    /// Returns the cluster of this program. It starts on first use and ends with the program. An
    /// error aborts the test with a message.
    static PostgresFixture &instance();
    PostgresFixture(const PostgresFixture &) = delete;
    PostgresFixture &operator=(const PostgresFixture &) = delete;
    ~PostgresFixture();

    /// Creates a database with all migrations and initial data. Returns its URL for the server's
    /// role `sb_app`, which owns nothing.
    QString freshDatabase();
    /// Returns the URL of the same database for the owner of the tables.
    [[nodiscard]] static QString ownerUrl(const QString &url);

    /// Returns whether new databases are created in the cluster of with_postgres.
    [[nodiscard]] static bool usesSharedCluster();

    /// Kills PostgreSQL with SIGKILL and starts it again, like a power failure.
    void crash();
    void stop();
    void start();

private:
    PostgresFixture();
    void initialise();
    void migrateTemplate();
    [[nodiscard]] QString urlOf(const QString &role, const QString &database) const;

    QTemporaryDir m_dir;
    QProcess m_server;
    int m_databases = 0;
};

/// A database that equals a new one, for as long as this object lives. Then it is reset for the
/// next borrower, which takes much less CPU than a new copy. A database that cannot be reset, for
/// example after a change of its schema, is not used again.
class BorrowedDatabase
{
public:
    BorrowedDatabase();
    BorrowedDatabase(const BorrowedDatabase &) = delete;
    BorrowedDatabase &operator=(const BorrowedDatabase &) = delete;
    ~BorrowedDatabase();

    [[nodiscard]] QString url() const { return m_original.url; }

    /// The state of the database when it was new.
    struct Original
    {
        QString url;
        bool isInSharedCluster = false;
        QString catalogFingerprint;
        QByteArray resetScript;
    };

private:
    Original m_original;
};

/// A database with an open Database object, for one test function.
struct TestDatabase
{
    BorrowedDatabase borrowed;
    QString url = borrowed.url();
    /// The last of 64 racers waits for all others. Beside other tests, that takes longer than the
    /// server would allow.
    storage::Database database{
        {.url = url, .statementTimeout = deadlineTime, .applicationName = QStringLiteral("test")}};
};

/// Runs SQL as the owner of the tables. Several statements are allowed. An error aborts the test.
/// SQL without BEGIN is repeated after a deadlock, because a statement that locks several tables
/// can meet the sweepers of a running server.
void runSql(const QString &ownerUrl, const QByteArray &sql);
/// Returns the first column of the first row as text, or null if there is no row.
QString sqlValue(const QString &ownerUrl, const QByteArray &sql);

} // namespace sb::test
