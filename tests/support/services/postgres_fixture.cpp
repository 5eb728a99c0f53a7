#include "tests/support/services/postgres_fixture.h"

#include "server/platform/database/embedded_migrations.h"
#include "tests/support/deadline.h"
#include "tests/support/services/own_cluster.h"

#include <atomic>
#include <libpq-fe.h>
#include <pwd.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QLockFile>
#include <QStandardPaths>
#include <QUuid>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

/// Only ends a wait for what hangs. Beside much other work, a correct start can be very slow.
constexpr int startDeadlineMs = 300'000;
constexpr int maxDeadlocks = 10;

[[noreturn]] void giveUp(const QString &why)
{
    qFatal("no PostgreSQL for the test: %s", qPrintable(why));
}

/// On Debian, initdb and postgres are not in PATH.
QString postgresProgram(const QString &name)
{
    const QDir versions(u"/usr/lib/postgresql"_s);
    const QStringList newestFirst =
        versions.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    for (const QString &version : newestFirst) {
        const QString path = versions.filePath(version + u"/bin/"_s + name);
        if (QFile::exists(path))
            return path;
    }
    const QString path = QStandardPaths::findExecutable(name);
    if (path.isEmpty())
        giveUp(name + u" is not installed"_s);
    return path;
}

/// PostgreSQL refuses to run as root, so the child runs as `postgres` or `nobody`. The kernel kills
/// it when the test ends.
void runUnprivileged(QProcess &process)
{
    const passwd *user = nullptr;
    if (::geteuid() == 0) {
        user = ::getpwnam("postgres");
        if (!user)
            user = ::getpwnam("nobody");
    }
    const uid_t uid = user ? user->pw_uid : ::geteuid();
    const gid_t gid = user ? user->pw_gid : ::getegid();
    process.setChildProcessModifier([uid, gid] {
        if (::geteuid() == 0 && (::setgid(gid) != 0 || ::setuid(uid) != 0))
            ::_exit(126);
        ::prctl(PR_SET_PDEATHSIG, SIGQUIT);
        ::umask(077);
    });
}

void handOver(const QString &path)
{
    const passwd *user = ::getpwnam("postgres");
    if (!user)
        user = ::getpwnam("nobody");
    if (::geteuid() == 0 &&
        (!user || ::chown(qUtf8Printable(path), user->pw_uid, user->pw_gid) != 0))
        giveUp(u"cannot hand over "_s + path);
}

using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;
using SqlResult = std::unique_ptr<PGresult, decltype(&PQclear)>;

Connection connectTo(const QString &url)
{
    return {PQconnectdb(qUtf8Printable(url)), &PQfinish};
}

/// A connection that lasts, because PostgreSQL starts a process for each new one.
class LastingConnection
{
public:
    /// Replaces a connection that is closed, inside a transaction or to another URL.
    PGconn *to(const QString &url)
    {
        if (!m_connection || m_url != url || !isUsable()) {
            m_connection = connectTo(url);
            m_url = url;
        }
        return m_connection.get();
    }

private:
    [[nodiscard]] bool isUsable() const
    {
        if (PQtransactionStatus(m_connection.get()) != PQTRANS_IDLE)
            return false;
        const SqlResult nothing(PQexec(m_connection.get(), ""), &PQclear);
        return PQresultStatus(nothing.get()) == PGRES_EMPTY_QUERY;
    }

    QString m_url;
    Connection m_connection{nullptr, &PQfinish};
};

/// Returns this thread's connection to the database of its test.
PGconn *connectionTo(const QString &url)
{
    thread_local LastingConnection last;
    return last.to(url);
}

/// After a failure within an explicit BEGIN, the connection stays in that transaction.
bool isUndoneByDeadlock(const PGconn *connection, const PGresult *result)
{
    return qstrcmp(PQresultErrorField(result, PG_DIAG_SQLSTATE), "40P01") == 0 &&
           PQtransactionStatus(connection) == PQTRANS_IDLE;
}

