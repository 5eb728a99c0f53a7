#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <functional>
#include <future>

namespace sb::handlers {

class OpenApiHandler
{
public:
    /// Call this only before the first request. `write` runs once, when somebody first asks for the
    /// document, so that the start of the server does not wait for it.
    void publish(std::function<QByteArray()> write);

    [[nodiscard]] http::Response get(const http::Request &request) const;

private:
    std::shared_future<http::Response> m_answer;
};

} // namespace sb::handlers
