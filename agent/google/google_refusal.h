// Translates error responses from Google Secret Manager.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/https_client.h"

#include <QString>

namespace sb::agent {

/// Converts an error response. `right` is the permission that the call needs, such as
/// `versions.add`. Returns storeTrouble() if the error affects all secrets, Unavailable if it may
/// be temporary, NotFound if something is missing, Conflict if the secret already exists,
/// PreconditionFailed if the state of a version or its key is the cause, and Forbidden or
/// InvalidValue otherwise.
[[nodiscard]] core::Failure googleRefusal(const outbound::HttpsResponse &response,
                                          const QString &right);

[[nodiscard]] core::Failure googleInvalidResponse();

} // namespace sb::agent
