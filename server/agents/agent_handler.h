#pragma once

#include "server/agents/agent_enrollment.h"
#include "server/agents/agent_lifecycle.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class AgentHandler
{
public:
    AgentHandler(const services::AgentEnrollment &enrollment,
                 const services::AgentLifecycle &lifecycle)
        : m_enrollment(enrollment), m_lifecycle(lifecycle)
    {}

    [[nodiscard]] http::Response mint(const http::Request &request) const;
    [[nodiscard]] http::Response invite(const http::Request &request) const;
    [[nodiscard]] http::Response enroll(const http::Request &request) const;
    [[nodiscard]] http::Response renewSecret(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response rotate(const http::Request &request) const;
    [[nodiscard]] http::Response revoke(const http::Request &request) const;
    [[nodiscard]] http::Response setPublicKey(const http::Request &request) const;
    [[nodiscard]] http::Response heartbeat(const http::Request &request) const;

private:
    const services::AgentEnrollment &m_enrollment;
    const services::AgentLifecycle &m_lifecycle;
};

} // namespace sb::handlers
