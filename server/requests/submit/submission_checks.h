// The checks of a submission that need no database.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

[[nodiscard]] domain::Target targetOf(const Submission &submission);

/// Checks the names, values and times of a submission. Returns the location as it was sent.
[[nodiscard]] core::Result<domain::Location> checkedLocation(const Submission &submission);

/// Checks that a correction has all the values that it keeps, and that they fit in the secret.
[[nodiscard]] core::Result<void> checkKeptValues(const Submission &submission,
                                                 const domain::AccessRequest &correction,
                                                 const std::vector<domain::SecretWrap> &wraps);

} // namespace sb::services
