// How far a store's replica may be behind (docs/agent-protocol.md).
#pragma once

#include <cstdint>

namespace sb::api {

/// How long a replica may take to get a new version. After that, a lower version is an outside
/// change.
inline constexpr std::int64_t maxReplicaLagSeconds = 120;

} // namespace sb::api
