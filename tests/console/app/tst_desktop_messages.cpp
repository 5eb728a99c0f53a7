// Desktop notifications, tested with a fake notification service on a private session bus.
#include "console/app/desktop_messages.h"
#include "tests/console/support/scripted_broker.h"

#include <QApplication>
#include <QDBusConnection>
#include <QDBusPendingCallWatcher>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DesktopMessages;
using console::DesktopNotice;

/// Notification service with the interface of real desktops.
class FakeNotifications : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.freedesktop.Notifications")

public:
    struct Shown
    {
        uint id = 0;
        QString title = {};
        QString text = {};
        QStringList actions = {};
        int timeout = 0;
    };

    std::vector<Shown> shown;

public Q_SLOTS:

    uint Notify(const QString & /*program*/, uint /*replaces*/, const QString & /*icon*/,
                const QString &title, const QString &text, const QStringList &actions,
                const QVariantMap & /*hints*/, int timeout)
    {
        shown.push_back({++m_last, title, text, actions, timeout});
        return m_last;
    }

    void CloseNotification(uint id)
    {
        std::erase_if(shown, [id](const Shown &each) { return each.id == id; });
        Q_EMIT NotificationClosed(id, 3);
    }

Q_SIGNALS:
    void ActionInvoked(uint id, const QString &action);
    void NotificationClosed(uint id, uint reason);

private:
    uint m_last = 0;
};

class TestDesktopMessages : public QObject
{
    Q_OBJECT

private:
    static DesktopNotice notice(const QString &title)
    {
        return {.title = title, .text = u"text"_s, .requestId = QUuid::createUuid()};
    }

    static bool hasAllReplies(const DesktopMessages &messages)
    {
        return !messages.findChild<QDBusPendingCallWatcher *>();
    }

private Q_SLOTS:

    void noticeIsReportedUndeliveredWithoutNotificationService()
    {
        DesktopMessages messages;
        std::vector<DesktopNotice> undelivered;
        connect(&messages, &DesktopMessages::undelivered, this,
                [&](const DesktopNotice &each) { undelivered.push_back(each); });
        const DesktopNotice one = notice(u"one"_s);
        messages.showNotice(one);
        QTRY_COMPARE(undelivered.size(), std::size_t{1});
        QCOMPARE(undelivered.front().requestId, one.requestId);
    }

    void clickingNotificationOpensItsRequest()
    {
        auto bus = QDBusConnection::connectToBus(QDBusConnection::SessionBus, u"desktop"_s);
        FakeNotifications desktop;
        QVERIFY(bus.registerObject(u"/org/freedesktop/Notifications"_s, &desktop,
                                   QDBusConnection::ExportAllSlots |
                                       QDBusConnection::ExportAllSignals));
        QVERIFY(bus.registerService(u"org.freedesktop.Notifications"_s));
        DesktopMessages messages;
        std::vector<QUuid> wanted;
        connect(&messages, &DesktopMessages::requestWanted, this,
                [&](const QUuid &id) { wanted.push_back(id); });
        const DesktopNotice first = notice(u"first"_s);
        const DesktopNotice second = notice(u"second"_s);
        messages.showNotice(first);
        messages.showNotice(second);
        QTRY_COMPARE(desktop.shown.size(), std::size_t{2});
        QCOMPARE(desktop.shown.front().title, u"first"_s);
        QVERIFY(desktop.shown.front().actions.contains(u"default"_s));
        // The reply with the message's id must arrive before the click.
        QTRY_VERIFY(hasAllReplies(messages));
        Q_EMIT desktop.ActionInvoked(4711, u"default"_s);
        Q_EMIT desktop.ActionInvoked(desktop.shown.front().id, u"default"_s);
        QTRY_COMPARE(wanted.size(), std::size_t{1});
        QCOMPARE(wanted.front(), first.requestId);
        QTRY_COMPARE(desktop.shown.size(), std::size_t{1});

        // The open message is merged into the new one.
        for (int number = 0; number < 20; ++number)
            messages.showNotice(notice(QString::number(number)));
        QTRY_VERIFY(desktop.shown.size() == 1 && desktop.shown.front().title.contains(u"21"_s));
        QVERIFY(desktop.shown.front().text.contains(u"19"_s));
        QTRY_VERIFY(hasAllReplies(messages));
        Q_EMIT desktop.ActionInvoked(desktop.shown.front().id, u"default"_s);
        QTRY_COMPARE(wanted.size(), std::size_t{2});
        QVERIFY(wanted.back().isNull());

        messages.showNotice(notice(u"secret business"_s));
        QTRY_COMPARE(desktop.shown.size(), std::size_t{1});
        QTRY_VERIFY(hasAllReplies(messages));
        messages.withdraw();
        QTRY_VERIFY(desktop.shown.empty());
        bus.unregisterService(u"org.freedesktop.Notifications"_s);
    }