SqlResult checkedRun(PGconn *connection, const QByteArray &sql)
{
    for (int attempt = 1;; ++attempt) {
        SqlResult result(PQexec(connection, sql.constData()), &PQclear);
        const auto status = PQresultStatus(result.get());
        if (status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK)
            return result;
        const QString fault = QString::fromUtf8(PQerrorMessage(connection)) + u" in "_s +
                              QString::fromUtf8(sql.left(400));
        if (PQstatus(connection) != CONNECTION_OK)
            giveUp(fault);
        if (attempt == maxDeadlocks || !isUndoneByDeadlock(connection, result.get()))
            qFatal("a statement of the test has failed: %s", qPrintable(fault));
    }
}

/// Returns the name of the migrated template. Programs with the same migrations share it.
const QByteArray &templateName()
{
    static const QByteArray name = [] {
        QCryptographicHash hash(QCryptographicHash::Sha256);
        hash.addData(postgresProgram(u"postgres"_s).toUtf8());
        hash.addData(QByteArray::number(::geteuid()));
        for (const storage::Migration &migration : storage::embeddedMigrations())
            hash.addData(migration.sql);
        hash.addData(storage::embeddedGrants());
        return "template_" + hash.result().toHex().left(16);
    }();
    return name;
}

QString urlIn(const QString &directory, const QString &role, const QString &database)
{
    // Beside other tests, PostgreSQL can take seconds to start a process for each of 64 racers.
    return u"postgresql://%1@/%2?connect_timeout=%3&host=%4"_s.arg(
        role, database, QString::number(deadlineMs / 1000), directory);
}

void runToEnd(QProcess &process, const QString &program, const QStringList &arguments)
{
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    if (!process.waitForFinished(startDeadlineMs) || process.exitCode() != 0)
        giveUp(program + u": "_s + QString::fromUtf8(process.readAll()));
}

void createCluster(const QString &directory)
{
    QProcess initdb;
    runUnprivileged(initdb);
    // Small WAL files, because each test program copies the cluster.
    runToEnd(initdb, postgresProgram(u"initdb"_s),
             {u"-D"_s, directory + u"/data"_s, u"-U"_s, u"sb_owner"_s, u"-A"_s, u"trust"_s, u"-E"_s,
              u"UTF8"_s, u"--no-locale"_s, u"--no-sync"_s, u"--wal-segsize=1"_s});
}

/// PostgreSQL requires the right owner and mode, so the copy keeps both.
void copyCluster(const QString &from, const QString &to)
{
    QProcess copy;
    runToEnd(copy, u"cp"_s, {u"-a"_s, u"--reflink=auto"_s, from, to});
}

QByteArray logAt(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        giveUp(u"cannot read "_s + path);
    return file.readAll();
}

/// Creates a database from a template and returns the URL for the server's role.
QString copyTemplate(const QString &directory, const QString &name)
{
    thread_local LastingConnection lasting;
    PGconn *connection = lasting.to(urlIn(directory, u"sb_owner"_s, u"postgres"_s));
    // Since version 15, PostgreSQL writes each page of the copy to its log unless told otherwise.
    const QByteArray strategy = PQserverVersion(connection) >= 150'000 ? " STRATEGY file_copy" : "";
    checkedRun(connection,
               "CREATE DATABASE " + name.toLatin1() + " TEMPLATE " + templateName() + strategy);
    return urlIn(directory, u"sb_app"_s, name);
}

void migrateTemplate(const QString &directory, const QString &name)
{
    const storage::Database database(
        {.url = urlIn(directory, u"sb_owner"_s, name), .applicationName = u"migrate"_s});
    const storage::Migrator migrator(database, storage::embeddedMigrations());
    migrator.apply();
    migrator.grant(u"sb_app"_s, storage::embeddedGrants());
}

