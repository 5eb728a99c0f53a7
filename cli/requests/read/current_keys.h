// The keys that `sbctl run --all` requests from a secret that has keys.
#pragma once

#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Returns all keys of each secret, and waits for an agent if one is looking them up. Ends the
/// command if a list could be incomplete or out of date.
[[nodiscard]] std::vector<QStringList> currentKeysOf(Session &session,
                                                     const RequestTargets &targets);

/// Secrets from which `--all` takes every key, with the keys that are requested.
using WholeSecrets = std::vector<std::pair<RequestTarget, QStringList>>;

/// Ends the command if a secret now has other keys too. Call this after the reads, which update the
/// server's lists.
void stopAtNewKeys(Session &session, const WholeSecrets &secrets);

} // namespace sb::cli
