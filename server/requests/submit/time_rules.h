// Rules for the times specified in a request: when to write the change, and when the secret is next
// due for a change.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"
#include "shared/core/timestamp.h"

namespace sb::domain {

/// How far ahead `not_before` may be. The server must store the values of the change until that
/// time.
constexpr qint64 maxDaysAhead = 30;

/// Fails with 422 invalid_value at `/not_before`.
core::Result<void> checkNotBefore(const api::AccessRequest &request, core::Timestamp now);

/// Fails with 422 invalid_value at `/due_at` if a read has a due date, or if the date isn't after
/// the time when the change takes effect.
core::Result<void> checkDueAt(const api::AccessRequest &request, core::Timestamp now);

/// A change that needs no approvers relies solely on the requester's grant, so `not_before` must be
/// earlier than the grant's expiry. Fails with 422 invalid_value at `/not_before`.
core::Result<void> checkRightLasts(const AccessRequest &request, const Caller &requester);

} // namespace sb::domain