/// The cluster of with_postgres, which all test programs of a run share.
class SharedCluster
{
public:
    explicit SharedCluster(QString directory) : m_directory(std::move(directory))
    {
        // The first program creates the template and the others wait. PostgreSQL releases the lock
        // when the connection ends.
        const Connection lock = connectTo(urlIn(m_directory, u"sb_owner"_s, u"postgres"_s));
        checkedRun(lock.get(), "SELECT pg_advisory_lock(1)");
        const auto isFound = [&](const QByteArray &fromAndWhere) {
            return PQntuples(checkedRun(lock.get(), "SELECT FROM " + fromAndWhere).get()) > 0;
        };
        if (!isFound("pg_roles WHERE rolname = 'sb_app'"))
            checkedRun(lock.get(), "CREATE ROLE sb_app LOGIN");
        if (isFound("pg_database WHERE datname = '" + templateName() + "'"))
            return;
        // An incomplete template has another name, so it is never used.
        checkedRun(lock.get(), "DROP DATABASE IF EXISTS unfinished");
        checkedRun(lock.get(), "CREATE DATABASE unfinished");
        migrateTemplate(m_directory, u"unfinished"_s);
        checkedRun(lock.get(), "ALTER DATABASE unfinished RENAME TO " + templateName());
    }

    SharedCluster(const SharedCluster &) = delete;
    SharedCluster &operator=(const SharedCluster &) = delete;

    ~SharedCluster()
    {
        const Connection connection = connectTo(urlIn(m_directory, u"sb_owner"_s, u"postgres"_s));
        for (int number = 1; number <= m_databases; ++number)
            checkedRun(connection.get(),
                       "DROP DATABASE IF EXISTS " + nameOf(number).toLatin1() + " WITH (FORCE)");
    }

    QString freshDatabase() { return copyTemplate(m_directory, nameOf(++m_databases)); }

private:
    [[nodiscard]] QString nameOf(int number) const { return m_prefix + QString::number(number); }

    QString m_directory;
    QString m_prefix = u't' + QUuid::createUuid().toString(QUuid::Id128).left(12) + u'_';
    int m_databases = 0;
};

std::atomic<bool> wantsOwnCluster{false};

} // namespace

void useOwnCluster()
{
    wantsOwnCluster = true;
}

PostgresFixture &PostgresFixture::instance()
{
    static PostgresFixture fixture;
    return fixture;
}

// The directory of the shared cluster is in memory where there is plenty, and ends with the run.
PostgresFixture::PostgresFixture()
    : m_dir(qEnvironmentVariable("SB_TEST_POSTGRES", u"/tmp"_s) + u"/sbt-XXXXXX"_s)
{
    if (!m_dir.isValid())
        giveUp(m_dir.errorString());
    handOver(m_dir.path());
}

/// Starts the private cluster.
void PostgresFixture::initialise()
{
    // A copy takes a tenth of the time of a new cluster. The original is next to the programs under
    // test, because that directory belongs to one build.
    const QString kept = QCoreApplication::applicationDirPath() + u"/clusters/"_s +
                         QString::fromLatin1(templateName());
    QLockFile lock(kept + u".lock"_s);
    // The first process creates the cluster and the others wait. A crashed process releases the
    // lock.
    lock.setStaleLockTime(0);
    if (!QDir().mkpath(QFileInfo(kept).path()) || !lock.tryLock(startDeadlineMs))
        giveUp(u"cannot lock "_s + kept);
    if (QFile::exists(kept)) {
        lock.unlock();
        copyCluster(kept, m_dir.filePath(u"data"_s));
        start();
        return;
    }
    createCluster(m_dir.path());
    start();
    migrateTemplate();
    stop();
    // An incomplete copy has another name, so it is never used.
    const QString unfinished = kept + u".unfinished"_s;
    QDir(unfinished).removeRecursively();
    copyCluster(m_dir.filePath(u"data"_s), unfinished);
    if (!QDir().rename(unfinished, kept))
        giveUp(u"cannot keep "_s + kept);
    lock.unlock();
    start();
}

PostgresFixture::~PostgresFixture()
{
    // An immediate shutdown. After SIGKILL, its shared memory would stay until the machine
    // restarts.
    if (m_server.state() != QProcess::NotRunning)
        ::kill(static_cast<pid_t>(m_server.processId()), SIGQUIT);
    m_server.waitForFinished(deadlineMs);
}

