#include "server/maintenance/health_handler.h"

#include "shared/codec/json_writer.h"

namespace sb::handlers {

using http::Request;
using http::Response;

namespace {

Response readinessAnswer(const services::Readiness::Failures &failures)
{
    if (failures.empty())
        return Response::json(R"({"status":"ready"})");
    codec::JsonWriter json;
    json.beginObject().field(u"status", u"not_ready").key(u"failures").beginObject();
    for (const auto &[check, reason] : failures)
        json.field(check, reason);
    json.endObject().endObject();
    Response response = Response::json(json.take(), 503);
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

} // namespace

Response HealthHandler::healthz(const Request &) const
{
    return Response::json(R"({"status":"ok"})");
}

Response HealthHandler::readyz(const Request &) const
{
    return readinessAnswer(m_readiness.check());
}

Response HealthHandler::routez(const Request &) const
{
    return readinessAnswer(m_readiness.checkForRouting());
}

Response HealthHandler::metrics(const Request &) const
{
    return {.body = m_metricsText(), .contentType = "text/plain; version=0.0.4; charset=utf-8"};
}

} // namespace sb::handlers
