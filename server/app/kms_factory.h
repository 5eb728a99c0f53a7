// Creates the key service that the configuration selects.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/crypto/kms.h"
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

} // namespace sb::app
