// Descriptions of timed access, so that all programs use the same wording.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// Returns e.g. `1 hour 30 minutes`. Nothing is rounded, because people approve this exact
/// duration.
[[nodiscard]] QString accessLengthText(std::int64_t seconds);

/// Returns the time until a running access ends, in whole minutes.
[[nodiscard]] QString accessLeftText(const AccessRequest &request, core::Timestamp now);

/// True if the access was running when the server responded, and still hasn't ended at `now`.
[[nodiscard]] bool hasRunningAccess(const AccessRequest &request, core::Timestamp now);

[[nodiscard]] bool createsDatabaseUser(const AccessRequest &request);

/// Returns the server's description of the active database user that this request created, or an
/// empty string.
[[nodiscard]] QString ownDatabaseUserText(const AccessRequest &request);

/// Returns the names of the database users whose removal the caller can confirm.
[[nodiscard]] QStringList usersToConfirm(const AccessRequest &request);

/// Describes the timed access that the request asks for or uses. Returns an empty string if there
/// is nothing to show.
[[nodiscard]] QString accessText(const AccessRequest &request, core::Timestamp now);

} // namespace sb::api
