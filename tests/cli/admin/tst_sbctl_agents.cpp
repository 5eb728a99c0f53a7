// What `agent create` and `agent revoke` show and ask at a terminal.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/programs/terminal.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestSbctlAgents : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::SbctlFixture> m_fixture;
    QTemporaryDir m_dir;

    test::SbctlRun piped(const QString &line) { return m_fixture->runLine(u"admin"_s, line); }

    QString shown(const QString &line) { return m_fixture->shownBy(u"admin"_s, line); }

    /// Returns the exit code, or -1 if no question has followed `warning`.
    int runWithPrompt(const QString &line, const QByteArray &warning, const QByteArray &typedAnswer)
    {
        test::Terminal terminal(test::programPath(u"sbctl"_s), line.split(u' '),
                                m_fixture->environmentOf(u"admin"_s));
        if (!terminal.hasNext(warning) || !terminal.hasNext("[y/N]"))
            return -1;
        terminal.type(typedAnswer + '\n');
        return terminal.exitCode();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::SbctlFixture>();
        m_fixture->login(u"admin"_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void createInTerminalPrintsSettingsAndTestCommand_data()
    {
        QTest::addColumn<QString>("option");
        QTest::addColumn<QString>("login");
        QTest::newRow("secret") << QString() << u"\nSB_AGENT_ID=.{36}\nSB_AGENT_SECRET=\n"_s;
        QTest::newRow("token") << u"--token"_s << u"\nSB_ENROLLMENT_TOKEN=\n"_s;
        QTest::newRow("identity-file")
            << u"--identity-file %1/identity"_s.arg(m_dir.path()) << u"\nSB_IDENTITY_FILE=/etc"_s;
        QTest::newRow("token-file")
            << u"--token-file %1/token"_s.arg(m_dir.path()) << u"\nSB_ENROLLMENT_TOKEN_FILE=/etc"_s;
    }

    void createInTerminalPrintsSettingsAndTestCommand()
    {
        QFETCH(QString, option);
        QFETCH(QString, login);
        const QString text = shown(u"agent create %1 --provider vault --store eu %2"_s.arg(
            QString::fromLatin1(QTest::currentDataTag()), option));
        VERIFY_MATCH(text, login);
        VERIFY_MATCH(text, u"\nSB_CP_ENDPOINT="_s + m_fixture->server);
        VERIFY_MATCH(text,
                     u"\nSB_CLUSTER_NAME=eu\n#.*\nSB_VAULT_ADDR=\n#.*\nSB_VAULT_KV_MOUNT=\n"_s);
        // The tutorial keeps the server's token in vault-token.
        VERIFY_MATCH(text, u"\nSB_VAULT_TOKEN_FILE=/etc/secret-broker/agent-vault-token\n"_s);
        VERIFY_MATCH(text, u"sbctl job discover vault --store eu"_s);
    }

    void createRequiresStore()
    {
        VERIFY_MATCH(piped(u"agent create any"_s).ending(), u"^2 .*with --store"_s);
    }

    void pipedAndJsonOutputOmitSettings()
    {
        VERIFY_MATCH(QString::fromUtf8(piped(u"agent create piped --store eu"_s).out),
                     u"\\Aid .*\nsecret .*\n\\z"_s);
        QVERIFY(!shown(u"agent create json --store eu -o json"_s).contains(u"SB_"));
    }

    void unknownStoreTypePromptsBeforeCreatingAgent()
    {
        const QString line = u"agent create bao --provider openbao --store eu"_s;
        QCOMPARE(runWithPrompt(line, "For OpenBao, use “vault”", ""), 1);
        QCOMPARE(runWithPrompt(line, "not a known store type", "y"), 0);
        VERIFY_MATCH(piped(u"agent create newer --provider newer --store eu --yes"_s).ending(),
                     u"^0 .*not a known store type"_s);
    }

    void revokingAgentPromptsForConfirmation()
    {
        for (const QString &name : {u"asked"_s, u"unasked"_s})
            QCOMPARE(piped(u"agent create --store eu "_s + name).exitCode, 0);
        QCOMPARE(runWithPrompt(u"agent revoke asked"_s, "never be able to connect again", ""), 1);
        QVERIFY(!piped(u"agent list"_s).out.contains("revoked"));
        QCOMPARE(runWithPrompt(u"agent revoke asked"_s, "never be able to connect again", "y"), 0);
        VERIFY_MATCH(shown(u"agent revoke unasked --yes"_s), u"Revoked agent"_s);
        QCOMPARE(piped(u"agent list"_s).out.count("revoked"), 2);
    }
};

QTEST_GUILESS_MAIN(TestSbctlAgents)
#include "tst_sbctl_agents.moc"
