#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/requests/values/value_supply.h"

namespace sb::handlers {

class ValueSupplyHandler
{
public:
    /// `supply` must outlive the handler.
    explicit ValueSupplyHandler(const services::ValueSupply &supply) : m_supply(supply) {}

    [[nodiscard]] http::Response listWanted(const http::Request &request) const;
    [[nodiscard]] http::Response enter(const http::Request &request) const;
    [[nodiscard]] http::Response createLink(const http::Request &request) const;
    [[nodiscard]] http::Response openLink(const http::Request &request) const;
    [[nodiscard]] http::Response enterByLink(const http::Request &request) const;

private:
    const services::ValueSupply &m_supply;
};

} // namespace sb::handlers
