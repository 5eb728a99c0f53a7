// Job routes for users. The routes that agents call are in claim_routes.cpp.
#include "server/execution/job_admin.h"
#include "server/execution/routes.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

services::DiscoverJob discoverJobFrom(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    services::DiscoverJob job;
    const QString type = reader.requiredText(u"job_type");
    api::readValue(reader, u"agent_scope"_s, job.agentScope);
    api::readValue(reader, u"payload"_s, job.payload);
    const auto requestId = reader.uuid(u"request_id");
    job.correlationId = reader.uuid(u"correlation_id");
    orRefuse(reader.finish());
    if (type != "discover"_L1)
        http::refuse(
            ErrorCode::JobTypeNotSupported,
            u"Only discover jobs can be created directly. Other jobs are created by requests."_s,
            u"/job_type"_s);
    if (requestId)
        http::refuse(ErrorCode::InvalidValue,
                     u"must be omitted: discover jobs do not belong to a request"_s,
                     u"/request_id"_s);
    return job;
}

storage::JobFilter jobFilterFrom(const Request &request)
{
    return {
        .ids = orRefuse(idPrefixQuery(request)),
        .status = orRefuse(enumQuery<api::JobStatus>(request, names::status)),
        .jobType = orRefuse(enumQuery<api::JobType>(request, names::jobType)),
        .agentId = orRefuse(uuidQuery(request, names::agentId)),
        .requestId = orRefuse(uuidQuery(request, names::requestId)),
    };
}

} // namespace

void addJobRoutes(Routes &routes, const services::JobAdmin &jobs)
{
    routes.post(
        paths::jobs, {.permission = permissions::jobCreate, .idempotency = Idempotency::Replay},
        [&](const Request &request) {
            const api::Job job = orRefuse(jobs.enqueue(request.call, discoverJobFrom(request)));
            codec::JsonWriter json;
            json.beginObject()
                .field(u"id", job.id)
                .field(u"correlation_id", job.correlationId)
                .field(u"status", job.status.text())
                .endObject();
            Response response = Response::json(json.take(), 201);
            response.resourceId = core::toText(job.id);
            return response;
        });

    routes.get(paths::jobs,
               {.permission = permissions::agentList,
                .query = {names::idPrefix, names::status, names::jobType, names::agentId,
                          names::requestId, names::limit, names::cursor}},
               [&](const Request &request) {
                   const auto list = [&](const auto &page) {
                       return orRefuse(jobs.list(request.call, jobFilterFrom(request), page));
                   };
                   return respondWithPage(request, list, largeRowsPerBatch);
               });

    routes.get(paths::job, {.permission = permissions::agentList}, [&](const Request &request) {
        return respondWith(orRefuse(jobs.get(request.call, idOf(request))));
    });
}

} // namespace sb::handlers
