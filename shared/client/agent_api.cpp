#include "shared/client/agent_api.h"

#include "shared/client/expected_response.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::client {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;
namespace routes = contract::routes;

namespace {

constexpr std::chrono::seconds shortCall(10);
/// For calls with values, which can be large and have to wait for the key service.
constexpr std::chrono::seconds valueCall(30);
/// Discovery reports get a longer timeout, because they can have tens of thousands of rows and take
/// up many MiB.
constexpr std::chrono::seconds bulkCall(60);
/// The lease that we assume if a response has no Date header. It's what the oldest servers grant.
constexpr std::chrono::seconds unknownLease(30);

QByteArray bytesOf(const std::optional<core::SecretBytes> &bytes)
{
    return bytes ? QByteArray(reinterpret_cast<const char *>(bytes->data()),
                              static_cast<qsizetype>(bytes->size()))
                 : QByteArray();
}

std::unexpected<ApiError> malformedWithDetails(const HttpResponse &response, const core::Error &why)
{
    ApiError error = ApiError::malformed(
        u"The server's response is not valid: "_s + core::textOf(why), response.status);
    return apiFailure(std::move(error));
}

/// Returns the time left on a lease, measured by the server's own clock. The Date header has only
/// whole seconds, so we subtract one second: stopping early is safer than working while another
/// agent holds the lease.
std::chrono::milliseconds leaseLeft(const HttpResponse &response, core::Timestamp expiresAt)
{
    const auto date = response.serverTime();
    if (!date)
        return unknownLease;
    const std::chrono::milliseconds left((expiresAt.micros - date->micros) / 1000);
    return std::max(left - std::chrono::seconds(1), std::chrono::milliseconds(0));
}

std::optional<crypto::SealedEnvelope> sealedAt(ObjectReader &outer, QStringView member)
{
    const auto node = outer.object(member);
    if (!node)
        return std::nullopt;
    ObjectReader reader(*node, Strictness::Lenient);
    const QString algorithm = reader.requiredText(u"algorithm");
    const auto ciphertext = reader.base64(u"ciphertext");
    const auto nonce = reader.base64(u"nonce");
    const auto ephemeral = reader.base64(u"ephemeral_public_key");
    if (!reader.finish() || algorithm != crypto::sealedAlgorithm || !ciphertext || !nonce ||
        !ephemeral) {
        outer.fault(outer.pointerTo(member), u"must be an x25519-hkdf-aes-gcm envelope"_s);
        return std::nullopt;
    }
    return crypto::SealedEnvelope{.ciphertext = bytesOf(ciphertext),
                                  .nonce = bytesOf(nonce),
                                  .ephemeralPublicKey = bytesOf(ephemeral)};
}

ApiResult<std::optional<std::chrono::seconds>> nextBeat(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text());
    if (!body)
        return std::nullopt;
    const auto seconds = body->root().member(u"next_heartbeat_seconds");
    if (!seconds || !seconds->isInteger() || seconds->toInteger() <= 0)
        return std::nullopt;
    return std::chrono::seconds(std::min<std::int64_t>(seconds->toInteger(), 3600));
}

ApiResult<ClaimedJob> claimedJob(const HttpResponse &response, const codec::JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    ClaimedJob job;
    job.claim = {.jobId = reader.requiredUuid(u"id"), .claimId = reader.requiredUuid(u"claim_id")};
    job.jobType = reader.requiredText(u"job_type");
    const auto payload = reader.object(u"payload");
    job.correlationId = reader.uuid(u"correlation_id").value_or(QUuid());
    const auto expiresAt = reader.time(u"claim_expires_at");
    job.dataKey = sealedAt(reader, u"data_key");
    if (const auto earlier = reader.object(u"earlier_write")) {
        ObjectReader members(*earlier, Strictness::Lenient);
        job.earlierWrite = EarlierWrite{.version = members.text(u"version").value_or(QString()),
                                        .mark = members.text(u"mark").value_or(QString())};
        if (const auto read = members.finish(); !read)
            return malformedWithDetails(response, read.error());
    }
    if (const auto read = reader.finish(); !read)
        return malformedWithDetails(response, read.error());
    if (payload)
        job.payload = payload->toQJson().toObject();
    job.leaseLeft = expiresAt ? leaseLeft(response, *expiresAt) : unknownLease;
    return job;
}

