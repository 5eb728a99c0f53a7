// Gets the time since the last input from a Wayland compositor, using the ext-idle-notify-v1
// protocol.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>

#include <QElapsedTimer>
#include <QSocketNotifier>

struct ext_idle_notification_v1;
struct ext_idle_notifier_v1;
struct wl_display;
struct wl_registry;
struct wl_seat;

namespace sb::console {

class WaylandInput
{
public:
    WaylandInput() = default;
    ~WaylandInput();
    Q_DISABLE_COPY_MOVE(WaylandInput)

    /// Returns the idle time, or nullopt if the compositor doesn't report it. The first call
    /// connects to the compositor.
    [[nodiscard]] std::optional<std::chrono::milliseconds> idleTime();

private:
    void connectDisplay();
    void disconnectDisplay();
    void follow(wl_registry *registry, std::uint32_t name, std::string_view interface);

    bool m_isAsked = false;
    wl_display *m_display = nullptr;
    wl_seat *m_seat = nullptr;
    ext_idle_notifier_v1 *m_notifier = nullptr;
    ext_idle_notification_v1 *m_notification = nullptr;
    std::unique_ptr<QSocketNotifier> m_events;
    /// Runs while the desktop is idle.
    QElapsedTimer m_idle;
};

} // namespace sb::console
