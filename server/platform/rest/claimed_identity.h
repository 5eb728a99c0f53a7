// Identities that callers state in bodies and queries. They are optional and never trusted: only
// the credential identifies a caller.
#pragma once

#include "server/platform/common/caller.h"
#include "shared/core/result.h"

#include <optional>

#include <QString>

namespace sb::handlers {

/// Returns 403 identity_mismatch if `claimed` is not the caller's own id, compared as UUIDs.
/// `pointer` is its position in the request.
[[nodiscard]] core::Result<void> checkClaimedIdentity(const domain::Caller &caller,
                                                      const std::optional<QString> &claimed,
                                                      const QString &pointer);

} // namespace sb::handlers
