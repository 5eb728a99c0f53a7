// Creates the key service that the configuration selects.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/database/database.h"
#include "shared/crypto/random_source.h"

#include <memory>

namespace sb::app {

/// Doesn't call the key service, except to check the PIN of an HSM. Returns Forbidden if the HSM
/// rejects the PIN, and Unavailable if the HSM doesn't respond. `random` must outlive the result.
/// The settings are copied.
[[nodiscard]] core::Result<std::unique_ptr<crypto::Kms>> makeKms(const config::ServerConfig &config,
                                                                 crypto::RandomSource &random);

/// Returns the error message to show when the configured key isn't the one that the database uses.
[[nodiscard]] QString anotherKeyFault(const config::ServerConfig &config);
/// Returns an error message if some rows need a master key that isn't configured, for example after
/// an unfinished rotation. Otherwise returns an empty string. A server without that key would
/// permanently fail the affected requests.
[[nodiscard]] QString missingKeyFault(const config::ServerConfig &config,
                                      const storage::Database &database);

} // namespace sb::app
