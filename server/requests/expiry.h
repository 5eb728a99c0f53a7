// Lifetimes of requests and wraps. Functions return durations: the database's clock defines the
// current time.
#pragma once

#include "server/requests/access_request.h"
#include "shared/api/workflow.h"

namespace sb::domain {

/// A hundred years. Longer lifetimes are capped at this to prevent date overflow.
constexpr qint64 maxTtlSeconds = api::maxTtlSeconds;

/// Time from submission until a pending request expires. If a patch's wraps expire sooner, the
/// patch expires with them.
qint64 pendingTtlSeconds(const Snapshot &snapshot, RequestType type);

/// Time from approval until the request and its wraps expire.
qint64 approvedTtlSeconds(const Snapshot &snapshot);

/// How long the requester has to reveal a value after an agent has read it.
qint64 revealTtlSeconds(const Snapshot &snapshot);

} // namespace sb::domain
