// A pooler in session mode between the server and PostgreSQL. It rejects or drops settings of the
// connection, but the statement timeout must still apply. The server refuses its other modes.
#include "server/platform/database/database.h"
#include "tests/support/programs/people.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <unistd.h>

#include <QLocalSocket>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>
#include <QUrlQuery>
#include <QVersionNumber>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;

namespace {

bool writeFile(const QString &path, const QByteArray &content)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() &&
           file.setPermissions(QFile::ReadOwner | QFile::ReadGroup | QFile::ReadOther);
}

QString shown(const storage::Database &database, const QString &setting)
{
    storage::Transaction tx(database.connection());
    const QString value =
        tx.queryRow(u"SELECT current_setting(?) AS value"_s, {setting}).value().text("value"_L1);
    tx.commit();
    return value;
}

QString pgBouncerPath()
{
    QString program = QStandardPaths::findExecutable(
        u"pgbouncer"_s, {u"/usr/sbin"_s, u"/usr/local/sbin"_s, u"/usr/bin"_s});
    if (program.isEmpty())
        qFatal("the package pgbouncer is needed (scripts/test-packages.txt)");
    return program;
}

/// From 1.21 on, PgBouncer can keep the prepared statements of its clients apart. Returns the
/// setting that turns this off, which earlier versions would refuse.
QByteArray settingToShareStatements()
{
    QProcess process;
    process.start(pgBouncerPath(), {u"--version"_s});
    process.waitForFinished(test::deadlineMs);
    const auto version =
        QVersionNumber::fromString(QString::fromUtf8(process.readAll()).section(u' ', 1));
    return version >= QVersionNumber(1, 21) ? "max_prepared_statements = 0" : "";
}

/// A real PgBouncer in front of a new database. An error aborts the test.
class Pooler
{
public:
    explicit Pooler(const QByteArray &settings)
    {
        const QString users = m_dir.filePath(u"users"_s);
        const QString ini = m_dir.filePath(u"ini"_s);
        // PgBouncer refuses to run as root, so its user needs access to the directory.
        if (!writeFile(users, "\"sb_app\" \"\"\n") ||
            !writeFile(
                ini,
                "[databases]\n* = host=" + QUrlQuery(m_direct).queryItemValue(u"host"_s).toUtf8() +
                    "\n[pgbouncer]\nlisten_port = 6432\nauth_type = trust\nauth_file = " +
                    users.toUtf8() + "\nunix_socket_dir = " + m_dir.path().toUtf8() + '\n' +
                    settings + '\n') ||
            !QFile::setPermissions(m_dir.path(), QFile::Permissions::fromInt(0x7777)))
            qFatal("cannot write the files of PgBouncer");
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.start(pgBouncerPath(), ::geteuid() == 0 ? QStringList{u"-u"_s, u"postgres"_s, ini}
                                                          : QStringList{ini});
        // The file of the socket is there before anything listens.
        const auto isListening = [&] {
            QLocalSocket socket;
            socket.connectToServer(m_dir.filePath(u".s.PGSQL.6432"_s));
            return socket.waitForConnected(100);
        };
        if (!test::waitUntil(isListening))
            qFatal("PgBouncer does not start: %s", m_process.readAll().constData());
    }

    ~Pooler()
    {
        m_process.kill();
        m_process.waitForFinished(test::deadlineMs);
    }

    [[nodiscard]] QString url() const
    {
        return u"postgresql://sb_app@%1?host=%2&port=6432"_s.arg(m_direct.path(), m_dir.path());
    }

private:
    QUrl m_direct{test::PostgresFixture::instance().freshDatabase()};
    QTemporaryDir m_dir{u"/tmp/sbt-XXXXXX"_s};
    QProcess m_process;
};

} // namespace

