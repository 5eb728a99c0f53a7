#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/policies/policy_admin.h"

namespace sb::handlers {

class PolicyHandler
{
public:
    explicit PolicyHandler(const services::PolicyAdmin &policies) : m_policies(policies) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    /// Returns 204, or 200 with the policy and its warnings if the caller prefers
    /// `return=representation`.
    [[nodiscard]] http::Response replace(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;
    [[nodiscard]] http::Response lint(const http::Request &request) const;
    [[nodiscard]] http::Response approvers(const http::Request &request) const;

private:
    const services::PolicyAdmin &m_policies;
};

} // namespace sb::handlers
