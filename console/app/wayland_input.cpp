#include "console/app/wayland_input.h"

#include <cstdint>
#include <utility>
#include <wayland-client.h>

// Made by wayland-scanner.
#include <ext-idle-notify-v1.h>
#include <ext-idle-notify-v1.inc>

namespace sb::console {

namespace {

/// Longer than the usual pause between two keys, so that typing causes few events.
constexpr std::chrono::milliseconds minIdleTime(5000);

} // namespace

WaylandInput::~WaylandInput()
{
    disconnectDisplay();
}

void WaylandInput::disconnectDisplay()
{
    m_events.reset();
    if (m_notification)
        ext_idle_notification_v1_destroy(std::exchange(m_notification, nullptr));
    if (m_notifier)
        ext_idle_notifier_v1_destroy(std::exchange(m_notifier, nullptr));
    if (m_seat)
        wl_seat_destroy(std::exchange(m_seat, nullptr));
    if (m_display)
        wl_display_disconnect(std::exchange(m_display, nullptr));
}

std::optional<std::chrono::milliseconds> WaylandInput::idleTime()
{
    if (!std::exchange(m_isAsked, true))
        connectDisplay();
    if (!m_events)
        return std::nullopt;
    return m_idle.isValid() ? std::chrono::milliseconds(m_idle.elapsed()) + minIdleTime
                            : std::chrono::milliseconds(0);
}

/// The program has its own connection, because Qt may use X11 under Wayland.
void WaylandInput::connectDisplay()
{
    m_display = wl_display_connect(nullptr);
    if (!m_display)
        return;
    static constexpr wl_registry_listener globals{
        .global =
            [](void *self, wl_registry *registry, std::uint32_t name, const char *interface,
               std::uint32_t) {
                static_cast<WaylandInput *>(self)->follow(registry, name, interface);
            },
        .global_remove = [](void *, wl_registry *, std::uint32_t) {}};
    static constexpr ext_idle_notification_v1_listener changes{
        .idled =
            [](void *self, ext_idle_notification_v1 *) {
                static_cast<WaylandInput *>(self)->m_idle.start();
            },
        .resumed =
            [](void *self, ext_idle_notification_v1 *) {
                static_cast<WaylandInput *>(self)->m_idle.invalidate();
            }};
    wl_registry *registry = wl_display_get_registry(m_display);
    wl_registry_add_listener(registry, &globals, this);
    wl_display_roundtrip(m_display);
    wl_registry_destroy(registry);
    if (!m_notifier || !m_seat)
        return disconnectDisplay();
    m_notification = ext_idle_notifier_v1_get_idle_notification(
        m_notifier, static_cast<std::uint32_t>(minIdleTime.count()), m_seat);
    ext_idle_notification_v1_add_listener(m_notification, &changes, this);
    wl_display_flush(m_display);
    m_events =
        std::make_unique<QSocketNotifier>(wl_display_get_fd(m_display), QSocketNotifier::Read);
    QObject::connect(m_events.get(), &QSocketNotifier::activated, m_events.get(), [this] {
        // A compositor that has ended tells nothing more.
        if (wl_display_dispatch(m_display) < 0)
            m_events.release()->deleteLater();
    });
}

void WaylandInput::follow(wl_registry *registry, std::uint32_t name, std::string_view interface)
{
    if (interface == ext_idle_notifier_v1_interface.name && !m_notifier)
        m_notifier = static_cast<ext_idle_notifier_v1 *>(
            wl_registry_bind(registry, name, &ext_idle_notifier_v1_interface, 1));
    else if (interface == wl_seat_interface.name && !m_seat)
        m_seat = static_cast<wl_seat *>(wl_registry_bind(registry, name, &wl_seat_interface, 1));
}

} // namespace sb::console
