// With an expired server certificate, the agent and sbctl send no request and report the reason.
#include "tests/support/fakes/scripted_http_server.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/program_fixture.h"

#include <QSslKey>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestExpiredCertificate : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();

    void agentRejectsExpiredCertificate_data() { certificates(); }

    void agentRejectsExpiredCertificate();

    void sbctlRejectsExpiredCertificate_data() { certificates(); }

    void sbctlRejectsExpiredCertificate();

private:
    static void certificates();

    QTemporaryDir m_dir;
    TestAuthority m_authority;
    QString m_issuers;
    std::unique_ptr<ScriptedHttpServer> m_server;
};

void TestExpiredCertificate::initTestCase()
{
    m_issuers = writeFile(m_dir.path(), u"ca.pem"_s, m_authority.certificate());
}

/// With the valid certificate both send requests, which proves that the test works.
void TestExpiredCertificate::certificates()
{
    QTest::addColumn<bool>("isGood");
    QTest::newRow("good") << true;
    QTest::newRow("expired") << false;
}

void TestExpiredCertificate::init()
{
    QFETCH(bool, isGood);
    const Issued issued = m_authority.issue({.isLocal = true, .validUntil = isGood ? 3600 : -60});
    QSslConfiguration tls;
    tls.setLocalCertificate(QSslCertificate(issued.certificate));
    tls.setPrivateKey(QSslKey(issued.key, QSsl::Ec));
    m_server = std::make_unique<ScriptedHttpServer>(
        [](const ScriptedRequest &) -> ScriptedResponse { return {.status = 401}; }, tls);
}

void TestExpiredCertificate::agentRejectsExpiredCertificate()
{
    QFETCH(bool, isGood);
    AgentProcess agent({{u"SB_CP_ENDPOINT"_s, m_server->url().toString()},
                        {u"SB_CP_CA_FILE"_s, m_issuers},
                        {u"SB_AGENT_ID"_s, u"7d444840-9dc0-11d1-b245-5ffdce74fad2"_s},
                        {u"SB_AGENT_SECRET"_s, QString(43, u'A')},
                        {u"SB_AGENT_PRIVATE_KEY_FILE"_s, m_dir.filePath(u"agent.key"_s)},
                        {u"SB_FILE_ROOT"_s, m_dir.path()},
                        {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}});
    if (isGood) {
        QTRY_VERIFY(!m_server->requests().empty());
        return;
    }
    QTRY_VERIFY2(agent.output().contains("expired"), agent.output().constData());
    QVERIFY(m_server->requests().empty());
}

void TestExpiredCertificate::sbctlRejectsExpiredCertificate()
{
    QFETCH(bool, isGood);
    QProcess program;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"SB_SERVER"_s, m_server->url().toString());
    environment.insert(u"SB_CA_FILE"_s, m_issuers);
    environment.insert(u"XDG_RUNTIME_DIR"_s, m_dir.path());
    program.setProcessEnvironment(environment);
    program.start(programPath(u"sbctl"_s),
                  {u"login"_s, u"ada@example.org"_s, u"--password-stdin"_s});
    program.write("a long enough password\n");
    program.closeWriteChannel();
    QVERIFY(program.waitForFinished(deadlineMs));
    QVERIFY(program.exitCode() != 0);
    QCOMPARE(m_server->requests().empty(), !isGood);
    const QByteArray stderrText = program.readAllStandardError();
    QVERIFY2(stderrText.contains("expired") == !isGood, stderrText.constData());
}

QTEST_GUILESS_MAIN(TestExpiredCertificate)
#include "tst_expired_certificate.moc"
