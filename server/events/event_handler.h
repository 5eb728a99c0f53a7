// Live event stream (docs/events.md).
#pragma once

#include "server/events/event_listener.h"
#include "server/platform/common/concurrency_limit.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class EventHandler
{
public:
    /// `places` limits the number of listeners, because each of them holds a connection.
    EventHandler(services::ListenerParts parts, services::ConcurrencyLimit places)
        : m_parts(parts), m_places(std::move(places))
    {}

    /// Returns RateLimited when the limit for all callers or for this caller is reached.
    [[nodiscard]] http::Response stream(const http::Request &request) const;

private:
    services::ListenerParts m_parts;
    services::ConcurrencyLimit m_places;
};

} // namespace sb::handlers
