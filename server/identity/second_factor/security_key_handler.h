#pragma once

#include "server/identity/second_factor/security_keys.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class SecurityKeyHandler
{
public:
    explicit SecurityKeyHandler(const services::SecurityKeys &keys) : m_keys(keys) {}

    [[nodiscard]] http::Response page(const http::Request &request) const;
    [[nodiscard]] http::Response begin(const http::Request &request) const;
    [[nodiscard]] http::Response add(const http::Request &request) const;
    [[nodiscard]] http::Response challenge(const http::Request &request) const;
    [[nodiscard]] http::Response logIn(const http::Request &request) const;

private:
    const services::SecurityKeys &m_keys;
};

} // namespace sb::handlers
