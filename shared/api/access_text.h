// Access for some hours, in the words that all programs use.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// Returns e.g. `1 hour 30 minutes`. Nothing is rounded, because people approve this time.
[[nodiscard]] QString accessLengthText(std::int64_t seconds);

/// Returns the time until a running access ends, in whole minutes.
[[nodiscard]] QString accessLeftText(const AccessRequest &request, core::Timestamp now);

/// Returns whether the access ran at the time of the answer, and still does by this clock.
[[nodiscard]] bool hasRunningAccess(const AccessRequest &request, core::Timestamp now);

[[nodiscard]] bool createsDatabaseUser(const AccessRequest &request);

/// Returns the server's sentence about the working user that this request created, or nothing.
[[nodiscard]] QString ownDatabaseUserText(const AccessRequest &request);

/// Returns the names of the database users whose removal the caller can confirm.
[[nodiscard]] QStringList usersToConfirm(const AccessRequest &request);

/// Returns sentences about the access that the request asks for or uses, or nothing.
[[nodiscard]] QString accessText(const AccessRequest &request, core::Timestamp now);

} // namespace sb::api
