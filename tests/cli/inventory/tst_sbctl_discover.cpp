// `sbctl job discover` tells the result, or how to see it.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/kv2_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"

#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlDiscover : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    static QStringList discovery(const QStringList &more = {})
    {
        return QStringList{u"job"_s, u"discover"_s, u"file"_s, u"--cluster"_s, u"cli-site"_s} +
               more;
    }

    SbctlRun admin(const QStringList &words) const { return m_fixture->run(u"admin"_s, words); }

    static bool isOnlyAnId(const QByteArray &out)
    {
        return out.size() == 37 && !QUuid::fromString(out.trimmed()).isNull();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        m_fixture->login(u"admin"_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    /// No agent runs yet, so a command that waits would not end.
    void nonInteractiveRunPrintsJobIdWithoutWaiting()
    {
        const SbctlRun run = admin(discovery());
        QCOMPARE(run.exitCode, 0);
        QVERIFY2(isOnlyAnId(run.out), run.out.constData());
        QVERIFY2(run.error.contains("sbctl job show " + run.out.trimmed()), run.error.constData());
        QCOMPARE(admin(discovery({u"-o"_s, u"json"_s})).json()[u"status"].toString(), u"queued"_s);
    }

    void discoveryInTerminalWaitsForAgentAndPrintsResult()
    {
        Terminal terminal(programPath(u"sbctl"_s), discovery(),
                          m_fixture->environmentOf(u"admin"_s));
        QVERIFY2(terminal.has("Discovery is waiting to start"), terminal.shown());
        m_fixture->programs.startAgent();
        QVERIFY2(terminal.has("Found 0 secrets."), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
    }

    void nonInteractiveRunWaitsWithWaitFlag()
    {
        QFile file(m_fixture->programs.filePath(u"one"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{}") == 2);
        file.close();
        const SbctlRun run = admin(discovery({u"--wait"_s}));
        QVERIFY2(run.exitCode == 0 && run.error.contains("Found 1 secret"), run.error.constData());
        QVERIFY2(isOnlyAnId(run.out), run.out.constData());
        QCOMPARE(admin(discovery({u"--wait"_s, u"-o"_s, u"json"_s})).json()[u"status"].toString(),
                 u"succeeded"_s);
    }

    void defaultStoreIsDiscoveredAndFailureIsReported()
    {
        Kv2Server vault;
        vault.put("kv/data/a", R"({"K":"v"})");
        const QTemporaryDir directory;
        const QString identity = directory.filePath(u"identity"_s);
        QCOMPARE(admin({u"agent"_s, u"create"_s, u"nameless"_s, u"--store=default"_s,
                        u"--identity-file"_s, identity})
                     .exitCode,
                 0);
        const AgentProcess agent({{u"SB_CP_ENDPOINT"_s, m_fixture->server},
                                  {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                  {u"SB_IDENTITY_FILE"_s, identity},
                                  {u"SB_VAULT_ADDR"_s, vault.url().toString()},
                                  {u"SB_VAULT_TOKEN"_s, QString::fromLatin1(vault.token())},
                                  {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}});
        const QStringList words{u"job"_s, u"discover"_s, u"vault"_s, u"--wait"_s};
        VERIFY_MATCH(admin(words).ending(), u"^0 .*Found 1 secret"_s);
        vault.intercept([](const ScriptedRequest &asked) -> std::optional<ScriptedResponse> {
            if (!asked.target.contains("/metadata"))
                return std::nullopt;
            return ScriptedResponse{.status = 403, .body = R"({"errors":["permission denied"]})"};
        });
        VERIFY_MATCH(admin(words).ending(), u"^1 .*Discovery failed. .*403"_s);
    }

    void waitFlagRequiresAgentListPermission()
    {
        const QTemporaryDir directory;
        const QString token = directory.filePath(u"token"_s);
        QCOMPARE(admin({u"token"_s, u"create"_s, u"me"_s, u"narrow"_s, u"--permission"_s,
                        u"job.create"_s, u"--token-file"_s, token})
                     .exitCode,
                 0);
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
        const SbctlRun refused = admin(discovery({u"--wait"_s}));
        Terminal terminal(programPath(u"sbctl"_s), discovery(),
                          m_fixture->environmentOf(u"admin"_s));
        m_fixture->variables.clear();
        QCOMPARE(refused.exitCode, 4);
        QVERIFY2(refused.out.isEmpty() && refused.error.contains("agent.list"),
                 refused.error.constData());
        QVERIFY2(terminal.has("Only users with the agent.list permission"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 0);
    }
};

QTEST_GUILESS_MAIN(TestSbctlDiscover)
#include "tst_sbctl_discover.moc"
