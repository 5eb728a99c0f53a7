// Reads the SB_OIDC_… settings for logging in with the company's identity provider.
#pragma once

#include "server/config/server_config.h"
#include "shared/process/setting_source.h"

namespace sb::config {

/// `hasPublicUrl` is whether SB_PUBLIC_URL is set, which this login method requires.
[[nodiscard]] ProviderLoginSettings readProviderLoginSettings(process::SettingSource &settings,
                                                              bool hasPublicUrl);

/// Reads who may log in with a password (SB_PASSWORD_LOGIN). Returns std::nullopt if everyone may.
/// `hasProvider` is whether there is another way to log in.
[[nodiscard]] std::optional<QStringList> readPasswordLogin(process::SettingSource &settings,
                                                           bool hasProvider);

} // namespace sb::config
