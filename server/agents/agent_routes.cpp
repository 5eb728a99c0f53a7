#include "server/agents/agent_calls.h"
#include "server/agents/agent_enrollment.h"
#include "server/agents/agent_lifecycle.h"
#include "server/agents/agent_report.h"
#include "server/agents/routes.h"
#include "server/platform/rest/replacement_body.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;

namespace {

constexpr qsizetype maxVersionLength = 100;
constexpr std::int64_t usualGraceSeconds = 3600;
constexpr std::int64_t maxGraceSeconds = 7 * 24 * 3600;
constexpr std::int64_t usualTokenSeconds = 3600;
constexpr std::int64_t minTokenSeconds = 60;

/// `x25519` is the only supported key algorithm, so we validate the field but don't pass it on.
void checkAlgorithm(ObjectReader &reader)
{
    const auto algorithm = reader.text(u"public_key_algorithm");
    if (algorithm && *algorithm != "x25519"_L1)
        reader.fault(reader.pointerTo(u"public_key_algorithm"), u"must be x25519"_s);
}

api::Agent newAgentFrom(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    ObjectReader reader(body.root());
    api::Agent agent = api::newFieldsFrom<api::Agent>(reader);
    checkAlgorithm(reader);
    orRefuse(reader.finish());
    return agent;
}

/// Reads the SHA-256 of an agent-generated secret, given as 64 hexadecimal digits.
QByteArray secretHashFrom(ObjectReader &reader)
{
    constexpr qsizetype hashBytes = 32;
    const QByteArray text = reader.requiredText(u"secret_sha256").toLatin1();
    const QByteArray hash = QByteArray::fromHex(text);
    if (hash.size() != hashBytes || hash.toHex() != text.toLower())
        reader.fault(reader.pointerTo(u"secret_sha256"), u"must be a hex-encoded SHA-256 hash"_s);
    return hash;
}

Response secretResponse(JsonWriter &json, const QUuid &agentId, int status)
{
    Response response = Response::json(json.take(), status);
    response.resourceId = core::toText(agentId);
    response.secretBody = true;
    return response;
}

/// Reads the reason for a revocation. An overlong reason is truncated, because rejecting the call
/// would let the agent keep its access.
std::optional<QString> revokeReasonFrom(ObjectReader &body)
{
    constexpr qsizetype maxLength = 4000;
    auto reason = body.text(u"reason");
    if (!reason || reason->size() <= maxLength)
        return reason;
    const bool splitsPair = reason->at(maxLength).isLowSurrogate();
    return reason->first(splitsPair ? maxLength - 1 : maxLength) + u'…';
}

} // namespace

void addAgentEnrollmentRoutes(Routes &routes, const services::AgentEnrollment &enrollment)
{
    const Route mint{.permission = permissions::agentMint, .idempotency = Idempotency::Secret};

    routes.post(paths::agents, mint, [&](const Request &request) {
        const auto minted = orRefuse(enrollment.mint(request.call, newAgentFrom(request)));
        JsonWriter json;
        json.beginObject()
            .field(u"id", minted.id)
            .field(u"name", minted.name)
            .key(u"agent_secret")
            .utf8(minted.secret.view())
            .endObject();
        return secretResponse(json, minted.id, 201);
    });

    routes.post(paths::agentEnrollments, mint, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader(body.root());
        api::Agent agent;
        api::readValue(reader, u"name"_s, agent.name);
        api::readValue(reader, u"scope"_s, agent.scope);
        reader.require(u"name");
        const std::int64_t valid = reader.integer(u"valid_seconds").value_or(usualTokenSeconds);
        orRefuse(reader.finish());
        if (valid < minTokenSeconds || valid > maxGraceSeconds)
            http::refuse(core::ErrorCode::InvalidValue,
                         u"must be between 60 and %1 seconds (7 days)"_s.arg(maxGraceSeconds),
                         u"/valid_seconds"_s);
        const auto invited =
            orRefuse(enrollment.invite(request.call, agent, static_cast<int>(valid)));
        JsonWriter json;
        json.beginObject()
            .field(u"id", invited.id)
            .field(u"name", invited.name)
            .key(u"token")
            .utf8(invited.token.view())
            .field(u"expires_at", invited.expiresAt, codec::TimeFormat::T9)
            .endObject();
        return secretResponse(json, invited.id, 201);
    });

    // This route needs no login, because the token in the body authenticates the agent.
    routes.post(
        paths::agentEnroll, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
        [&](const Request &request) {
            const auto body = orRefuse(request.jsonObject());
            ObjectReader reader(body.root(), Strictness::Lenient);
            const auto token = reader.secret(u"token");
            reader.require(u"token");
            const QByteArray hash = secretHashFrom(reader);
            orRefuse(reader.finish());
            const auto enrolled =
                orRefuse(enrollment.enroll(request.call, viewOf(*token).toByteArray(), hash));
            JsonWriter json;
            json.beginObject().field(u"id", enrolled.id).field(u"name", enrolled.name).endObject();
            return Response::json(json.take());
        });
}

