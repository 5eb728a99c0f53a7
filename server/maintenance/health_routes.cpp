#include "server/maintenance/readiness.h"
#include "server/maintenance/routes.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"

#include <functional>

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

Response readinessResponse(const services::Readiness::Failures &failures)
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

Route probe(WorkerPool pool)
{
    return {.auth = AuthClass::Public, .workerPool = pool, .bodyLimit = 0, .anyQuery = true};
}

} // namespace

void addHealthRoutes(Routes &routes, services::Readiness &readiness)
{
    routes.get(paths::healthz, probe(WorkerPool::Loop),
               [&](const Request &) { return Response::json(R"({"status":"ok"})"); });

    // Readiness does not wait in the request queue, because a busy server is not down.
    routes.get(paths::readyz, probe(WorkerPool::Stream),
               [&](const Request &) { return readinessResponse(readiness.check()); });

    routes.get(paths::routez, probe(WorkerPool::Stream),
               [&](const Request &) { return readinessResponse(readiness.checkForRouting()); });
}

void addMetricsRoute(Routes &routes, const std::function<QByteArray()> &metricsText,
                     bool isOnApiPort)
{
    routes.get(paths::metrics, probe(WorkerPool::Loop),
               [&, isOnApiPort](const Request &request) -> core::Result<Response> {
                   if (isOnApiPort && request.hasProxyHeader())
                       return core::failure(
                           core::ErrorCode::NotFound,
                           u"Metrics are not available through a proxy. Scrape each server "
                           u"directly, or set SB_METRICS_ADDR."_s);
                   return Response{.body = metricsText(),
                                   .contentType = "text/plain; version=0.0.4; charset=utf-8"};
               });
}

} // namespace sb::handlers
