// Rejects valid but unsafe settings (invariant S12).
#pragma once

#include "server/config/server_config.h"

#include <QStringList>

namespace sb::config {

/// Returns one sentence per unsafe setting, each with the variable to change. Empty: the server may
/// start.
[[nodiscard]] QStringList refusalsToServe(const ServerConfig &config);
/// Returns those that SB_ENV=dev lifts, whatever SB_ENV is.
[[nodiscard]] QStringList refusalsOfProduction(const ServerConfig &config);

} // namespace sb::config