    void consoleWarnsWhenNotificationsArePaused_data()
    {
        QTest::addColumn<QString>("label");
        QTest::newRow("locked") << u"Locked"_s;
        QTest::newRow("session ended") << u"Signed out"_s;
    }

    void consoleWarnsWhenNotificationsArePaused()
    {
        QFETCH(const QString, label);
        auto bus = QDBusConnection::connectToBus(QDBusConnection::SessionBus, u"desktop"_s);
        FakeNotifications desktop;
        QVERIFY(bus.registerObject(u"/org/freedesktop/Notifications"_s, &desktop,
                                   QDBusConnection::ExportAllSlots |
                                       QDBusConnection::ExportAllSignals));
        QVERIFY(bus.registerService(u"org.freedesktop.Notifications"_s));
        // Otherwise the sign-in form would make the bus start the developer's keyring.
        bus.registerService(u"org.freedesktop.secrets"_s);
        test::ScriptedBroker broker;
        broker.setResponse("GET /api/v1/requests?", {.body = test::waitingRequests(7)});
        test::ScriptedConsole scripted(broker.server.url());
        console::ConsoleApplication &app = scripted.app;
        QTRY_VERIFY(app.window().windowTitle().startsWith(u"(7)"_s));
        const QSystemTrayIcon &tray = app.tray().trayIcon();
        const auto hasBadge = [](const QIcon &icon) {
            return icon.pixmap(32).toImage() == console::countedIcon(7).pixmap(32).toImage();
        };
        QVERIFY(hasBadge(tray.icon()) && hasBadge(app.window().windowIcon()));
        app.messages().showNotice(notice(u"secret business"_s));
        QTRY_VERIFY(!desktop.shown.empty() && hasAllReplies(app.messages()));

        if (label == "Locked"_L1)
            app.session().lock();
        else
            app.session().noticeEnd();
        QVERIFY(app.window().windowTitle().startsWith(label));
        QVERIFY(tray.toolTip().contains(label));
        QVERIFY(!hasBadge(tray.icon()) && !hasBadge(app.window().windowIcon()));
        QTRY_VERIFY(desktop.shown.size() == 1 && desktop.shown.front().timeout == 0);
        QTRY_VERIFY(hasAllReplies(app.messages()));

        // An abandoned sign-in leaves the notification in place.
        const uint paused = desktop.shown.front().id;
        const console::ConnectionProfile profile = app.session().profile();
        app.session().signIn(profile, u"a@b"_s, core::SecretBytes::copyOf("p"));
        app.session().cancelSignIn();
        app.messages().showNotice(notice(u"marker"_s));
        QTRY_VERIFY(!desktop.shown.empty() && desktop.shown.back().title == "marker"_L1);
        QCOMPARE(desktop.shown.size(), std::size_t{2});
        QCOMPARE(desktop.shown.front().id, paused);

        app.session().signIn(profile, u"a@b"_s, core::SecretBytes::copyOf("p"));
        QTRY_VERIFY(desktop.shown.empty());
        QVERIFY(app.window().windowTitle().startsWith(u"(7)"_s));
        QVERIFY(hasBadge(tray.icon()));
        bus.unregisterService(u"org.freedesktop.Notifications"_s);
    }
};

int main(int argc, char *argv[])
{
    // The tests must not use the session bus of the developer.
    if (!qEnvironmentVariableIsSet("SB_OWN_BUS")) {
        qputenv("SB_OWN_BUS", "1");
        QStringList arguments{u"--"_s};
        for (int at = 0; at < argc; ++at)
            arguments.append(QString::fromLocal8Bit(argv[at]));
        return QProcess::execute(u"dbus-run-session"_s, arguments);
    }
    const QApplication application(argc, argv);
    TestDesktopMessages test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_desktop_messages.moc"
