// Logins at Azure: as an application, by a program, or with the managed identity of the machine or
// service.
#pragma once

#include "agent/azure/azure_settings.h"
#include "agent/providers/token_cache.h"

namespace sb::agent {

/// Reads the token file again. Returns storeTrouble() or Unavailable.
[[nodiscard]] core::Result<AccessToken> logInAtAzure(const AzureSettings &settings,
                                                     const std::stop_token &stop);

} // namespace sb::agent