ApiResult<std::vector<ClaimedJob>> claimedJobs(const HttpResponse &response, int maxJobs)
{
    std::vector<ClaimedJob> jobs;
    if (response.status == 204)
        return jobs;
    const auto body = JsonDocument::parseObject(response.text(), maxValuesIn(response));
    if (!body)
        return malformedWithDetails(response, body.error());
    ObjectReader reader(body->root(), Strictness::Lenient);
    const auto list = reader.array(u"jobs");
    if (!list)
        reader.fault(reader.pointerTo(u"jobs"), u"is required"_s);
    if (const auto read = reader.finish(); !read)
        return malformedWithDetails(response, read.error());
    for (const codec::JsonNode &node : list.value().elements()) {
        if (std::ssize(jobs) >= maxJobs)
            return malformedWithDetails(
                response, {.message = u"It has more jobs than the agent asked for."_s});
        auto job = claimedJob(response, node);
        if (!job)
            return apiFailure(job);
        jobs.push_back(std::move(*job));
    }
    return jobs;
}

ApiResult<QUuid> enrolledId(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text());
    if (!body)
        return malformedWithDetails(response, body.error());
    ObjectReader reader(body->root(), Strictness::Lenient);
    const QUuid id = reader.requiredUuid(u"id");
    if (const auto read = reader.finish(); !read)
        return malformedWithDetails(response, read.error());
    return id;
}

ApiResult<std::chrono::milliseconds> renewedLease(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text());
    if (!body)
        return malformedWithDetails(response, body.error());
    ObjectReader reader(body->root(), Strictness::Lenient);
    const auto expiresAt = reader.time(u"claim_expires_at");
    if (const auto read = reader.finish(); !read)
        return malformedWithDetails(response, read.error());
    return expiresAt ? leaseLeft(response, *expiresAt) : std::chrono::milliseconds(unknownLease);
}

ApiResult<std::vector<FetchedWrap>> fetchedValues(const HttpResponse &response)
{
    const auto body = JsonDocument::parseObject(response.text());
    if (!body)
        return malformedWithDetails(response, body.error());
    ObjectReader outer(body->root(), Strictness::Lenient);
    outer.require(u"values");
    const auto values = outer.array(u"values");
    if (const auto read = outer.finish(); !read)
        return malformedWithDetails(response, read.error());
    std::vector<FetchedWrap> wraps;
    for (const codec::JsonNode &value : values.value().elements()) {
        ObjectReader reader(value, Strictness::Lenient);
        wraps.push_back({.wrapId = reader.requiredUuid(u"wrap_id"),
                         .keyName = reader.text(u"key_name").value_or(QString()),
                         .value = reader.base64(u"value"),
                         .sealed = sealedAt(reader, u"sealed"),
                         .contentHash = reader.requiredText(u"content_hash").toLatin1()});
        if (const auto read = reader.finish(); !read)
            return malformedWithDetails(response, read.error());
    }
    return wraps;
}

/// What this client can do beyond the first version of the protocol.
const QStringList agentAbilities{u"versions"_s,         u"generate"_s,  u"remove"_s, u"undo"_s,
                                 u"discover_unnamed"_s, u"any_names"_s, u"bases"_s};

void writeStores(JsonWriter &json, const std::vector<ServedStore> &stores)
{
    json.key(u"stores").beginArray();
    for (const ServedStore &store : stores) {
        json.beginObject()
            .field(u"provider_type", store.type)
            .fieldIfPresent(u"cluster_name", store.cluster)
            .fieldIfPresent(u"trouble", store.trouble)
            .fieldIfPresent(u"default_mount", store.defaultMount);
        if (store.paused != Paused::None)
            json.field(u"paused", store.paused == Paused::All ? u"all"_s : u"patches"_s);
        json.endObject();
    }
    json.endArray();
}

void writePlainValues(JsonWriter &json, const SecretState &state)
{
    json.key(u"plain_values").beginArray();
    for (const auto &[key, value] : state.plainValues) {
        json.beginObject().field(u"key_name", key);
        if (value)
            json.field(u"text", value->text).field(u"type", value->type.text());
        json.endObject();
    }
    json.endArray();
}

