// Logins at Google: by a service account's key, by workload identity federation, by a program, or
// with the account of the machine or pod.
#pragma once

#include "agent/google/google_settings.h"
#include "agent/providers/token_cache.h"
#include "shared/core/result.h"

#include <stop_token>

namespace sb::agent {

/// Returns why no login is possible with the file of the settings. Makes no call.
[[nodiscard]] core::Result<void> checkGoogleCredentials(const GoogleSettings &settings);

/// Reads all files again. Returns storeTrouble() or Unavailable.
[[nodiscard]] core::Result<AccessToken> logInAtGoogle(const GoogleSettings &settings,
                                                      const std::stop_token &stop);

} // namespace sb::agent
