#include "shared/process/service_notifier.h"
#include "tests/support/fakes/notify_inbox.h"

#include <unistd.h>

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using process::ServiceNotifier;
using test::NotifyInbox;

class TestServiceNotifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void cleanup()
    {
        for (const char *name : {"NOTIFY_SOCKET", "WATCHDOG_USEC", "WATCHDOG_PID"})
            qunsetenv(name);
    }

    void sendsReadyReloadingAndStoppingStates()
    {
        NotifyInbox inbox;
        qputenv("NOTIFY_SOCKET", inbox.address().toUtf8());
        ServiceNotifier notifier;
        QVERIFY2(!qEnvironmentVariableIsSet("NOTIFY_SOCKET"), "children do not speak for us");
        QCOMPARE(inbox.all(), QByteArrayList());
        notifier.ready();
        notifier.reloading();
        notifier.ready();
        notifier.stopping();
        const QByteArrayList messages = inbox.all();
        QCOMPARE(messages.size(), 4);
        QCOMPARE(messages[0], "READY=1");
        QVERIFY(messages[1].startsWith("RELOADING=1\nMONOTONIC_USEC="));
        QVERIFY(messages[1].split('=').last().toLongLong() > 0);
        QCOMPARE(messages[2], "READY=1");
        QCOMPARE(messages[3], "STOPPING=1");
        QTest::qWait(50);
        QCOMPARE(inbox.all().size(), 4);
    }

    void stoppingExtendsTimeoutByStopTime()
    {
        NotifyInbox inbox;
        qputenv("NOTIFY_SOCKET", inbox.address().toUtf8());
        ServiceNotifier notifier;
        notifier.setStopTime(10min);
        QCOMPARE(inbox.all(), QByteArrayList());
        notifier.stopping();
        // The extension must follow, because it applies to the state that systemd already knows.
        QCOMPARE(inbox.all(), (QByteArrayList{"STOPPING=1", "EXTEND_TIMEOUT_USEC=600000000"}));
    }

    void watchdogPingsRequireRunningEventLoop()
    {
        NotifyInbox inbox;
        qputenv("NOTIFY_SOCKET", inbox.address().toUtf8());
        qputenv("WATCHDOG_USEC", "100000");
        qputenv("WATCHDOG_PID", QByteArray::number(::getpid()));
        ServiceNotifier notifier;
        QVERIFY(notifier.beat() == 50ms);
        QVERIFY(!qEnvironmentVariableIsSet("WATCHDOG_USEC"));
        QTest::qWait(120);
        QCOMPARE(inbox.all(), QByteArrayList());
        notifier.ready();
        QVERIFY(inbox.has("WATCHDOG=1", 3));
        // A blocked event loop sends nothing.
        const auto before = inbox.all().count("WATCHDOG=1");
        QTest::qSleep(300);
        QCOMPARE(inbox.all().count("WATCHDOG=1"), before);
    }

    void watchdogIsOffWithoutValidSettings_data()
    {
        QTest::addColumn<QByteArray>("interval");
        QTest::addColumn<QByteArray>("process");
        QTest::newRow("not asked for") << QByteArray() << QByteArray();
        QTest::newRow("meant for another process") << "100000"_ba
                                                   << "1"_ba;
        QTest::newRow("no number") << "soon"_ba << QByteArray();
        QTest::newRow("nothing") << "0"_ba << QByteArray();
    }

    void watchdogIsOffWithoutValidSettings()
    {
        QFETCH(QByteArray, interval);
        QFETCH(QByteArray, process);
        NotifyInbox inbox;
        qputenv("NOTIFY_SOCKET", inbox.address().toUtf8());
        if (!interval.isEmpty())
            qputenv("WATCHDOG_USEC", interval);
        if (!process.isEmpty())
            qputenv("WATCHDOG_PID", process);
        ServiceNotifier notifier;
        QVERIFY(!notifier.beat());
        notifier.ready();
        QTest::qWait(120);
        QCOMPARE(inbox.all(), QByteArrayList{"READY=1"});
    }

    void missingNotifySocketCausesNoWarning()
    {
        QTest::failOnWarning(QRegularExpression(u"."_s));
        ServiceNotifier notifier;
        notifier.ready();
        notifier.stopping();
    }

    void failureToReachServiceManagerIsLogged()
    {
        qputenv("NOTIFY_SOCKET", "/nowhere/at/all");
        ServiceNotifier notifier;
        QTest::ignoreMessage(
            QtWarningMsg, "READY cannot be sent to the service manager: No such file or directory");
        notifier.ready();
    }

    void overlongSocketAddressIsLogged()
    {
        qputenv("NOTIFY_SOCKET", QByteArray(200, '/'));
        ServiceNotifier notifier;
        QTest::ignoreMessage(QtWarningMsg, "NOTIFY_SOCKET is too long for a socket address");
        notifier.ready();
        notifier.stopping();
    }
};

QTEST_GUILESS_MAIN(TestServiceNotifier)
#include "tst_service_notifier.moc"