void PostgresFixture::start()
{
    runUnprivileged(m_server);
    m_server.setStandardOutputFile(QProcess::nullDevice());
    m_server.setStandardErrorFile(m_dir.filePath(u"log"_s));
    // Events and audit exports wait for each open transaction, also for those of autovacuum.
    m_server.start(
        postgresProgram(u"postgres"_s),
        {u"-D"_s, m_dir.filePath(u"data"_s), u"-k"_s, m_dir.path(),
         u"-c"_s, u"listen_addresses="_s,    u"-c"_s, u"fsync=off"_s,
         u"-c"_s, u"full_page_writes=off"_s, u"-c"_s, u"max_connections=200"_s,
         u"-c"_s, u"shared_buffers=64MB"_s,  u"-c"_s, u"autovacuum=off"_s,
         u"-c"_s, u"max_wal_size=1GB"_s,     u"-c"_s, u"shared_preload_libraries=plpgsql"_s});
    QElapsedTimer since;
    since.start();
    for (;;) {
        const auto connection = connectTo(urlOf(u"sb_owner"_s, u"postgres"_s));
        if (PQstatus(connection.get()) == CONNECTION_OK)
            return;
        if (since.hasExpired(startDeadlineMs))
            giveUp(QString::fromUtf8(PQerrorMessage(connection.get())) +
                   QString::fromUtf8(logAt(m_dir.filePath(u"log"_s))));
        // After a crash, PostgreSQL refuses to start until the other processes of the old server
        // have ended.
        if (m_server.waitForFinished(20) || m_server.state() == QProcess::NotRunning)
            m_server.start();
    }
}

void PostgresFixture::stop()
{
    // An ended process has the id 0, which would send the signal to all tests of the run.
    if (m_server.state() == QProcess::NotRunning)
        return;
    m_server.terminate();
    if (!m_server.waitForFinished(500)) {
        // A smart shutdown would wait for the open connections of the tests.
        ::kill(static_cast<pid_t>(m_server.processId()), SIGINT);
        m_server.waitForFinished(startDeadlineMs);
    }
}

void PostgresFixture::crash()
{
    m_server.kill();
    m_server.waitForFinished(deadlineMs);
    start();
}

void PostgresFixture::migrateTemplate()
{
    const QString owner = urlOf(u"sb_owner"_s, u"postgres"_s);
    runSql(owner, "CREATE ROLE sb_app LOGIN");
    runSql(owner, "CREATE DATABASE " + templateName());
    test::migrateTemplate(m_dir.path(), QString::fromLatin1(templateName()));
}

bool PostgresFixture::usesSharedCluster()
{
    return !qEnvironmentVariableIsEmpty("SB_TEST_POSTGRES") && !wantsOwnCluster;
}

QString PostgresFixture::freshDatabase()
{
    if (usesSharedCluster()) {
        static SharedCluster cluster(qEnvironmentVariable("SB_TEST_POSTGRES"));
        return cluster.freshDatabase();
    }
    if (m_databases == 0)
        initialise();
    return copyTemplate(m_dir.path(), u"t%1"_s.arg(++m_databases));
}

QString PostgresFixture::urlOf(const QString &role, const QString &database) const
{
    return urlIn(m_dir.path(), role, database);
}

QString PostgresFixture::ownerUrl(const QString &url)
{
    return QString(url).replace(u"://sb_app@"_s, u"://sb_owner@"_s);
}

void runSql(const QString &ownerUrl, const QByteArray &sql)
{
    checkedRun(connectionTo(ownerUrl), sql);
}

QString sqlValue(const QString &ownerUrl, const QByteArray &sql)
{
    const auto result = checkedRun(connectionTo(ownerUrl), sql);
    if (PQntuples(result.get()) == 0)
        return {};
    return QString::fromUtf8(PQgetvalue(result.get(), 0, 0));
}

} // namespace sb::test
