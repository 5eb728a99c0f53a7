// Derives a profile's HTTP connection settings, and enforces the rules for sending data to its
// server.
#pragma once

#include "console/session/connection_profile.h"
#include "shared/client/http_client.h"

namespace sb::console {

/// Returns the settings. Fails with InvalidValue and the reason if nothing may be sent to the
/// server, either because the profile doesn't allow plain http to another machine, or because the
/// certificate file is unreadable.
[[nodiscard]] core::Result<client::TransportSettings>
transportFor(const ConnectionProfile &profile);

} // namespace sb::console
