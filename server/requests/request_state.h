// Status changes of a request, and the point after which it cannot be stopped.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Allowed changes:
/// pending → approved, rejected, cancelled, expired
/// approved → executed, failed, expired, rejected, cancelled
/// executed → rejected, cancelled (reads only)
bool mayTransition(RequestType type, RequestStatus from, RequestStatus to);

/// Checks that the request can still be stopped without any effect. A patch can be stopped until an
/// agent fetches a value. A read can be stopped until a value is revealed.
/// Fails with 409 not_pending. The message states what may already have happened.
core::Result<void> checkCanBeEnded(const AccessRequest &request, const ValueTraces &values);

/// Fails with 403 forbidden unless the caller is the requester.
core::Result<void> checkMayCancel(const AccessRequest &request, const Caller &actor);

} // namespace sb::domain
