// Finds the program that listens on a port of this machine.
#pragma once

#include <optional>

#include <QString>

namespace sb::app {

struct PortHolder
{
    qint64 pid = 0;
    QString program = {};
};

/// Returns nullopt when the port is free, or when this user may not see its process.
[[nodiscard]] std::optional<PortHolder> holderOf(quint16 port);

} // namespace sb::app
