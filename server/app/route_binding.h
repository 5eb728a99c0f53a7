#pragma once

#include "server/platform/http/route.h"

namespace sb::app {

/// Adapts a handler method for the route table. `handler` must outlive the table. `Answer` is a
/// Response or a Result of one.
template <typename H, typename Answer>
http::Handler to(const H &handler, Answer (H::*method)(const http::Request &) const)
{
    return [&handler, method](const http::Request &request) { return (handler.*method)(request); };
}

} // namespace sb::app
