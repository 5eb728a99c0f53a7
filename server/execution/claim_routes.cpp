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
#include "shared/core/uuid_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;
using codec::TimeFormat;

namespace {

/// The highest value of an agent's SB_CLAIM_CONCURRENCY.
constexpr int maxJobsPerClaim = 64;

std::optional<int> countAt(ObjectReader &body, QStringView member)
{
    const auto count = body.integer(member);
    if (count && (*count < 1 || *count > maxJobsPerClaim))
        body.fault(body.pointerTo(member), u"must be between 1 and %1"_s.arg(maxJobsPerClaim));
    return count.transform([](std::int64_t value) { return static_cast<int>(value); });
}

/// Returns nullopt if the agent asks for a single job.
std::optional<storage::ClaimRoom> claimRoomFrom(ObjectReader &body)
{
    const auto maxJobs = countAt(body, u"max_jobs");
    const storage::ClaimRoom room{.maxJobs = maxJobs.value_or(1),
                                  .maxPatches = countAt(body, u"max_patches"),
                                  .runningPatches =
                                      body.textList(u"running_patches").value_or(QStringList())};
    const auto isId = [](const QString &text) { return core::uuidFromText(text).has_value(); };
    if (room.runningPatches.size() > maxJobsPerClaim ||
        !std::ranges::all_of(room.runningPatches, isId))
        body.fault(body.pointerTo(u"running_patches"),
                   u"must be a list of at most %1 job IDs"_s.arg(maxJobsPerClaim));
    if (room.maxPatches && !maxJobs)
        body.fault(body.pointerTo(u"max_patches"), u"can only be used with max_jobs"_s);
    return maxJobs ? std::optional(room) : std::nullopt;
}

void writeClaim(JsonWriter &json, const api::Job &job, const services::WrapExchange &exchange,
                const QByteArray &publicKey)
{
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
}

/// Claims jobs and returns the response's body, which is empty if there are none.
QByteArray claimAsJson(const services::JobQueue &jobs, const services::WrapExchange &exchange,
                       const Request &request)
{
    services::ClaimFilter filter;
    std::optional<storage::ClaimRoom> room;
    QByteArray publicKey;
    readOptionalBody(request, Strictness::Lenient, [&](ObjectReader &body) {
        filter.stores = storesFrom(body);
        filter.abilities = abilitiesFrom(body);
        room = claimRoomFrom(body);
        publicKey = publicKeyOfClaimFrom(body);
    });
    JsonWriter json;
    if (!room) {
        const auto job = orRefuse(jobs.claim(request.call, filter));
        if (!job)
            return {};
        writeClaim(json, *job, exchange, publicKey);
        return json.take();
    }
    const auto claimed = orRefuse(jobs.claimSeveral(request.call, filter, *room));
    if (claimed.empty())
        return {};
    json.beginObject().key(u"jobs").beginArray();
    for (const api::Job &job : claimed)
        writeClaim(json, job, exchange, publicKey);
    return json.endArray().endObject().take();
}

} // namespace

void addClaimRoutes(Routes &routes, const services::JobQueue &jobs,
                    services::IdleAgents &idleAgents, services::QueueWatch &queueWatch,
                    const services::WrapExchange &exchange)
{
    routes.post(paths::agentClaim, agentPoll, [&](const Request &request) {
        if (QByteArray claimed = claimAsJson(jobs, exchange, request); !claimed.isEmpty())
            return Response::json(std::move(claimed));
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
