// Rejects valid but unsafe settings (invariant S12).
#pragma once

#include "server/config/server_config.h"

#include <QStringList>

namespace sb::config {

/// Returns one sentence per unsafe setting, naming the variable to change. The server may start if
/// the list is empty.
[[nodiscard]] QStringList refusalsToServe(const ServerConfig &config);
/// Returns the reasons not to start that only apply in production. SB_ENV=dev waives them, but this
/// function lists them regardless of SB_ENV.
[[nodiscard]] QStringList refusalsOfProduction(const ServerConfig &config);

} // namespace sb::config
