// Messages of sb-server and sb-agent to systemd: ready when they listen, alive while the event loop
// runs, and stopping.
#include "tests/support/fakes/notify_inbox.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>
#include <csignal>

#include <QFile>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::NotifyInbox;
using test::PostgresFixture;
using test::ServeProcess;

class TestSystemdNotify : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void serverNotifiesSystemdOfItsState()
    {
        NotifyInbox inbox;
        ServeProcess server(
            PostgresFixture::instance().freshDatabase(), test::freePort(),
            {{u"NOTIFY_SOCKET"_s, inbox.address()}, {u"WATCHDOG_USEC"_s, u"200000"_s}});
        server.start();
        QVERIFY(inbox.has("READY=1"));
        QTcpSocket socket;
        socket.connectToHost(u"127.0.0.1"_s, server.port());
        QVERIFY(socket.waitForConnected(test::deadlineMs));
        QVERIFY(inbox.has("WATCHDOG=1", 3));
        QVERIFY(!inbox.all().contains("STOPPING=1"));

        // After SIGHUP the server reloads its files and continues.
        QCOMPARE(::kill(static_cast<pid_t>(server.pid()), SIGHUP), 0);
        QVERIFY(inbox.has("READY=1", 2));
        const QByteArrayList messages = inbox.all();
        const auto isReloading = [](const QByteArray &text) {
            return text.startsWith("RELOADING=1\nMONOTONIC_USEC=");
        };
        QVERIFY(std::find_if(messages.begin(), messages.end(), isReloading) != messages.end());
        QVERIFY(server.runs());

        // A hung server sends no watchdog messages, so systemd can restart it.
        QCOMPARE(::kill(static_cast<pid_t>(server.pid()), SIGSTOP), 0);
        QVERIFY(test::waitUntil([&] {
            QFile status(u"/proc/%1/status"_s.arg(server.pid()));
            return status.open(QIODevice::ReadOnly) && status.readAll().contains("T (stopped)");
        }));
        const auto before = inbox.all().count("WATCHDOG=1");
        QTest::qWait(600);
        QCOMPARE(inbox.all().count("WATCHDOG=1"), before);
        QCOMPARE(::kill(static_cast<pid_t>(server.pid()), SIGCONT), 0);
        QVERIFY(inbox.has("WATCHDOG=1", int(before) + 1));

        server.terminate();
        QVERIFY(inbox.has("STOPPING=1"));
        QCOMPARE(server.exitCode(), 0);
        QCOMPARE(inbox.all().first(), "READY=1");
        // The server requests enough time for its shutdown. Otherwise systemd could kill it too
        // early.
        const QByteArrayList all = inbox.all();
        const auto asked = std::find_if(all.begin(), all.end(), [](const QByteArray &text) {
            return text.startsWith("EXTEND_TIMEOUT_USEC=");
        });
        QVERIFY(asked != all.end());
        QVERIFY2(asked->split('=').last().toLongLong() > 15'200'000, "delay and grace, and more");
    }

    void failedServerStartSendsNoNotification()
    {
        NotifyInbox inbox;
        QProcess server;
        QProcessEnvironment environment = test::environmentWithoutSettings();
        environment.insert(u"NOTIFY_SOCKET"_s, inbox.address());
        environment.insert(u"SB_JWT_SECRET"_s, u"short"_s);
        server.setProcessEnvironment(environment);
        server.start(test::programPath(u"sb-server"_s), {u"serve"_s});
        QVERIFY(server.waitForFinished(test::deadlineMs));
        QCOMPARE(server.exitCode(), 2);
        QCOMPARE(inbox.all(), QByteArrayList());
    }

    void agentNotifiesSystemdWhileServerIsUnreachable()
    {
        NotifyInbox inbox;
        QTemporaryDir files;
        QProcess agent;
        QProcessEnvironment environment = test::environmentWithoutSettings();
        for (const auto &[name, value] : std::map<QString, QString>{
                 {u"NOTIFY_SOCKET"_s, inbox.address()},
                 {u"WATCHDOG_USEC"_s, u"200000"_s},
                 {u"SB_CP_ENDPOINT"_s, u"http://127.0.0.1:9"_s},
                 {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                 {u"SB_AGENT_ID"_s, u"6e0a6a8e-3c0f-4c0e-9d0a-000000000001"_s},
                 {u"SB_AGENT_SECRET"_s, QString(43, u'A')},
                 {u"SB_FILE_ROOT"_s, files.path()},
                 {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}})
            environment.insert(name, value);
        agent.setProcessEnvironment(environment);
        agent.start(test::programPath(u"sb-agent"_s), QStringList());
        QVERIFY(agent.waitForStarted(test::deadlineMs));
        QVERIFY(inbox.has("READY=1"));
        QVERIFY(inbox.has("WATCHDOG=1", 3));
        agent.terminate();
        QVERIFY(inbox.has("STOPPING=1"));
        QVERIFY(agent.state() == QProcess::NotRunning || agent.waitForFinished(test::deadlineMs));
        QCOMPARE(agent.exitCode(), 0);
    }
};

QTEST_GUILESS_MAIN(TestSystemdNotify)
#include "tst_systemd_notify.moc"
