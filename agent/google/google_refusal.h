// The interpretation of refusals by Google Secret Manager.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/https_client.h"

#include <QString>

namespace sb::agent {

/// Converts an error response. `right` is the permission that the call needs, such as
/// `versions.add`. Returns storeTrouble() if no secret can be used, Unavailable if the fault may be
/// temporary, NotFound, Conflict if the secret already exists, PreconditionFailed for the state of
/// a version or of its key, and Forbidden or InvalidValue otherwise.
[[nodiscard]] core::Failure googleRefusal(const outbound::HttpsResponse &response,
                                          const QString &right);

[[nodiscard]] core::Failure googleInvalidResponse();

} // namespace sb::agent
