// Values that a read returned, for its requester.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/values/wrap_reveal.h"

namespace sb::handlers {

class RequestWrapHandler
{
public:
    explicit RequestWrapHandler(const services::WrapReveal &reveal) : m_reveal(reveal) {}

    [[nodiscard]] http::Response list(const http::Request &request) const;
    /// Consumes the wrap, except for HEAD.
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response consume(const http::Request &request) const;

private:
    const services::WrapReveal &m_reveal;
};

} // namespace sb::handlers
