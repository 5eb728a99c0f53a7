// The time since the last input on the desktop: with a real X server, and with imitations of GNOME
// and of a Wayland compositor.
#include "console/app/desktop_input.h"

#include <thread>
#include <unistd.h>
#include <wayland-server.h>

#include <QApplication>
#include <QDBusConnection>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using console::DesktopInput;

// Made by wayland-scanner for the console.
extern const wl_interface ext_idle_notifier_v1_interface;
extern const wl_interface ext_idle_notification_v1_interface;

namespace {

/// Tells that the desktop is idle, or in use again, when a test says so.
class FakeCompositor
{
public:
    enum Event : std::uint32_t { Idled, Resumed };

    FakeCompositor() : m_display(wl_display_create())
    {
        if (::pipe(m_orders) != 0)
            qFatal("no pipe");
        m_socket = wl_display_add_socket_auto(m_display);
        wl_global_create(m_display, &wl_seat_interface, 1, this,
                         [](wl_client *client, void *, std::uint32_t version, std::uint32_t id) {
                             wl_resource_create(client, &wl_seat_interface,
                                                static_cast<int>(version), id);
                         });
        wl_global_create(
            m_display, &ext_idle_notifier_v1_interface, 1, this,
            [](wl_client *client, void *self, std::uint32_t version, std::uint32_t id) {
                wl_resource *notifier = wl_resource_create(client, &ext_idle_notifier_v1_interface,
                                                           static_cast<int>(version), id);
                wl_resource_set_implementation(notifier, &notifierCalls, self, nullptr);
            });
        m_source = wl_event_loop_add_fd(wl_display_get_event_loop(m_display), m_orders[0],
                                        WL_EVENT_READABLE, &FakeCompositor::obey, this);
        m_thread = std::thread([this] { wl_display_run(m_display); });
    }

    ~FakeCompositor()
    {
        ::close(m_orders[1]);
        m_thread.join();
        wl_event_source_remove(m_source);
        wl_display_destroy_clients(m_display);
        wl_display_destroy(m_display);
        ::close(m_orders[0]);
    }

    Q_DISABLE_COPY_MOVE(FakeCompositor)

    [[nodiscard]] QByteArray socket() const { return m_socket; }

    void sendEvent(Event event) const
    {
        if (::write(m_orders[1], &event, sizeof event) != sizeof event)
            qFatal("the compositor takes no orders");
    }

private:
    struct NotifierCalls
    {
        void (*destroy)(wl_client *, wl_resource *);
        void (*getIdleNotification)(wl_client *, wl_resource *, std::uint32_t id,
                                    std::uint32_t timeout, wl_resource *seat);
    };

    static void destroy(wl_client *, wl_resource *notifier) { wl_resource_destroy(notifier); }

    static void getIdleNotification(wl_client *client, wl_resource *notifier, std::uint32_t id,
                                    std::uint32_t, wl_resource *)
    {
        static_cast<FakeCompositor *>(wl_resource_get_user_data(notifier))->m_notification =
            wl_resource_create(client, &ext_idle_notification_v1_interface, 1, id);
    }

    static constexpr NotifierCalls notifierCalls{.destroy = destroy,
                                                 .getIdleNotification = getIdleNotification};

    static int obey(int orders, std::uint32_t, void *data)
    {
        auto *self = static_cast<FakeCompositor *>(data);
        Event event = Idled;
        if (::read(orders, &event, sizeof event) == sizeof event)
            wl_resource_post_event(self->m_notification, event);
        else
            wl_display_terminate(self->m_display);
        return 0;
    }

    wl_display *m_display;
    wl_event_source *m_source = nullptr;
    wl_resource *m_notification = nullptr;
    QByteArray m_socket;
    int m_orders[2] = {};
    std::thread m_thread;
};

} // namespace

class FakeMutter : public QObject
{
    Q_OBJECT
    Q_CLASSINFO("D-Bus Interface", "org.gnome.Mutter.IdleMonitor")

public Q_SLOTS:

    qulonglong GetIdletime() { return 4711; }
};

/// Returns nullopt if the desktop does not report its idle time before the timeout.
std::optional<std::chrono::milliseconds> askedFrom(DesktopInput &input,
                                                   int timeoutMs = test::deadlineMs)
{
    std::optional<std::chrono::milliseconds> idleTime;
    const auto connection = QObject::connect(
        &input, &DesktopInput::seen, [&](std::chrono::milliseconds ago) { idleTime = ago; });
    input.ask();
    (void)QTest::qWaitFor([&] { return idleTime.has_value(); }, timeoutMs);
    QObject::disconnect(connection);
    return idleTime;
}

class TestDesktopInput : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void x11IdleTimeResetsOnInputOutsideConsole()
    {
        DesktopInput input;
        QVERIFY(test::waitUntil([&] { return askedFrom(input) > 700ms; }));
        const auto before = askedFrom(input);
        QCOMPARE(QProcess::execute(u"xdotool"_s, {u"mousemove"_s, u"10"_s, u"10"_s}), 0);
        QVERIFY(askedFrom(input) < before);
    }

    void gnomeReportsIdleTime()
    {
        qputenv("WAYLAND_DISPLAY", "none");
        DesktopInput input;
        QVERIFY(!askedFrom(input, 1000));
        auto bus = QDBusConnection::connectToBus(QDBusConnection::SessionBus, u"mutter"_s);
        FakeMutter mutter;
        QVERIFY(bus.registerObject(u"/org/gnome/Mutter/IdleMonitor/Core"_s, &mutter,
                                   QDBusConnection::ExportAllSlots));
        QVERIFY(bus.registerService(u"org.gnome.Mutter.IdleMonitor"_s));
        QCOMPARE(askedFrom(input), std::optional(4711ms));
    }

    void waylandCompositorsReportIdleTime()
    {
        const QTemporaryDir runtime;
        qputenv("XDG_RUNTIME_DIR", runtime.path().toUtf8());
        const FakeCompositor compositor;
        qputenv("WAYLAND_DISPLAY", compositor.socket());
        DesktopInput input;
        QCOMPARE(askedFrom(input), std::optional(0ms));
        compositor.sendEvent(FakeCompositor::Idled);
        QVERIFY(test::waitUntil([&] { return askedFrom(input) >= 5s; }));
        compositor.sendEvent(FakeCompositor::Resumed);
        QVERIFY(test::waitUntil([&] { return askedFrom(input) == 0ms; }));
    }
};

int main(int argc, char *argv[])
{
    // The test must not use the desktop of the developer.
    if (!qEnvironmentVariableIsSet("SB_OWN_BUS")) {
        qputenv("SB_OWN_BUS", "1");
        QStringList arguments{u"--"_s};
        for (int at = 0; at < argc; ++at)
            arguments.append(QString::fromLocal8Bit(argv[at]));
        return QProcess::execute(u"dbus-run-session"_s, arguments);
    }
    QProcess screen;
    screen.start(u"Xvfb"_s, {u"-displayfd"_s, u"1"_s, u"-nolisten"_s, u"tcp"_s});
    if (!screen.waitForReadyRead(test::deadlineMs))
        qFatal("Xvfb does not start");
    qputenv("DISPLAY", ':' + screen.readLine().trimmed());
    qputenv("QT_QPA_PLATFORM", "xcb");
    qunsetenv("WAYLAND_DISPLAY");
    int status = 0;
    {
        const QApplication application(argc, argv);
        TestDesktopInput test;
        status = QTest::qExec(&test, argc, argv);
    }
    screen.terminate();
    screen.waitForFinished(test::deadlineMs);
    return status;
}

#include "tst_desktop_input.moc"
