// Logs in to Google with a service account key, workload identity federation, an external command,
// or the account of the machine or pod.
#pragma once

#include "agent/google/google_settings.h"
#include "agent/providers/token_cache.h"
#include "shared/core/result.h"

#include <stop_token>

namespace sb::agent {

/// Checks that the configured credentials file can be used to log in. Doesn't contact Google.
[[nodiscard]] core::Result<void> checkGoogleCredentials(const GoogleSettings &settings);

/// Fetches an access token, rereading all files each time. Fails with storeTrouble() or
/// Unavailable.
[[nodiscard]] core::Result<AccessToken> logInAtGoogle(const GoogleSettings &settings,
                                                      const std::stop_token &stop);

} // namespace sb::agent