void writeState(JsonWriter &json, QStringView member, const std::optional<SecretState> &state)
{
    if (!state)
        return;
    json.key(member)
        .beginObject()
        .field(u"exists", state->exists)
        .fieldIfPresent(u"version", state->version)
        .fieldIfPresent(u"version_created_at", state->versionCreatedAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"updated_at_source", state->updatedAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"expires_at_source", state->expiresAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"form", state->form)
        .fieldIfPresent(u"json_error", state->jsonError);
    if (state->keys)
        json.field(u"keys", *state->keys);
    // The server only keeps current values.
    if (state->keys && !state->plainValues.empty() && member != "secret_before"_L1)
        writePlainValues(json, *state);
    json.endObject();
}

QByteArray writeJson(const WriteRecord &record, bool returnsValues)
{
    JsonWriter json;
    json.beginObject()
        .field(u"version", record.version)
        .field(u"exists", record.exists)
        .fieldIfPresent(u"mark", record.mark);
    if (returnsValues)
        json.field(u"return_values", true);
    return json.endObject().take();
}

void writeValues(JsonWriter &json, const QByteArrayList &values)
{
    json.key(u"values").raw("[" + values.join(',') + "]");
}

} // namespace

AgentApi::AgentApi(HttpClient &client, const QUrl &server, const QUuid &agentId,
                   core::SecretBytes secret)
    : m_channel(client, server), m_agentId(agentId), m_secret(std::move(secret)),
      m_abilities(agentAbilities)
{}

template <typename T, typename Read>
void AgentApi::send(ApiCall call, QObject *context, ApiCallback<T> callback, Read read) const
{
    call.headers.emplace_back(
        "X-Agent-Secret"_ba,
        QByteArray(m_secret.view().data(), static_cast<qsizetype>(m_secret.size())));
    m_channel.call(call, context,
                   [callback = std::move(callback), read](ApiResult<HttpResponse> response) {
                       if (response)
                           callback(read(*response));
                       else
                           callback(apiFailure(response));
                   });
}

HttpHeaders AgentApi::headersFor(const JobClaim &claim) const
{
    return {{"X-Claim-Id"_ba, core::toText(claim.claimId).toLatin1()}};
}

void AgentApi::enroll(HttpClient &client, const QUrl &server, const core::SecretBytes &token,
                      const QByteArray &secretHash, QObject *context, ApiCallback<QUuid> callback)
{
    JsonWriter json;
    json.beginObject()
        .key(u"token")
        .utf8(viewOf(token))
        .field(u"secret_sha256", QString::fromLatin1(secretHash))
        .endObject();
    ApiChannel(client, server)
        .call({.method = "POST"_ba,
               .path = contract::pathOf(routes::agentEnroll),
               .body = json.take(),
               .timeout = shortCall},
              context, [callback = std::move(callback)](ApiResult<HttpResponse> response) {
                  callback(response ? enrolledId(*response)
                                    : ApiResult<QUuid>(apiFailure(response)));
              });
}

void AgentApi::renewSecret(const QByteArray &secretHash, QObject *context,
                           ApiCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject().field(u"secret_sha256", QString::fromLatin1(secretHash)).endObject();
    send<void>({.method = "PUT"_ba,
                .path = contract::pathOf(routes::agentSecret, m_agentId),
                .body = json.take(),
                .timeout = shortCall},
               context, std::move(callback), noContent);
}

void AgentApi::putPublicKey(const QByteArray &key, QObject *context,
                            ApiCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject()
        .base64(u"public_key", key)
        .field(u"public_key_algorithm", u"x25519"_s)
        .endObject();
    send<void>({.method = "PUT"_ba,
                .path = contract::pathOf(routes::agentPublicKey, m_agentId),
                .body = json.take(),
                .timeout = shortCall},
               context, std::move(callback), noContent);
}

void AgentApi::putLock(const QJsonObject &content, QObject *context,
                       ApiCallback<void> callback) const
{
    send<void>(
        {.method = "PUT"_ba,
         .path = contract::pathOf(routes::agentLock, m_agentId),
         .body = QJsonDocument(QJsonObject{{u"lock"_s, content}}).toJson(QJsonDocument::Compact),
         .timeout = shortCall},
        context, std::move(callback), noContent);
}