void addAgentSecretRoutes(Routes &routes, const services::AgentEnrollment &enrollment)
{
    routes.post(paths::agentRotate,
                {.permission = permissions::agentMint, .idempotency = Idempotency::Secret},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    std::int64_t grace = usualGraceSeconds;
                    readOptionalBody(request, Strictness::Strict, [&](ObjectReader &body) {
                        grace = body.integer(u"grace_seconds").value_or(grace);
                    });
                    if (grace < 0 || grace > maxGraceSeconds)
                        http::refuse(
                            core::ErrorCode::InvalidValue,
                            u"must be between 0 and %1 seconds (7 days)"_s.arg(maxGraceSeconds),
                            u"/grace_seconds"_s);
                    const auto rotated =
                        orRefuse(enrollment.rotate(request.call, id, static_cast<int>(grace)));
                    JsonWriter json;
                    json.beginObject()
                        .field(u"id", rotated.id)
                        .key(u"agent_secret")
                        .utf8(rotated.secret.view())
                        .fieldIfPresent(u"previous_valid_until", rotated.previousValidUntil,
                                        codec::TimeFormat::T9)
                        .endObject();
                    return secretResponse(json, rotated.id, 200);
                });

    routes.put(paths::agentSecret, agentWork, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader(body.root(), Strictness::Lenient);
        const QByteArray hash = secretHashFrom(reader);
        orRefuse(reader.finish());
        const QByteArray used = request.header("x-agent-secret").value_or(QByteArray());
        orRefuse(enrollment.renew(request.call, used, hash));
        return Response::noContent();
    });
}

void addAgentRoutes(Routes &routes, const services::AgentLifecycle &lifecycle)
{
    routes.get(paths::agents,
               {.permission = permissions::agentList, .query = {names::limit, names::cursor}},
               [&](const Request &request) {
                   return respondWithPage(
                       request, [&](const auto &page) { return orRefuse(lifecycle.list(page)); });
               });

    routes.get(paths::agent, {.permission = permissions::agentList}, [&](const Request &request) {
        return respondWith(orRefuse(lifecycle.get(idOf(request))));
    });

    routes.post(paths::agentRevoke, {.permission = permissions::agentRevoke},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    std::optional<QString> reason;
                    readOptionalBody(request, Strictness::Strict,
                                     [&](ObjectReader &body) { reason = revokeReasonFrom(body); });
                    orRefuse(lifecycle.revoke(request.call, id, reason));
                    return Response::noContent();
                });

    // Some agents exit if they can't register their key, so we use `agentWork` to keep this call
    // from being refused under load.
    routes.put(paths::agentPublicKey, agentWork, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader = partReader(body);
        QByteArray key;
        api::readValue(reader, u"public_key"_s, key);
        checkAlgorithm(reader);
        reader.require(u"public_key");
        orRefuse(reader.finish());
        const QByteArray used = request.header("x-agent-secret").value_or(QByteArray());
        orRefuse(lifecycle.setPublicKey(request.call, key, used));
        return Response::noContent();
    });

    routes.post(paths::agentHeartbeat, agentPoll, [&](const Request &request) {
        // The body is optional.
        storage::Heartbeat beat;
        readOptionalBody(request, Strictness::Lenient, [&](ObjectReader &body) {
            beat.version = body.text(u"agent_version");
            if (beat.version && beat.version->size() > maxVersionLength)
                body.fault(body.pointerTo(u"agent_version"), u"must be at most 100 characters"_s);
            beat.stores = storesFrom(body);
            beat.abilities = abilitiesFrom(body);
        });
        orRefuse(lifecycle.heartbeat(request.call, beat));
        return Response::noContent();
    });
}

} // namespace sb::handlers
