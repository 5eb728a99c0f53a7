// The agent's X25519 key pair.
#pragma once

#include "agent/config/agent_config.h"
#include "shared/crypto/x25519.h"

namespace sb::agent {

/// Returns the key pair from the settings or the key file, or generates one for this run. The file
/// has 32 raw bytes and is created with mode 0600 if it is missing. Error messages tell the
/// operator what to do next.
[[nodiscard]] core::Result<crypto::X25519KeyPair> keyPairFrom(const AgentConfig &config,
                                                              crypto::RandomSource &random);

} // namespace sb::agent
