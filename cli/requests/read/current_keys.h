// The keys that `sbctl run --all` requests from a secret that has keys.
#pragma once

#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Returns all keys of the secret, and waits for an agent if one is looking them up. Ends the
/// command if the list could be incomplete or out of date.
[[nodiscard]] QStringList currentKeysOf(Session &session, const RequestTarget &target);

/// Ends the command if the secret now has keys other than `requested`. Call this after the read,
/// which updates the server's list.
void stopAtNewKeys(Session &session, const RequestTarget &target, const QStringList &requested);

} // namespace sb::cli
