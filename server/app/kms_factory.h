// Creates the key service that the configuration selects.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/database/database.h"
#include "shared/crypto/random_source.h"

#include <memory>

namespace sb::app {

/// Makes no call to the key service, except to check the PIN of an HSM. Returns Forbidden when the
/// token rejects the PIN, and Unavailable when it does not answer. `random` must outlive the
/// result. The settings are copied.
[[nodiscard]] core::Result<std::unique_ptr<crypto::Kms>> makeKms(const config::ServerConfig &config,
                                                                 crypto::RandomSource &random);

/// Returns the error message for settings that name another key than the one of the database.
[[nodiscard]] QString anotherKeyFault(const config::ServerConfig &config);
/// Returns the error message if some rows need a master key that the settings lack, as after half a
/// rotation. Otherwise it is empty. A server without that key would fail their requests for good.
[[nodiscard]] QString missingKeyFault(const config::ServerConfig &config,
                                      const storage::Database &database);

} // namespace sb::app
