// Options of the routes that agents call.
#pragma once

#include "server/platform/http/route.h"

namespace sb::handlers {

/// A call that belongs to a job or other work in progress. Such a call has a reserved share of the
/// queue and no rate limit.
inline const http::Route agentWork{.auth = http::AuthClass::Agent,
                                   .workerPool = http::WorkerPool::Reserved,
                                   .overRate = http::OverRate::Serve};

/// A heartbeat or claim. Above its rate limit an agent gets 204, which it treats as no work.
inline const http::Route agentPoll{.auth = http::AuthClass::Agent,
                                   .workerPool = http::WorkerPool::Asking,
                                   .overRate = http::OverRate::NoContent};

} // namespace sb::handlers
