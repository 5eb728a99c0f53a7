#include "console/app/desktop_input.h"

#include <cstdlib>
#include <memory>
#include <xcb/screensaver.h>

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

std::optional<std::chrono::milliseconds> idleTimeOfX11()
{
    const auto *x11 = qGuiApp->nativeInterface<QNativeInterface::QX11Application>();
    xcb_connection_t *connection = x11 ? x11->connection() : nullptr;
    if (!connection)
        return std::nullopt;
    // Calling an extension that the X server lacks would close the connection.
    const auto *extension = xcb_get_extension_data(connection, &xcb_screensaver_id);
    if (!extension || !extension->present)
        return std::nullopt;
    const xcb_window_t root = xcb_setup_roots_iterator(xcb_get_setup(connection)).data->root;
    const std::unique_ptr<xcb_screensaver_query_info_reply_t, decltype(&std::free)> info(
        xcb_screensaver_query_info_reply(connection, xcb_screensaver_query_info(connection, root),
                                         nullptr),
        &std::free);
    return info ? std::optional(std::chrono::milliseconds(info->ms_since_user_input))
                : std::nullopt;
}

} // namespace

void DesktopInput::ask()
{
    // Under Wayland, X11 only sees input to X11 windows, so its idle time can't be used.
    if (!qEnvironmentVariableIsSet("WAYLAND_DISPLAY")) {
        if (const auto ago = idleTimeOfX11())
            Q_EMIT seen(*ago);
    } else if (const auto ago = m_wayland.idleTime()) {
        Q_EMIT seen(*ago);
    } else {
        askMutter();
    }
}

/// GNOME reports the idle time through its own D-Bus interface.
void DesktopInput::askMutter()
{
    const QString service = u"org.gnome.Mutter.IdleMonitor"_s;
    auto *watcher = new QDBusPendingCallWatcher(
        QDBusConnection::sessionBus().asyncCall(QDBusMessage::createMethodCall(
            service, u"/org/gnome/Mutter/IdleMonitor/Core"_s, service, u"GetIdletime"_s)),
        this);
    connect(watcher, &QDBusPendingCallWatcher::finished, this, [this, watcher] {
        const QDBusPendingReply<quint64> ago = *watcher;
        watcher->deleteLater();
        if (!ago.isError())
            Q_EMIT seen(std::chrono::milliseconds(ago.value()));
    });
}

} // namespace sb::console

#include "moc_desktop_input.cpp"
