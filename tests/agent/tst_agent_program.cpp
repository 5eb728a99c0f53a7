// Command line of sb-agent, startup errors and the key file.
#include "tests/agent/agent_fixture.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

/// Removes the permission bits that Qt adds for the calling user.
QFile::Permissions rightsOf(const QString &path)
{
    return QFile::permissions(path) & QFile::Permissions::fromInt(0x7077);
}

constexpr auto ownersAlone = QFile::ReadOwner | QFile::WriteOwner;

void write(const QString &path, const QByteArray &content, QFile::Permissions rights)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        qFatal("cannot write %s", qPrintable(path));
    file.setPermissions(rights);
}

QByteArray keyThatWasPut(AgentFixture &fixture)
{
    if (!waitUntil([&] { return fixture.plane.count("/public-key") > 0; }))
        return {};
    return fixture.plane.server().requests().at(0).body;
}

} // namespace

class TestAgentProgram : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void helpAndVersionFlagsWork()
    {
        AgentProcess help({}, {u"--help"_s});
        QCOMPARE(help.exitCode(), 0);
        for (const char *word : {"--cp-endpoint", "SB_AGENT_SECRET", "--file-root", "--log-level"})
            QVERIFY2(help.output().contains(word), word);
        QVERIFY(!help.output().contains("--agent-secret"));
        AgentProcess version({}, {u"--version"_s});
        QCOMPARE(version.exitCode(), 0);
        QVERIFY(version.output().startsWith("sb-agent "));
    }

    void invalidSettingIsNamedInError_data()
    {
        QTest::addColumn<QString>("variable");
        QTest::addColumn<QString>("value");
        QTest::newRow("no server") << u"SB_CP_ENDPOINT"_s << QString();
        QTest::newRow("no URL") << u"SB_CP_ENDPOINT"_s << u"broker"_s;
        QTest::newRow("a wrong id") << u"SB_AGENT_ID"_s << u"7"_s;
        QTest::newRow("a public probe") << u"SB_LOCAL_ADDR"_s << u"0.0.0.0:0"_s;
        QTest::newRow("no directory") << u"SB_FILE_ROOT"_s << u"/nowhere/at/all"_s;
        QTest::newRow("a short key") << u"SB_AGENT_PRIVATE_KEY"_s << u"AAAA"_s;
        QTest::newRow("no provider") << u"SB_FILE_ROOT"_s << QString();
    }

    void invalidSettingIsNamedInError()
    {
        QFETCH(QString, variable);
        QFETCH(QString, value);
        AgentFixture fixture;
        fixture.variables[variable] = value;
        fixture.start();
        QCOMPARE(fixture.agent->exitCode(), 2);
        QVERIFY2(fixture.agent->output().contains(variable.toLatin1()),
                 fixture.agent->output().constData());
        QVERIFY(!fixture.agent->output().contains(fixture.plane.agentSecret()));
    }

    void allInvalidSettingsAreReportedTogether()
    {
        const std::map<QString, QString> variables{{u"SB_CLAIM_CONCURRENCY"_s, u"0"_s},
                                                   {u"LOG_LEVEL"_s, u"loud"_s}};
        AgentProcess agent(variables);
        QCOMPARE(agent.exitCode(), 2);
        for (const char *word : {"SB_CLAIM_CONCURRENCY", "LOG_LEVEL", "SB_CP_ENDPOINT"})
            QVERIFY2(agent.output().contains(word), word);
    }

    void invalidArgumentsExitWithUsageError_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("unknown") << QStringList{u"--colour"_s, u"red"_s};
        QTest::newRow("a credential") << QStringList{u"--agent-secret"_s, u"x"_s};
        QTest::newRow("without value") << QStringList{u"--log-level"_s};
        QTest::newRow("no flag") << QStringList{u"run"_s};
    }

    void invalidArgumentsExitWithUsageError()
    {
        QFETCH(QStringList, arguments);
        AgentProcess agent({}, arguments);
        QCOMPARE(agent.exitCode(), 2);
    }

    void nextFlagIsNotConsumedAsValue()
    {
        AgentProcess agent({}, {u"--insecure-transport"_s, u"--log-level"_s, u"info"_s});
        QCOMPARE(agent.exitCode(), 2);
        QVERIFY(agent.output().contains(
            "The --insecure-transport flag requires a value. Boolean flags take true"));
    }

    void aFlagWinsOverItsVariable()
    {
        AgentFixture fixture;
        fixture.variables[u"SB_CP_ENDPOINT"_s] = u"https://elsewhere.invalid"_s;
        fixture.agent = std::make_unique<AgentProcess>(
            fixture.variables, QStringList{u"--cp-endpoint"_s, fixture.plane.url().toString(),
                                           u"--shutdown-grace=1s"_s});
        QVERIFY(!keyThatWasPut(fixture).isEmpty());
    }

    void plainHttpRequiresInsecureTransportSetting()
    {
        AgentFixture fixture;
        fixture.variables.erase(u"SB_INSECURE_TRANSPORT"_s);
        fixture.start();
        QCOMPARE(fixture.agent->exitCode(), 2);
        QVERIFY(fixture.agent->output().contains("https"));
    }

    void theIdentityMayComeFromAFile()
    {
        AgentFixture fixture;
        const QString path = fixture.root.path() + u"/identity"_s;
        // This moc version fails to parse raw strings here.
        write(path,
              // Text file format of Windows.
              "\xef\xbb\xbf{\"agent_id\":\"" +
                  fixture.plane.agentId().toByteArray(QUuid::WithoutBraces) +
                  "\",\"agent_secret\":\"" + fixture.plane.agentSecret() + "\"}\r\n",
              ownersAlone);
        fixture.variables.erase(u"SB_AGENT_ID"_s);
        fixture.variables.erase(u"SB_AGENT_SECRET"_s);
        fixture.variables[u"SB_IDENTITY_FILE"_s] = path;
        fixture.start();
        QTRY_COMPARE(fixture.agent->probe(u"/readyz"_s).first, 200);

        QFile::setPermissions(path, ownersAlone | QFile::ReadOther);
        fixture.start();
        QCOMPARE(fixture.agent->exitCode(), 2);
        QVERIFY(fixture.agent->output().contains("SB_IDENTITY_FILE"));
    }

    void privateKeyFileIsCreatedOnceAndReusedAfterRestart()
    {
        AgentFixture fixture;
        const QString path = fixture.root.path() + u"/agent.key"_s;
        fixture.variables[u"SB_AGENT_PRIVATE_KEY_FILE"_s] = path;
        fixture.start();
        const QByteArray first = keyThatWasPut(fixture);
        QVERIFY(!first.isEmpty());
        QCOMPARE(rightsOf(path), QFile::Permissions(ownersAlone));
        QCOMPARE(QFileInfo(path).size(), 32);
        fixture.start();
        QTRY_COMPARE(fixture.plane.count("/public-key"), 2);
        for (const ScriptedRequest &request : fixture.plane.server().requests()) {
            if (request.target.endsWith("/public-key"))
                QCOMPARE(request.body, first);
        }
        QCOMPARE(fixture.agent->probe(u"/healthz"_s).first, 200);
    }

    void invalidOrWorldReadableKeyFileIsRejected_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QFile::Permissions>("rights");
        QTest::newRow("others may read it")
            << QByteArray(32, 'k') << QFile::Permissions(ownersAlone | QFile::ReadOther);
        QTest::newRow("too short") << QByteArray(31, 'k') << QFile::Permissions(ownersAlone);
        QTest::newRow("empty") << QByteArray() << QFile::Permissions(ownersAlone);
    }

    void invalidOrWorldReadableKeyFileIsRejected()
    {
        QFETCH(QByteArray, content);
        QFETCH(QFile::Permissions, rights);
        AgentFixture fixture;
        const QString path = fixture.root.path() + u"/agent.key"_s;
        write(path, content, rights);
        fixture.variables[u"SB_AGENT_PRIVATE_KEY_FILE"_s] = path;
        fixture.start();
        QCOMPARE(fixture.agent->exitCode(), 2);
        QVERIFY(fixture.agent->output().contains("agent.key"));
        QCOMPARE(fixture.plane.count("/public-key"), 0);
    }

    void processIsNotDumpable()
    {
        AgentFixture fixture;
        fixture.start();
        QVERIFY(!fixture.agent->probes().isEmpty());
        // The kernel assigns the files of a non-dumpable process to root.
        const QString path = u"/proc/%1/environ"_s.arg(fixture.agent->pid());
        QCOMPARE(QFileInfo(path).ownerId(), 0U);
    }

    void unknownProbePathReturns404()
    {
        AgentFixture fixture;
        fixture.start();
        QCOMPARE(fixture.agent->probe(u"/secrets"_s).first, 404);
        const QByteArray metrics = fixture.agent->probe(u"/metrics"_s).second;
        QVERIFY(metrics.contains("sb_agent_build_info{version="));
        QVERIFY(metrics.contains("sb_agent_running_jobs 0"));
    }

    void addressInUseIsNamedInError()
    {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost));
        const QString address = u"127.0.0.1:%1"_s.arg(other.serverPort());
        AgentFixture fixture;
        fixture.variables[u"SB_LOCAL_ADDR"_s] = address;
        fixture.start();
        QVERIFY(fixture.agent->exitCode() > 0);
        QVERIFY2(fixture.agent->output().contains(address.toLatin1() + " (SB_LOCAL_ADDR)"),
                 fixture.agent->output().constData());
    }

    void metricsAddressServesOnlyMetrics()
    {
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost));
        const quint16 port = other.serverPort();
        AgentFixture fixture;
        fixture.variables[u"SB_AGENT_METRICS_ADDR"_s] = u"127.0.0.1:%1"_s.arg(port);
        other.close();
        fixture.start();
        QCOMPARE(fixture.agent->probe(u"/healthz"_s).first, 200);
        const auto responseTo = [&](const QByteArray &path) {
            QTcpSocket socket;
            socket.connectToHost(QHostAddress::LocalHost, port);
            socket.write("GET " + path + " HTTP/1.0\r\n\r\n");
            socket.waitForDisconnected(deadlineMs);
            return socket.readAll();
        };
        QVERIFY(responseTo("/metrics").contains("sb_agent_build_info{version="));
        QVERIFY(responseTo("/readyz").startsWith("HTTP/1.1 404 "));
    }

    void probeEndpointAcceptsOnlyWellFormedGetRequests_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QByteArray>("expectedStart");
        QTest::newRow("no GET") << "POST /healthz HTTP/1.1\r\n\r\n"_ba
                                << "HTTP/1.1 405 "_ba;
        QTest::newRow("no HTTP") << "hello\r\n\r\n"_ba
                                 << "HTTP/1.1 400 "_ba;
        QTest::newRow("a head without end") << QByteArray(10'000, 'x') << "HTTP/1.1 431 "_ba;
        QTest::newRow("in pieces") << "GET /healthz HTTP/1.0\r\nHost: x\r\n\r\n"_ba
                                   << "HTTP/1.1 200 "_ba;
    }

    void probeEndpointAcceptsOnlyWellFormedGetRequests()
    {
        QFETCH(QByteArray, sent);
        QFETCH(QByteArray, expectedStart);
        AgentFixture fixture;
        fixture.start();
        const QUrl probes = fixture.agent->probes();
        QTcpSocket socket;
        socket.connectToHost(probes.host(), static_cast<quint16>(probes.port()));
        QVERIFY(socket.waitForConnected(deadlineMs));
        socket.write(sent.first(5));
        QVERIFY(socket.waitForBytesWritten(deadlineMs));
        socket.write(sent.sliced(5));
        QTRY_COMPARE(socket.state(), QTcpSocket::UnconnectedState);
        const QByteArray got = socket.readAll();
        QVERIFY2(got.startsWith(expectedStart), got.constData());
    }

    void idleConnectionsDoNotBlockHealthProbe()
    {
        AgentFixture fixture;
        fixture.start();
        const QUrl probes = fixture.agent->probes();
        std::vector<std::unique_ptr<QTcpSocket>> held;
        for (int count = 0; count < 60; ++count) {
            held.push_back(std::make_unique<QTcpSocket>());
            held.back()->connectToHost(probes.host(), static_cast<quint16>(probes.port()));
            QVERIFY(held.back()->waitForConnected(deadlineMs));
        }
        QCOMPARE(fixture.agent->probe(u"/healthz"_s).first, 200);
        // Every connection is closed, by a newer connection or by the timeout.
        for (const auto &socket : held)
            QTRY_COMPARE(socket->state(), QTcpSocket::UnconnectedState);
    }
};

QTEST_GUILESS_MAIN(TestAgentProgram)
#include "tst_agent_program.moc"
