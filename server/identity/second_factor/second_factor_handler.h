#pragma once

#include "server/identity/second_factor/second_factor_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class SecondFactorHandler
{
public:
    explicit SecondFactorHandler(const services::SecondFactorAdmin &factors) : m_factors(factors) {}

    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response begin(const http::Request &request) const;
    [[nodiscard]] http::Response confirm(const http::Request &request) const;
    [[nodiscard]] http::Response disable(const http::Request &request) const;
    [[nodiscard]] http::Response reset(const http::Request &request) const;

private:
    const services::SecondFactorAdmin &m_factors;
};

} // namespace sb::handlers
