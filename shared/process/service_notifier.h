// Reports a service's state (ready, alive or stopping) to systemd or a compatible manager, as in
// sd_notify(3). Each report is one datagram, and nothing is sent without NOTIFY_SOCKET. We don't
// use libsystemd, because it blocks on every report if the manager isn't reading, and needs the
// variable to stay set.
#pragma once

#include <chrono>
#include <optional>

#include <QByteArray>
#include <QObject>
#include <QTimer>

namespace sb::process {

class ServiceNotifier : public QObject
{
    Q_OBJECT

public:
    /// Removes NOTIFY_SOCKET, WATCHDOG_USEC and WATCHDOG_PID from the environment, so that no child
    /// process can report for this one.
    ServiceNotifier();
    ~ServiceNotifier() override;

    /// Reports that the service is ready. From then on the event loop of the calling thread sends
    /// two keep-alive messages per watchdog interval. If the loop hangs, they stop and systemd
    /// restarts the service.
    void ready();
    /// Reports that settings are being reloaded. Call ready() afterwards.
    void reloading();

    /// Allows startup or shutdown to take this much longer, counted from now. It never shortens
    /// systemd's timeout.
    void extendTimeout(std::chrono::microseconds time);

    /// Sets how long shutdown may take. If TimeoutStopSec= is shorter, it's extended.
    void setStopTime(std::chrono::milliseconds most) { m_stopTime = most; }

    /// Reports that the service is shutting down. Keep-alive messages continue until the end.
    void stopping();

    /// Half of the watchdog interval. nullopt without a watchdog.
    [[nodiscard]] std::optional<std::chrono::microseconds> beat() const { return m_beat; }

private:
    void send(const QByteArray &state);

    QByteArray m_address;
    std::optional<std::chrono::microseconds> m_beat;
    std::optional<std::chrono::microseconds> m_stopTime;
    QTimer m_timer;
    int m_socket = -1;
};

} // namespace sb::process
