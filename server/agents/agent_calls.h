// Route options for the endpoints that agents call.
#pragma once

#include "server/platform/http/route.h"

namespace sb::handlers {

/// For calls that belong to a job or other work in progress. These calls have a reserved share of
/// the worker queue and no rate limit.
inline const http::Route agentWork{.auth = http::AuthClass::Agent,
                                   .workerPool = http::WorkerPool::Reserved,
                                   .overRate = http::OverRate::Serve};

/// For heartbeats and claims. An agent that exceeds its rate limit gets a 204, which it treats as
/// “no work”.
inline const http::Route agentPoll{.auth = http::AuthClass::Agent,
                                   .workerPool = http::WorkerPool::Asking,
                                   .overRate = http::OverRate::NoContent};

} // namespace sb::handlers
