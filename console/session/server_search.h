// Finds out whether a Secret Broker server responds at an address, before the user types a
// password.
#pragma once

#include "console/session/connection_profile.h"
#include "shared/client/broker_client.h"

namespace sb::console {

/// Passes the address at which the server responds to `callback`. A local address that was typed
/// without a scheme is tried with http first, because a test server has no certificate.
/// Destroying `context` cancels the search.
void findServer(const ConnectionProfile &profile, bool hasScheme, QObject *context,
                client::ResponseCallback<QUrl> callback);

} // namespace sb::console
