// Reads the SB_OIDC_… settings for logging in with the company's identity provider.
#pragma once

#include "server/config/server_config.h"
#include "shared/process/setting_source.h"

namespace sb::config {

/// `hasPublicUrl` is whether SB_PUBLIC_URL is set, which this login method requires.
[[nodiscard]] ProviderLoginSettings readProviderLoginSettings(process::SettingSource &settings,
                                                              bool hasPublicUrl);

/// Reads who may log in with a password. `config.providerLogin` must already be set.
void readPasswordLogin(process::SettingSource &settings, ServerConfig &config);

} // namespace sb::config
