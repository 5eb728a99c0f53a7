// A server with wrong settings must end with an exit code that stops systemd from restarting it.
// This matters most for an HSM's PIN, which locks after a few attempts. Also tests a server whose
// HSM hangs.
#include "tests/support/fakes/soft_hsm.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestRefusedSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void exitCodeShowsWhetherRestartCanHelp_data();
    void exitCodeShowsWhetherRestartCanHelp();
    void failingHsmGivesRestartableExitCode();
    void systemdUnitDoesNotRestartOnConfigErrors();
    void hungHsmDoesNotBlockShutdown();

private:
    [[nodiscard]] Settings with(const Settings &more) const;

    QTemporaryDir m_dir;
    SoftHsm m_hsm;
    const QString m_databaseUrl = PostgresFixture::instance().freshDatabase();
};

Settings TestRefusedSettings::with(const Settings &more) const
{
    Settings all = more;
    all.merge(m_hsm.environment());
    all.merge(Settings{{u"SB_ENV"_s, u"dev"_s},
                       {u"DATABASE_URL"_s, m_databaseUrl},
                       {u"API_ADDR"_s, u"127.0.0.1:0"_s},
                       {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s}});
    return all;
}

/// Creates a database whose keys are encrypted by the HSM.
void TestRefusedSettings::initTestCase()
{
    ServeProcess server(m_databaseUrl, freePort(), m_hsm.environment());
    server.start();
    server.terminate();
    QCOMPARE(server.exitCode(), 0);
}

void TestRefusedSettings::exitCodeShowsWhetherRestartCanHelp_data()
{
    QTest::addColumn<Settings>("changed");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("expectedError");
    const auto row = [](const char *name, const Settings &changed, int exitCode,
                        const QByteArray &expectedError) {
        QTest::newRow(name) << changed << exitCode << expectedError;
    };
    row("PIN", {{u"SB_KMS_PKCS11_PIN"_s, u"canary-pin"_s}}, 78, "SB_KMS_PKCS11_PIN");
    row("first admin",
        {{u"SB_BOOTSTRAP_ADMIN_USER_ID"_s, u"6e0a6a8e-3c0f-4c0e-9d0a-000000000001"_s}}, 78,
        "SB_BOOTSTRAP_ADMIN_USER_ID");
    row("another key service",
        {{u"SB_KMS_BACKEND"_s, u"local"_s},
         {u"SB_WRAP_MASTER_KEY"_s, u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s}},
        78, "data key");
    row("malformed", {{u"SB_JOB_LEASE"_s, u"soon"_s}}, 2, "SB_JOB_LEASE");
    // The missing PIN causes more errors, but only the first one decides.
    row("secret that is not written yet",
        {{u"SB_KMS_PKCS11_PIN"_s, {}}, {u"SB_KMS_PKCS11_PIN_FILE"_s, u"/nowhere"_s}}, 1,
        "SB_KMS_PKCS11_PIN_FILE");
    row("half a secret",
        {{u"SB_JWT_SECRET"_s, {}},
         {u"SB_JWT_SECRET_FILE"_s, writeFile(m_dir.path(), u"jwt"_s, "0123")}},
        1, "SB_JWT_SECRET");
    row("issuers that are not there yet", {{u"SB_OUTBOUND_CA_FILE"_s, u"/nowhere"_s}}, 1,
        "SB_OUTBOUND_CA_FILE");
    const Issued old = TestAuthority().issue({.isLocal = true, .validUntil = -60});
    row("expired certificate",
        {{u"SB_TLS_CERT_FILE"_s, writeFile(m_dir.path(), u"old.crt"_s, old.certificate)},
         {u"SB_TLS_KEY_FILE"_s, writeFile(m_dir.path(), u"old.key"_s, old.key)}},
        1, "expired");
    row("HSM away", {{u"SOFTHSM2_CONF"_s, u"/nowhere"_s}}, 1, "key service");
    row("database away", {{u"DATABASE_URL"_s, u"postgresql:///x?host=/nowhere"_s}}, 1, "/nowhere");
}

void TestRefusedSettings::exitCodeShowsWhetherRestartCanHelp()
{
    QFETCH(Settings, changed);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, expectedError);
    const Ended ended = runServer({u"serve"_s}, with(changed));
    QVERIFY2(ended.exitCode == exitCode, ended.error.constData());
    QVERIFY2(ended.error.contains(expectedError), ended.error.constData());
    QVERIFY2(!ended.error.contains("canary-pin"), ended.error.constData());
}

/// The HSM reports that it cannot decrypt any key.
void TestRefusedSettings::failingHsmGivesRestartableExitCode()
{
    m_hsm.become(SoftHsm::Mood::Amnesia);
    const Ended ended = runServer({u"serve"_s}, with({}));
    m_hsm.become(SoftHsm::Mood::Well);
    QVERIFY2(ended.exitCode == 1, ended.error.constData());
    QVERIFY2(ended.error.contains("key service"), ended.error.constData());
}

void TestRefusedSettings::systemdUnitDoesNotRestartOnConfigErrors()
{
    QFile unit(qEnvironmentVariable("SB_SOURCE_DIR") + u"/packaging/systemd/sb-server.service"_s);
    QVERIFY(unit.open(QIODevice::ReadOnly));
    const QString text = QString::fromUtf8(unit.readAll());
    const QRegularExpression codes(u"^RestartPreventExitStatus=2 78$"_s,
                                   QRegularExpression::MultilineOption);
    QVERIFY(codes.match(text).hasMatch());
    // systemd applies RestartPreventExitStatus only to the main process, and repeats a failing
    // ExecStartPre forever. So that command must not use the key service.
    QCOMPARE(text.count(u"\nExecStartPre="_s),
             text.count(u"\nExecStartPre=+/usr/bin/sb-server check-config --syntax-only "_s));
}

void TestRefusedSettings::hungHsmDoesNotBlockShutdown()
{
    Settings settings = m_hsm.environment();
    settings[u"SB_KMS_TIMEOUT"_s] = u"500ms"_s;
    settings[u"SB_KMS_CHECK_INTERVAL"_s] = u"100ms"_s;
    settings[u"API_SHUTDOWN_GRACE"_s] = u"1h"_s;
    ServeProcess server(m_databaseUrl, freePort(), settings);
    server.start();
    HttpCaller http(server.url());
    QTRY_COMPARE(http.send({.path = u"/readyz"_s}).status, 200);
    m_hsm.become(SoftHsm::Mood::Hangs);
    Reply ready;
    QTRY_VERIFY((ready = http.send({.path = u"/readyz"_s})).status == 503);
    QVERIFY2(ready.body.contains("kms"), ready.body.constData());
    QCOMPARE(http.send({.path = u"/routez"_s}).status, 200);
    server.terminate();
    QCOMPARE(server.exitCode(), 0);
    m_hsm.become(SoftHsm::Mood::Well);
}

QTEST_GUILESS_MAIN(TestRefusedSettings)
#include "tst_refused_settings.moc"
