// Logs in to Azure as an application, through an external command, or with the managed identity of
// the machine or service.
#pragma once

#include "agent/azure/azure_settings.h"
#include "agent/providers/token_cache.h"

namespace sb::agent {

/// Fetches an access token, rereading the federated token file each time. Fails with storeTrouble()
/// or Unavailable.
[[nodiscard]] core::Result<AccessToken> logInAtAzure(const AzureSettings &settings,
                                                     const std::stop_token &stop);

} // namespace sb::agent
