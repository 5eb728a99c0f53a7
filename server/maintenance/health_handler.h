#pragma once

#include "server/maintenance/readiness.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <functional>

namespace sb::handlers {

class HealthHandler
{
public:
    /// `metricsText` returns the metrics in Prometheus text format 0.0.4 and must not block.
    HealthHandler(services::Readiness &readiness, std::function<QByteArray()> metricsText)
        : m_readiness(readiness), m_metricsText(std::move(metricsText))
    {}

    [[nodiscard]] http::Response healthz(const http::Request &request) const;
    [[nodiscard]] http::Response readyz(const http::Request &request) const;
    [[nodiscard]] http::Response routez(const http::Request &request) const;
    [[nodiscard]] http::Response metrics(const http::Request &request) const;

private:
    services::Readiness &m_readiness;
    std::function<QByteArray()> m_metricsText;
};

} // namespace sb::handlers
