// Calls with which an agent claims, renews and releases jobs (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/agent_report.h"
#include "server/agents/claim_header.h"
#include "server/execution/agent_value_json.h"
#include "server/execution/idle_agents.h"
#include "server/execution/job_queue.h"
#include "server/execution/queue_watch.h"
#include "server/execution/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;
using codec::TimeFormat;

namespace {

QByteArray claimJson(const api::Job &job, const services::WrapExchange &exchange,
                     const QByteArray &publicKey)
{
    JsonWriter json;
    json.beginObject()
        .field(u"id", job.id)
        .field(u"job_type", job.type.text())
        .field(u"payload", job.payload)
        .field(u"correlation_id", job.correlationId)
        .field(u"claim_expires_at", job.claimExpiresAt.value(), TimeFormat::T9)
        .field(u"claim_id", job.claimId.value());
    if (job.writeVersion)
        json.key(u"earlier_write")
            .beginObject()
            .field(u"version", *job.writeVersion)
            .fieldIfPresent(u"mark", job.writeMark.value_or(QString()))
            .endObject();
    writeDataKey(json, exchange, job, publicKey);
    json.endObject();
    return json.take();
}

} // namespace

void addClaimRoutes(Routes &routes, const services::JobQueue &jobs,
                    services::IdleAgents &idleAgents, services::QueueWatch &queueWatch,
                    const services::WrapExchange &exchange)
{
    routes.post(paths::agentClaim, agentPoll, [&](const Request &request) {
        services::ClaimFilter filter;
        QByteArray publicKey;
        readOptionalBody(request, Strictness::Lenient, [&](ObjectReader &body) {
            filter.stores = storesFrom(body);
            filter.abilities = abilitiesFrom(body);
            publicKey = publicKeyOfClaimFrom(body);
        });
        const auto job = orRefuse(jobs.claim(request.call, filter));
        if (job)
            return Response::json(claimJson(*job, exchange, publicKey));
        Response idle = Response::noContent();
        idle.wait = {.timeout = waitPreferenceOf(request),
                     .mayHaveResult = [&queueWatch, agentId = request.call.actor.id] {
                         return queueWatch.mayHaveWork(agentId);
                     }};
        if (idle.wait.timeout.count() == 0)
            idle.pause = idleAgents.pauseFor(request.call.actor.id);
        return idle;
    });

    routes.post(paths::agentJobRenew, agentWork, [&](const Request &request) {
        const QUuid jobId = orRefuse(request.pathUuid(u"job_id"));
        const auto lease =
            orRefuse(jobs.renew(request.call, jobId, orRefuse(requiredClaimIdOf(request))));
        JsonWriter json;
        json.beginObject()
            .field(u"claim_id", lease.claimId)
            .field(u"claim_expires_at", lease.expiresAt, TimeFormat::T9)
            .endObject();
        return Response::json(json.take());
    });

    routes.post(paths::agentJobRelease, agentWork, [&](const Request &request) {
        const QUuid jobId = orRefuse(request.pathUuid(u"job_id"));
        services::JobReturn given;
        readOptionalBody(request, Strictness::Lenient, [&](ObjectReader &body) {
            given.storeTrouble = body.text(u"store_trouble");
            given.wroteNothing = body.boolean(u"wrote_nothing").value_or(false);
        });
        orRefuse(jobs.release(request.call, jobId, orRefuse(requiredClaimIdOf(request)), given));
        return Response::noContent();
    });
}

} // namespace sb::handlers