class TestPooler : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sessionSettingsApplyBehindPooler_data()
    {
        QTest::addColumn<QByteArray>("ignored");
        QTest::addColumn<QString>("chosen");
        QTest::newRow("refuses settings") << "extra_float_digits"_ba << QString();
        QTest::newRow("drops settings") << "extra_float_digits,options"_ba << QString();
        QTest::newRow("drops settings, one chosen by the URL")
            << "extra_float_digits,options"_ba << u"&options=-c%20timezone%3DEurope/Berlin"_s;
    }

    void sessionSettingsApplyBehindPooler()
    {
        QFETCH(QByteArray, ignored);
        QFETCH(QString, chosen);
        const Pooler pooler("pool_mode = session\nignore_startup_parameters = " + ignored);
        const storage::Database database(
            {.url = pooler.url() + chosen, .statementTimeout = 1234ms});
        database.refuseSharedSessions();
        QCOMPARE(shown(database, u"statement_timeout"_s), u"1234ms"_s);
        QCOMPARE(shown(database, u"jit"_s), u"off"_s);
    }

    void theServerStartsInSessionMode()
    {
        const Pooler pooler("pool_mode = session");
        // The pooler would refuse the options of the fixture.
        test::ServeProcess server(pooler.url(), test::freePort(), {{u"PGOPTIONS"_s, QString()}});
        server.start();
        QCOMPARE(test::People(server.url()).call("GET", u"/readyz"_s, {}).status, 200);
    }

    void transactionAndStatementPoolModesAreRefused_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::newRow("transaction") << "pool_mode = transaction"_ba;
        QTest::newRow("in turns") << "pool_mode = transaction\nserver_round_robin = 1"_ba;
        QTest::newRow("statement") << "pool_mode = statement"_ba;
    }

    void transactionAndStatementPoolModesAreRefused()
    {
        QFETCH(QByteArray, settings);
        const Pooler pooler(settings);
        if (settings.contains("round_robin")) {
            // Fills the pool with two sessions.
            const storage::Database one({.url = pooler.url()});
            const storage::Database other({.url = pooler.url()});
            storage::Transaction first(one.connection());
            storage::Transaction second(other.connection());
            first.execute(u"SELECT 1"_s);
            second.execute(u"SELECT 2"_s);
        }
        for (const QString &command : {u"doctor"_s, u"check-config"_s, u"serve"_s}) {
            const test::Ended ended = test::runServer(
                {command},
                {{u"DATABASE_URL"_s, pooler.url()},
                 {u"SB_ENV"_s, u"dev"_s},
                 {u"API_ADDR"_s, u"127.0.0.1:0"_s},
                 {u"SB_JWT_SECRET"_s, QString(32, u'j')},
                 {u"SB_WRAP_MASTER_KEY"_s, QString::fromLatin1(QByteArray(32, 'k').toBase64())}});
            const QByteArray output = ended.out + ended.error;
            QVERIFY2(output.contains("pool_mode = session"), output.constData());
            QCOMPARE(ended.exitCode, 1);
        }
    }

    /// The second run gets the session of the first, with its prepared statements.
    void statementsOfAnEarlierClientDoNotCollide()
    {
        const Pooler pooler("pool_mode = transaction\n" + settingToShareStatements());
        const test::Settings settings{{u"DATABASE_URL"_s, pooler.url()}};
        QCOMPARE(test::runServer({u"migrate"_s}, settings).exitCode, 0);
        QCOMPARE(test::runServer({u"migrate"_s}, settings).exitCode, 0);
    }

    void missingStatementSuggestsSessionPoolMode()
    {
        const Pooler pooler("pool_mode = transaction\nserver_reset_query_always = 1\n" +
                            settingToShareStatements());
        const storage::Database database({.url = pooler.url()});
        QString error;
        try {
            for (int round = 0; round < 2; ++round)
                storage::Transaction(database.connection()).execute(u"SELECT 1"_s);
        } catch (const storage::StorageError &failed) {
            error = failed.text();
        }
        QVERIFY2(error.contains("pool_mode = session"_L1), qPrintable(error));
    }
};

QTEST_GUILESS_MAIN(TestPooler)
#include "tst_pooler.moc"
