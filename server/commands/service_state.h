// State of the systemd unit `sb-server.service`.
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::app {

struct ServiceState
{
    enum class Kind {
        /// The unit is active.
        Running,
        /// The service is starting, or isn't supposed to be running.
        Waiting,
        /// The service should run but does not.
        Down,
    };

    Kind kind = Kind::Waiting;
    /// Message for the operator: the state, since when, and what to do.
    QString text = {};
    qint64 mainPid = 0;
    /// True if a systemd drop-in lets the service use ports below 1024.
    bool mayTakeLowPorts = false;
};

/// Parses the NAME=VALUE lines of `systemctl show`. `lastLogLine` comes from the service's journal.
/// Returns nullopt when the unit does not exist.
[[nodiscard]] std::optional<ServiceState> serviceStateFrom(const QByteArray &shown,
                                                           const QString &lastLogLine);

/// Queries systemd. Returns nullopt when systemd does not run, as in a container.
[[nodiscard]] std::optional<ServiceState> serviceState();

} // namespace sb::app
