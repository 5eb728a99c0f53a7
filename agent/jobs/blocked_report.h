// A firewall or proxy may block a job's report because of the key names in it, even those that
// weren't requested. The outcome must still get through.
#pragma once

#include "shared/client/agent_api.h"

#include <utility>

namespace sb::agent {

/// Removes all key names from the report, and with them the plain values, if they may have caused
/// `error`. Returns true if that changed the report, so that it's worth sending again.
[[nodiscard]] inline bool dropKeyNamesAfter(const client::ApiError &error,
                                            client::JobReport &report)
{
    if ((error.isTransient() && !error.isFromGateway()) ||
        error.error.code == core::ErrorCode::ClaimLost)
        return false;
    bool hadKeys = std::exchange(report.unchangedKeys, std::nullopt).has_value();
    for (auto *state : {&report.secretBefore, &report.secret}) {
        if (*state && std::exchange((*state)->keys, std::nullopt))
            hadKeys = true;
    }
    return hadKeys;
}

} // namespace sb::agent
