// Transfer of secret values between server and agent (docs/agent-protocol.md).
#pragma once

#include "server/execution/wrap_exchange.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class AgentWrapHandler
{
public:
    explicit AgentWrapHandler(const services::WrapExchange &exchange) : m_exchange(exchange) {}

    [[nodiscard]] http::Response issueDek(const http::Request &request) const;
    [[nodiscard]] http::Response post(const http::Request &request) const;
    /// Consumes the wrap, except for HEAD.
    [[nodiscard]] http::Response fetch(const http::Request &request) const;

private:
    const services::WrapExchange &m_exchange;
};

} // namespace sb::handlers
