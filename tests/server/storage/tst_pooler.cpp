// A pooler in session mode between the server and PostgreSQL. It rejects or drops settings of the
// connection, but the statement timeout must still apply.
#include "server/storage/database.h"
#include "tests/support/postgres_fixture.h"

#include <unistd.h>

#include <QLocalSocket>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>
#include <QUrlQuery>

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

} // namespace

class TestPooler : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sessionsHaveTheirLimits_data()
    {
        QTest::addColumn<QByteArray>("ignored");
        QTest::addColumn<QString>("chosen");
        QTest::newRow("refuses settings") << "extra_float_digits"_ba << QString();
        QTest::newRow("drops settings") << "extra_float_digits,options"_ba << QString();
        QTest::newRow("drops settings, one chosen by the URL")
            << "extra_float_digits,options"_ba << u"&options=-c%20timezone%3DEurope/Berlin"_s;
    }

    void sessionsHaveTheirLimits()
    {
        QFETCH(QByteArray, ignored);
        QFETCH(QString, chosen);
        const QString program = QStandardPaths::findExecutable(
            u"pgbouncer"_s, {u"/usr/sbin"_s, u"/usr/local/sbin"_s, u"/usr/bin"_s});
        QVERIFY2(!program.isEmpty(), "the package pgbouncer is needed (scripts/test-packages.txt)");
        const QUrl direct(test::PostgresFixture::instance().freshDatabase());
        const QTemporaryDir dir(u"/tmp/sbt-XXXXXX"_s);
        const QString users = dir.filePath(u"users"_s);
        QVERIFY(writeFile(users, "\"sb_app\" \"\"\n"));
        QVERIFY(writeFile(
            dir.filePath(u"ini"_s),
            "[databases]\n* = host=" + QUrlQuery(direct).queryItemValue(u"host"_s).toUtf8() +
                "\n[pgbouncer]\nlisten_port = 6432\nauth_type = trust\nauth_file = " +
                users.toUtf8() + "\nunix_socket_dir = " + dir.path().toUtf8() +
                "\npool_mode = session\nignore_startup_parameters = " + ignored + "\n"));
        // PgBouncer refuses to run as root, so its user needs access to the directory.
        QVERIFY(QFile::setPermissions(dir.path(), QFile::Permissions::fromInt(0x7777)));
        QProcess pooler;
        pooler.setProcessChannelMode(QProcess::MergedChannels);
        pooler.start(program, ::geteuid() == 0
                                  ? QStringList{u"-u"_s, u"postgres"_s, dir.filePath(u"ini"_s)}
                                  : QStringList{dir.filePath(u"ini"_s)});
        QVERIFY(pooler.waitForStarted());
        // The file of the socket is there before anything listens.
        const auto isListening = [&] {
            QLocalSocket socket;
            socket.connectToServer(dir.filePath(u".s.PGSQL.6432"_s));
            return socket.waitForConnected(100);
        };
        QVERIFY2(QTest::qWaitFor(isListening, 30'000), pooler.readAll().constData());
        {
            const storage::Database database(
                {.url =
                     u"postgresql://sb_app@%1?host=%2&port=6432"_s.arg(direct.path(), dir.path()) +
                     chosen,
                 .statementTimeout = 1234ms});
            QCOMPARE(shown(database, u"statement_timeout"_s), u"1234ms"_s);
            QCOMPARE(shown(database, u"jit"_s), u"off"_s);
        }
        pooler.terminate();
        QVERIFY(pooler.waitForFinished(10'000));
    }
};

QTEST_GUILESS_MAIN(TestPooler)
#include "tst_pooler.moc"
