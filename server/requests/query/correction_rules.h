// Describes how a correction differs from the request that it replaces.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Returns one sentence for each difference. `keptKeys` lists the keys whose values the correction
/// carried over, and is unset if that is no longer known.
[[nodiscard]] QStringList correctionChanges(const api::AccessRequest &before,
                                            const api::AccessRequest &after,
                                            const std::optional<QStringList> &keptKeys);

} // namespace sb::domain
