// The ready file of `sb-server dev`, which gives scripts the server's address and users.
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <sys/stat.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProgramFixture;

namespace {

QJsonObject readyOf(const ProgramFixture &fixture)
{
    QFile file(fixture.directory() + u"/ready.json"_s);
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                          : QJsonObject();
}

int modeOf(const QString &path)
{
    struct stat facts = {};
    return ::stat(QFile::encodeName(path).constData(), &facts) == 0 ? int(facts.st_mode & 0777)
                                                                    : -1;
}

} // namespace

class TestReadyFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void fileIsPrivateAndListsUrlsAndUsers();
    void changedPasswordsAreOmitted();
    void failedStartRemovesOnlyStaleReadyFile();
};

void TestReadyFile::fileIsPrivateAndListsUrlsAndUsers()
{
    ProgramFixture fixture;
    fixture.startServer();
    const QString path = fixture.directory() + u"/ready.json"_s;
    QCOMPARE(modeOf(path), 0600);
    const QJsonObject ready = readyOf(fixture);
    QCOMPARE(ready.keys(), (QStringList{u"database_url"_s, u"url"_s, u"users"_s, u"version"_s}));
    QVERIFY(ready.value("url"_L1).toString().startsWith(u"http://127.0.0.1:"_s));
    QStringList roles;
    for (const QJsonValue &user : ready.value("users"_L1).toArray()) {
        QCOMPARE(user.toObject().keys(),
                 (QStringList{u"email"_s, u"id"_s, u"password"_s, u"role"_s}));
        QVERIFY(user[u"password"].toString().size() >= 20);
        roles.append(user[u"role"].toString());
    }
    QCOMPARE(roles, (QStringList{u"admin"_s, u"approver"_s, u"developer"_s}));
    QCOMPARE(
        test::sqlValue(ready.value("database_url"_L1).toString(), "SELECT count(*) FROM users"),
        u"3"_s);
    // PostgreSQL listens only on a unix socket.
    QCOMPARE(test::sqlValue(ready.value("database_url"_L1).toString(), "SHOW listen_addresses"),
             QString());
    QCOMPARE(modeOf(fixture.directory() + u"/server/keys"_s), 0700);
    for (const QString &name : {u"jwt-secret"_s, u"wrap-master-key"_s, u"password-admin"_s})
        QCOMPARE(modeOf(fixture.directory() + u"/server/keys/"_s + name), 0600);
}

void TestReadyFile::changedPasswordsAreOmitted()
{
    ProgramFixture fixture;
    fixture.startServer();
    const QByteArray seeded =
        readyOf(fixture)[u"users"_s].toArray().at(2)[u"password"].toString().toLatin1();
    QCOMPARE(fixture
                 .call("POST", u"/api/v1/auth/password"_s, u"developer"_s,
                       R"({"current_password":")" + seeded +
                           R"(","new_password":"nobody else knows this"})")
                 .status,
             204);
    fixture.stopServer();
    fixture.startServer();
    QStringList rolesWithPassword;
    const QJsonArray users = readyOf(fixture)[u"users"_s].toArray();
    for (const QJsonValue &user : users) {
        QVERIFY(!user[u"id"].toString().isEmpty());
        if (user.toObject().contains("password"_L1))
            rolesWithPassword.append(user[u"role"].toString());
    }
    QCOMPARE(users.size(), 3);
    QCOMPARE(rolesWithPassword, (QStringList{u"admin"_s, u"approver"_s}));
}

/// A script that waits for the file must not get the address of a stopped server.
void TestReadyFile::failedStartRemovesOnlyStaleReadyFile()
{
    ProgramFixture fixture;
    fixture.startServer();
    const QString path = fixture.directory() + u"/ready.json"_s;
    const auto startAgain = [&](const QString &listen) {
        return QProcess::execute(test::programPath(u"sb-server"_s),
                                 {u"dev"_s, u"--data-dir"_s, fixture.directory() + u"/server"_s,
                                  u"--listen"_s, listen, u"--ready-file"_s, path});
    };
    // A second server fails and does not touch the file of the running one.
    QCOMPARE(startAgain(u"127.0.0.1:0"_s), 1);
    QVERIFY(QFile::exists(path));
    fixture.stopServer();
    QVERIFY(QFile::exists(path));
    QTcpServer taken;
    QVERIFY(taken.listen(QHostAddress::LocalHost));
    QCOMPARE(startAgain(u"127.0.0.1:%1"_s.arg(taken.serverPort())), 1);
    QVERIFY(!QFile::exists(path));
}

QTEST_GUILESS_MAIN(TestReadyFile)
#include "tst_ready_file.moc"
