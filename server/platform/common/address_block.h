// Groups client addresses for the limits on unauthenticated calls.
#pragma once

#include <QString>

namespace sb::services {

/// Returns an IPv4 address unchanged. Returns an IPv6 address as its /64 network, because a single
/// host can use all addresses of that network.
[[nodiscard]] QString addressBlock(const QString &address);

} // namespace sb::services
