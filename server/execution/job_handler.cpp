#include "server/execution/job_handler.h"

#include "server/platform/rest/object_response.h"
#include "server/platform/rest/query_values.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using http::orRefuse;
using http::Request;
using http::Response;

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
            u"Only jobs of the type discover can be created. Requests create the others."_s,
            u"/job_type"_s);
    if (requestId)
        http::refuse(ErrorCode::InvalidValue,
                     u"must be left out: a discover job belongs to no request"_s, u"/request_id"_s);
    return job;
}

storage::JobFilter jobFilterFrom(const Request &request)
{
    namespace names = contract::query_names;
    return {
        .ids = orRefuse(idPrefixQuery(request)),
        .status = orRefuse(wordQuery<api::JobStatus>(request, names::status)),
        .jobType = orRefuse(wordQuery<api::JobType>(request, names::jobType)),
        .agentId = orRefuse(uuidQuery(request, names::agentId)),
        .requestId = orRefuse(uuidQuery(request, names::requestId)),
    };
}

} // namespace

Response JobHandler::enqueue(const Request &request) const
{
    const api::Job job = orRefuse(m_jobs.enqueue(request.call, discoverJobFrom(request)));
    codec::JsonWriter json;
    json.beginObject()
        .field(u"id", job.id)
        .field(u"correlation_id", job.correlationId)
        .field(u"status", job.status.text())
        .endObject();
    Response response = Response::json(json.take(), 201);
    response.resourceId = core::toText(job.id);
    return response;
}

Response JobHandler::list(const Request &request) const
{
    const auto page = orRefuse(pageRequestOf(request));
    return respondWithPage(request,
                           orRefuse(m_jobs.list(request.call, jobFilterFrom(request), page)));
}

Response JobHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_jobs.get(request.call, idOf(request))));
}

} // namespace sb::handlers
