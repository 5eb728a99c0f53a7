// Rules for the times that a request names: when its change is written, and when it is due again.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"
#include "shared/core/timestamp.h"

namespace sb::domain {

/// The server stores the values until then.
constexpr qint64 maxDaysAhead = 30;

/// Fails with 422 invalid_value at `/not_before`.
core::Result<void> checkNotBefore(const api::AccessRequest &request, core::Timestamp now);

/// Fails with 422 invalid_value at `/due_at` for a read, and for a date that is not after the
/// change.
core::Result<void> checkDueAt(const api::AccessRequest &request, core::Timestamp now);

/// A change that nobody approves rests on the requester's grant alone, so its time must come before
/// the grant ends. Fails with 422 invalid_value at `/not_before`.
core::Result<void> checkRightLasts(const AccessRequest &request, const Caller &requester);

} // namespace sb::domain