void AgentApi::heartbeat(const QString &version, const std::vector<ServedStore> &stores,
                         QObject *context,
                         ApiCallback<std::optional<std::chrono::seconds>> callback) const
{
    JsonWriter json;
    json.beginObject().field(u"status", u"active"_s).field(u"agent_version", version);
    writeStores(json, stores);
    json.field(u"abilities", m_abilities).endObject();
    send<std::optional<std::chrono::seconds>>(
        {.method = "POST"_ba,
         .path = contract::pathOf(routes::agentHeartbeat, m_agentId),
         .body = json.take(),
         .timeout = shortCall},
        context, std::move(callback), nextBeat);
}

void AgentApi::claim(std::chrono::seconds wait,
                     const std::optional<std::vector<ServedStore>> &stores, const JobRoom &room,
                     QObject *context, ApiCallback<std::vector<ClaimedJob>> callback) const
{
    QStringList running;
    for (const QUuid &id : room.runningPatches)
        running.append(core::toText(id));
    JsonWriter json;
    json.beginObject();
    if (stores)
        writeStores(json, *stores);
    if (!m_publicKey.isEmpty())
        json.base64(u"public_key", m_publicKey);
    json.field(u"abilities", m_abilities)
        .field(u"max_jobs", room.maxJobs)
        .field(u"max_patches", room.maxPatches)
        .field(u"running_patches", running)
        .endObject();
    send<std::vector<ClaimedJob>>(
        {.method = "POST"_ba,
         .path = contract::pathOf(routes::agentClaim, m_agentId),
         .headers = {{"Prefer"_ba, "wait=" + QByteArray::number(qint64(wait.count()))}},
         .body = json.take(),
         .timeout = wait + shortCall},
        context, std::move(callback), [maxJobs = room.maxJobs](const HttpResponse &response) {
            return claimedJobs(response, maxJobs);
        });
}

void AgentApi::renew(const JobClaim &claim, QObject *context,
                     ApiCallback<std::chrono::milliseconds> callback) const
{
    send<std::chrono::milliseconds>(
        {.method = "POST"_ba,
         .path = contract::pathOf(routes::agentJobRenew, m_agentId, claim.jobId),
         .headers = headersFor(claim),
         .timeout = shortCall},
        context, std::move(callback), renewedLease);
}

void AgentApi::recordWrite(const JobClaim &claim, const WriteRecord &record, QObject *context,
                           ApiCallback<void> callback) const
{
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentJobWrite, m_agentId, claim.jobId),
                .headers = headersFor(claim),
                .body = writeJson(record, false),
                .timeout = shortCall},
               context, std::move(callback), noContent);
}

void AgentApi::recordWriteAndGetValues(const JobClaim &claim, const WriteRecord &record,
                                       QObject *context,
                                       ApiCallback<std::vector<FetchedWrap>> callback) const
{
    send<std::vector<FetchedWrap>>(
        {.method = "POST"_ba,
         .path = contract::pathOf(routes::agentJobWrite, m_agentId, claim.jobId),
         .headers = headersFor(claim),
         .body = writeJson(record, true),
         .timeout = valueCall},
        context, std::move(callback), fetchedValues);
}

void AgentApi::getValues(const JobClaim &claim, qsizetype offset, QObject *context,
                         ApiCallback<std::vector<FetchedWrap>> callback) const
{
    QString path = contract::pathOf(routes::agentJobValues, m_agentId, claim.jobId);
    if (offset > 0)
        path += u"?%1=%2"_s.arg(contract::query_names::offset).arg(offset);
    send<std::vector<FetchedWrap>>(
        {.path = path, .headers = headersFor(claim), .timeout = valueCall}, context,
        std::move(callback), fetchedValues);
}

void AgentApi::recordDatabaseUser(const JobClaim &claim, const LeaseRecord &record,
                                  QObject *context, ApiCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject().field(u"lease_id", record.leaseId);
    if (!record.username.isEmpty())
        json.field(u"username", record.username)
            .field(u"issuer", record.issuer)
            .field(u"seconds", static_cast<std::int64_t>(record.left.count()));
    json.endObject();
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentJobDatabaseUser, m_agentId, claim.jobId),
                .headers = headersFor(claim),
                .body = json.take(),
                .timeout = shortCall},
               context, std::move(callback), noContent);
}

