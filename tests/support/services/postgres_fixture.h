// A real PostgreSQL for tests. Each test program has a private cluster that listens on a unix
// socket only. Each test gets a new database, copied from a migrated template. A test that runs as
// root starts PostgreSQL as another user.
#pragma once

#include "server/platform/database/database.h"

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

/// A new database with an open Database object, for one test function.
struct TestDatabase
{
    QString url = PostgresFixture::instance().freshDatabase();
    /// The last of 64 racers waits for all others. Beside other tests, that takes longer than the
    /// server would allow.
    storage::Database database{{.url = url,
                                .statementTimeout = std::chrono::minutes(2),
                                .applicationName = QStringLiteral("test")}};
};

/// Runs SQL as the owner of the tables. Several statements are allowed.
void runSql(const QString &ownerUrl, const QByteArray &sql);
/// Returns the first column of the first row as text, or null if there is no row.
QString sqlValue(const QString &ownerUrl, const QByteArray &sql);

} // namespace sb::test