void AgentApi::release(const JobClaim &claim, const JobRelease &given, QObject *context,
                       ApiCallback<void> callback) const
{
    JsonWriter json;
    if (!given.storeTrouble.isEmpty() || given.wroteNothing) {
        json.beginObject().fieldIfPresent(u"store_trouble", given.storeTrouble);
        if (given.wroteNothing)
            json.field(u"wrote_nothing", true);
        json.endObject();
    }
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentJobRelease, m_agentId, claim.jobId),
                .headers = headersFor(claim),
                .body = json.take(),
                .timeout = shortCall},
               context, std::move(callback), noContent);
}

void AgentApi::complete(const JobClaim &claim, const JobReport &report, QObject *context,
                        ApiCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject()
        .field(u"status", report.succeeded ? u"succeeded"_s : u"failed"_s)
        .fieldIfPresent(u"error", report.error)
        .fieldIfPresent(u"note", report.note)
        .fieldIfPresent(u"version_before", report.versionBefore)
        .fieldIfPresent(u"version_after", report.versionAfter);
    if (report.wroteNothing)
        json.field(u"wrote_nothing", true);
    if (!report.receipt.isEmpty())
        json.base64(u"receipt", report.receipt);
    writeState(json, u"secret_before", report.secretBefore);
    writeState(json, u"secret", report.secret);
    if (report.unchangedKeys)
        json.field(u"unchanged_keys", *report.unchangedKeys);
    if (!report.values.isEmpty())
        writeValues(json, report.values);
    json.endObject();
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentJobComplete, m_agentId, claim.jobId),
                .headers = headersFor(claim),
                .body = json.take(),
                .timeout = report.values.isEmpty() ? shortCall : valueCall},
               context, std::move(callback), noContent);
}

void AgentApi::postValues(const JobClaim &claim, const QByteArrayList &values, QObject *context,
                          ApiCallback<void> callback) const
{
    JsonWriter json;
    writeValues(json.beginObject(), values);
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentJobValues, m_agentId, claim.jobId),
                .headers = headersFor(claim),
                .body = json.endObject().take(),
                .timeout = valueCall},
               context, std::move(callback), noContent);
}

QByteArray AgentApi::valueJson(const ValueOfRead &value)
{
    JsonWriter json;
    json.beginObject()
        .field(u"key_name", value.keyName)
        .base64(u"ciphertext", value.envelope.ciphertext)
        .base64(u"nonce", value.envelope.nonce);
    if (value.type)
        json.field(u"type", api::toName(*value.type));
    return json.endObject().take();
}

QByteArray AgentApi::seenSecretJson(const SeenSecret &secret)
{
    JsonWriter json;
    json.beginObject().field(u"secret_ref", secret.secretRef);
    if (!secret.labels.isEmpty())
        json.field(u"labels", secret.labels);
    if (secret.isUnreadable)
        json.field(u"unreadable", true);
    json.fieldIfPresent(u"version", secret.version)
        .fieldIfPresent(u"version_created_at", secret.versionCreatedAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"created_at_source", secret.createdAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"updated_at_source", secret.updatedAt, codec::TimeFormat::Tn)
        .fieldIfPresent(u"expires_at_source", secret.expiresAt, codec::TimeFormat::Tn)
        .endObject();
    return json.take();
}

void AgentApi::postSecrets(const JobClaim &claim, const SeenSecrets &seen, QObject *context,
                           ApiCallback<void> callback) const
{
    JsonWriter json;
    json.beginObject()
        .field(u"cluster_name", seen.clusterName)
        .field(u"provider_type", seen.providerType);
    if (!seen.providerConfig.isEmpty())
        json.field(u"provider_config", seen.providerConfig);
    if (!seen.notListed.isEmpty())
        json.field(u"not_listed", seen.notListed);
    if (!seen.listedOnly.isEmpty())
        json.field(u"listed_only", seen.listedOnly);
    json.key(u"items").raw("[" + seen.items.join(',') + "]").endObject();
    send<void>({.method = "POST"_ba,
                .path = contract::pathOf(routes::agentSecretsBulk, m_agentId),
                .headers = headersFor(claim),
                .body = json.take(),
                .timeout = bulkCall},
               context, std::move(callback), noContent);
}

} // namespace sb::client
