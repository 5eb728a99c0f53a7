#include "cli/conformance/control_plane.h"

#include "shared/core/base64_text.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/random_source.h"
#include "shared/crypto/sealed_envelope.h"
#include "shared/crypto/sha256.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>
#include <QUrlQuery>

namespace sb::cli::conformance {

using namespace Qt::StringLiterals;

namespace {

constexpr int leaseSeconds = 120;
/// Number of 503 responses before a value with Trick::Busy is delivered.
constexpr int busyRefusals = 2;
const QString kmsKeyId = u"local:conformance"_s;

QByteArray bytesOf(const core::SecretBytes &bytes)
{
    return QByteArray(bytes.view().data(), static_cast<qsizetype>(bytes.size()));
}

core::SecretBytes secretFrom(const QByteArray &bytes)
{
    return core::SecretBytes::copyOf(
        std::string_view(bytes.constData(), static_cast<std::size_t>(bytes.size())));
}

QString encoded(const QByteArray &bytes)
{
    return QString::fromLatin1(core::toBase64(bytes));
}

/// Decodes a base64 member. Returns an empty array for invalid base64.
QByteArray decoded(const QJsonObject &object, const QString &name)
{
    const QByteArray text = object.value(name).toString().toLatin1();
    const auto bytes = core::bytesFromBase64(
        std::string_view(text.constData(), static_cast<std::size_t>(text.size())));
    return bytes ? bytesOf(*bytes) : QByteArray();
}

QJsonObject objectOf(const PlainRequest &request)
{
    return QJsonDocument::fromJson(request.body).object();
}

QJsonObject jsonOf(const crypto::SealedEnvelope &sealed)
{
    return {{u"algorithm"_s, crypto::sealedAlgorithm},
            {u"ciphertext"_s, encoded(sealed.ciphertext)},
            {u"nonce"_s, encoded(sealed.nonce)},
            {u"ephemeral_public_key"_s, encoded(sealed.ephemeralPublicKey)}};
}

QByteArray randomBytes(std::size_t size)
{
    crypto::SystemRandom random;
    return bytesOf(random.bytes(size));
}

PlainResponse busy()
{
    return {.status = 503, .body = {{u"error"_s, u"unavailable"_s}}, .retryAfterSeconds = 1};
}

PlainResponse claimLost()
{
    return {.status = 409, .body = {{u"error"_s, u"claim_lost"_s}}};
}

QString leaseEnd()
{
    const core::Timestamp end = core::SystemClock().now().plusSeconds(leaseSeconds);
    return QString::fromLatin1(core::toTextT9(end));
}

/// Returns whether the agent has paused `jobType` jobs on all of its stores of this type.
bool isPaused(const QJsonObject &claimBody, const QJsonValue &provider, const QString &jobType)
{
    bool isListed = false;
    for (const QJsonValue &store : claimBody.value(u"stores"_s).toArray()) {
        if (store["provider_type"_L1] != provider)
            continue;
        const QString paused = store["paused"_L1].toString();
        if (paused.isEmpty() || (paused == "patches"_L1 && jobType != "patch"_L1))
            return false;
        isListed = true;
    }
    return isListed;
}

} // namespace

ControlPlane::ControlPlane()
    : m_agentId(QUuid::createUuid()), m_secret(core::toBase64Url(randomBytes(32))),
      m_listener([this](const PlainRequest &request) { return respondTo(request); })
{}

QUuid ControlPlane::addPatch(const QString &provider, const QString &ref,
                             const std::vector<GivenValue> &values)
{
    QJsonArray wraps;
    QJsonArray keys;
    std::vector<QUuid> ids;
    for (const GivenValue &value : values) {
        const QUuid id = QUuid::createUuid();
        m_wraps[id].given = value;
        ids.push_back(id);
        wraps.append(QJsonObject{{u"wrap_id"_s, core::toText(id)}, {u"key_name"_s, value.key}});
        keys.append(value.key);
    }
    const QUuid job = addJob(u"patch"_s, {{u"target_provider_type"_s, provider},
                                          {u"target_provider_config"_s, QJsonObject()},
                                          {u"target_secret_ref"_s, ref},
                                          {u"target_keys"_s, keys},
                                          {u"wraps"_s, wraps}});
    for (const QUuid &id : ids)
        m_wraps[id].job = job;
    return job;
}

QUuid ControlPlane::addRead(const QString &provider, const QString &ref, const QStringList &keys)
{
    return addJob(u"read"_s, {{u"target_provider_type"_s, provider},
                              {u"target_provider_config"_s, QJsonObject()},
                              {u"target_secret_ref"_s, ref},
                              {u"target_keys"_s, QJsonArray::fromStringList(keys)}});
}

QUuid ControlPlane::addJob(const QString &type, QJsonObject payload)
{
    Job job{.id = QUuid::createUuid(), .type = type, .requestId = QUuid::createUuid()};
    payload.insert(u"request_id"_s, core::toText(job.requestId));
    job.payload = std::move(payload);
    m_queue.push_back(job.id);
    return m_jobs.emplace(job.id, job).first->first;
}

PlainResponse ControlPlane::fault(int status, const QString &code, const QString &what)
{
    if (!m_faults.contains(what))
        m_faults.append(what);
    return {.status = status, .body = {{u"error"_s, code}, {u"message"_s, what}}};
}

PlainResponse ControlPlane::respondTo(const PlainRequest &request)
{
    if (request.method.isEmpty())
        return fault(400, u"bad_request"_s,
                     u"a request is not valid HTTP/1.1, or is larger than 8 MiB"_s);
    const QByteArray base = "/api/v1/agents/" + core::toText(m_agentId).toLatin1() + "/";
    QByteArray target = request.target;
    while (target.startsWith("//"))
        target.remove(0, 1);
    const QString named = QString::fromUtf8(request.method + ' ' + target.left(200));
    if (request.header("x-agent-secret") != m_secret)
        return fault(401, u"agent_auth_rejected"_s,
                     named + u": X-Agent-Secret is missing or incorrect"_s);
    const QList<QByteArray> path = target.mid(base.size()).split('?').first().split('/');
    const bool isPost = request.method == "POST";
    if (!target.startsWith(base))
        return fault(404, u"not_found"_s, named + u" is not an agent route"_s);
    if (path == QList<QByteArray>{"public-key"} && request.method == "PUT")
        return setKey(request);
    if (path == QList<QByteArray>{"heartbeat"} && isPost) {
        ++m_heartbeats;
        return {.status = 204};
    }
    if (path == QList<QByteArray>{"jobs", "claim"} && isPost)
        return claim(request);
    const QUuid id(QString::fromLatin1(path.value(1)));
    if (path.size() == 3 && path[0] == "jobs") {
        if (const auto response = respondAboutJob(request, id, path[2]))
            return *response;
    }
    if (path.size() == 2 && path[0] == "wraps" && request.method == "GET")
        return wrap(request, id);
    if (path == QList<QByteArray>{"dek"} && isPost)
        return dek();
    if (path == QList<QByteArray>{"wraps"} && isPost)
        return post(request);
    if (path == QList<QByteArray>{"secrets", "bulk"} && isPost)
        return bulk(request);
    return fault(404, u"not_found"_s, named + u" is not an agent route"_s);
}

std::optional<PlainResponse> ControlPlane::respondAboutJob(const PlainRequest &request,
                                                           const QUuid &id, const QByteArray &verb)
{
    if (verb == "values" && request.method == "GET")
        return values(request, id);
    if (request.method != "POST")
        return std::nullopt;
    if (verb == "values")
        return takeValues(request, id);
    if (verb == "complete")
        return complete(request, id);
    if (verb == "write")
        return record(request, id);
    if (verb == "renew" || verb == "release")
        return renewOrRelease(request, id, verb == "renew");
    return std::nullopt;
}

PlainResponse ControlPlane::setKey(const PlainRequest &request)
{
    const QJsonObject body = objectOf(request);
    const QByteArray key = decoded(body, u"public_key"_s);
    constexpr qsizetype keyBytes = 32;
    const QString algorithm = body.value(u"public_key_algorithm"_s).toString(u"x25519"_s);
    if (key.size() != keyBytes || algorithm != "x25519"_L1)
        return fault(400, u"invalid_field"_s,
                     u"public-key: the key must be a 32-byte X25519 key"_s);
    m_agentKey = key;
    return {.status = 204};
}

PlainResponse ControlPlane::claim(const PlainRequest &request)
{
    if (m_busyClaims > 0) {
        --m_busyClaims;
        return busy();
    }
    const QJsonObject claimBody = objectOf(request);
    for (const QJsonValue &ability : claimBody.value(u"abilities"_s).toArray()) {
        if (!m_abilities.contains(ability.toString()))
            m_abilities.append(ability.toString());
    }
    const auto isRunning = [this](const QJsonValue &id) {
        const auto found = m_jobs.find(QUuid(id.toString()));
        return found != m_jobs.end() && isLive(found->second, {});
    };
    const bool takesPatches =
        !claimBody.value(u"max_patches"_s).isDouble() ||
        std::ranges::count_if(claimBody.value(u"running_patches"_s).toArray(), isRunning) <
            claimBody.value(u"max_patches"_s).toInt();
    const auto next = std::find_if(m_queue.begin(), m_queue.end(), [&](const QUuid &id) {
        const Job &job = m_jobs.at(id);
        const QJsonValue provider = job.payload.value(u"target_provider_type"_s);
        return !isPaused(claimBody, provider, job.type) && (takesPatches || job.type != "patch"_L1);
    });
    if (next == m_queue.end())
        return {.status = 204};
    Job &job = m_jobs.at(*next);
    m_queue.erase(next);
    job.claimId = QUuid::createUuid();
    job.isClaimed = true;
    PlainResponse response{.body = {{u"id"_s, core::toText(job.id)},
                                    {u"job_type"_s, job.type},
                                    {u"payload"_s, job.payload},
                                    {u"correlation_id"_s, core::toText(job.requestId)},
                                    {u"claim_id"_s, core::toText(job.claimId)},
                                    {u"claim_expires_at"_s, leaseEnd()}}};
    if (job.type == "read"_L1 && claimBody.value(u"public_key"_s).isString()) {
        job.dataKey = randomBytes(32);
        const auto sealed =
            crypto::sealEnvelope(decoded(claimBody, u"public_key"_s), secretFrom(job.dataKey));
        if (!sealed)
            return fault(400, u"invalid_field"_s,
                         u"claim: public_key must be a 32-byte X25519 key"_s);
        response.body.insert(u"data_key"_s, jsonOf(*sealed));
    }
    if (job.earlierVersion)
        response.body.insert(u"earlier_write"_s, QJsonObject{{u"version"_s, *job.earlierVersion}});
    if (claimBody.value(u"max_jobs"_s).isDouble())
        response.body = QJsonObject{{u"jobs"_s, QJsonArray{response.body}}};
    return response;
}

PlainResponse ControlPlane::record(const PlainRequest &request, const QUuid &id)
{
    const auto found = m_jobs.find(id);
    const QJsonValue version = objectOf(request).value(u"version"_s);
    if (found == m_jobs.end() || request.header("x-claim-id").isEmpty() ||
        !isLive(found->second, request))
        return fault(409, u"claim_lost"_s,
                     u"write: X-Claim-Id must identify an active job claim"_s);
    if (!version.isString())
        return fault(400, u"invalid_field"_s, u"write: version must be a string"_s);
    Job &job = found->second;
    if (job.refusesWrite) {
        job.isLost = true;
        return claimLost();
    }
    const PlainResponse response = objectOf(request).value(u"return_values"_s).toBool()
                                       ? values(request, id)
                                       : PlainResponse{.status = 204};
    if (response.status < 300)
        job.recordedVersion = version.toString();
    return response;
}

/// Returns whether the job is claimed and not yet completed. If the request has a claim ID, it must
/// match the job's.
bool ControlPlane::isLive(const Job &job, const PlainRequest &request) const
{
    const QByteArray claimId = request.header("x-claim-id");
    return job.isClaimed && !job.isLost && job.status.isEmpty() &&
           (claimId.isEmpty() || claimId == core::toText(job.claimId).toLatin1());
}

PlainResponse ControlPlane::complete(const PlainRequest &request, const QUuid &id)
{
    if (m_lostCompletions > 0) {
        --m_lostCompletions;
        return {.isCut = true};
    }
    const auto found = m_jobs.find(id);
    const QJsonObject body = objectOf(request);
    const QString status = body.value(u"status"_s).toString();
    if (found != m_jobs.end() && found->second.isLost) {
        found->second.status = status;
        found->second.error = body.value(u"error"_s).toString();
        return claimLost();
    }
    if (found == m_jobs.end() || !isLive(found->second, request))
        return fault(409, u"claim_lost"_s, u"complete: the job is not claimed"_s);
    if (status != "succeeded"_L1 && status != "failed"_L1)
        return fault(400, u"invalid_field"_s,
                     u"complete: the status must be succeeded or failed"_s);
    if (!body.value(u"values"_s).toArray().isEmpty()) {
        if (status == "failed"_L1)
            return fault(400, u"invalid_field"_s, u"complete: a failed job must not have values"_s);
        if (const PlainResponse taken = takeValues(request, id); taken.status != 204)
            return taken;
    }
    found->second.status = status;
    found->second.error = body.value(u"error"_s).toString();
    found->second.versionAfter = body.value(u"version_after"_s).toString();
    found->second.wroteNothing = body.value(u"wrote_nothing"_s).toBool();
    if (const QJsonValue unchanged = body.value(u"unchanged_keys"_s); unchanged.isArray())
        found->second.unchangedKeys = unchanged.toVariant().toStringList();
    return {.status = 204};
}

PlainResponse ControlPlane::renewOrRelease(const PlainRequest &request, const QUuid &id,
                                           bool renews)
{
    const auto found = m_jobs.find(id);
    if (found != m_jobs.end() && found->second.isLost)
        return claimLost();
    if (found == m_jobs.end() || request.header("x-claim-id").isEmpty() ||
        !isLive(found->second, request))
        return fault(409, u"claim_lost"_s,
                     u"renew or release: X-Claim-Id must identify an active job claim"_s);
    Job &job = found->second;
    if (renews)
        return {.body = {{u"claim_id"_s, core::toText(job.claimId)},
                         {u"claim_expires_at"_s, leaseEnd()}}};
    job.isClaimed = false;
    m_queue.push_back(id);
    return {.status = 204};
}

PlainResponse ControlPlane::wrap(const PlainRequest &request, const QUuid &id)
{
    const auto found = m_wraps.find(id);
    if (found == m_wraps.end() || !isLive(m_jobs.at(found->second.job), request))
        return fault(409, u"claim_lost"_s,
                     u"wraps: a value was fetched without a claim on its job"_s);
    Wrap &wrap = found->second;
    if (wrap.given.trick == Trick::Busy && ++wrap.refusals <= busyRefusals)
        return busy();
    if (wrap.given.trick == Trick::ClaimLost) {
        m_jobs.at(wrap.job).isLost = true;
        return claimLost();
    }
    if (std::exchange(wrap.isFetched, true) && request.header("x-claim-id").isEmpty())
        return fault(410, u"wrap_consumed"_s,
                     u"wraps: a value was fetched twice without X-Claim-Id"_s);
    const QByteArray hashed =
        wrap.given.trick == Trick::WrongHash ? wrap.given.value + "another" : wrap.given.value;
    PlainResponse response{
        .body = {{u"wrap_id"_s, core::toText(id)},
                 {u"key_name"_s, wrap.given.key},
                 {u"byte_length"_s, wrap.given.value.size()},
                 {u"content_hash"_s, QString::fromLatin1(crypto::sha256(hashed).toHex())},
                 {u"algorithm"_s, u"AES-256-GCM"_s}}};
    if (wrap.given.trick == Trick::InTheClear) {
        response.body.insert(u"value"_s, encoded(wrap.given.value));
        return response;
    }
    auto sealed = crypto::sealEnvelope(m_agentKey, secretFrom(wrap.given.value));
    if (!sealed)
        return fault(409, u"not_ready"_s,
                     u"wraps: a value was fetched before the agent registered its key"_s);
    if (wrap.given.trick == Trick::Damaged)
        sealed->ciphertext[0] = static_cast<char>(sealed->ciphertext[0] ^ 1);
    response.body.insert(u"sealed"_s, jsonOf(*sealed));
    return response;
}

PlainResponse ControlPlane::values(const PlainRequest &request, const QUuid &id)
{
    const auto found = m_jobs.find(id);
    if (found == m_jobs.end() || request.header("x-claim-id").isEmpty() ||
        !isLive(found->second, request))
        return fault(409, u"claim_lost"_s,
                     u"values: X-Claim-Id must identify an active job claim"_s);
    const QJsonArray wraps = found->second.payload.value(u"wraps"_s).toArray();
    const QUrlQuery query(QUrl::fromEncoded(request.target));
    QJsonArray values;
    for (qsizetype at = query.queryItemValue(u"offset"_s).toUInt(); at < wraps.size(); ++at) {
        PlainResponse one = wrap(request, QUuid(wraps[at]["wrap_id"_L1].toString()));
        if (one.status != 200)
            return one;
        values.append(one.body);
    }
    return {.body = {{u"values"_s, values}}};
}

PlainResponse ControlPlane::takeValues(const PlainRequest &request, const QUuid &id)
{
    const auto found = m_jobs.find(id);
    if (found == m_jobs.end() || request.header("x-claim-id").isEmpty() ||
        !isLive(found->second, request))
        return fault(409, u"claim_lost"_s,
                     u"values: X-Claim-Id must identify an active job claim"_s);
    Job &job = found->second;
    for (const QJsonValue &item : objectOf(request).value(u"values"_s).toArray()) {
        const QString key = item["key_name"_L1].toString();
        const QByteArray nonce = decoded(item.toObject(), u"nonce"_s);
        const auto value = crypto::openDekEnvelope(
            secretFrom(job.dataKey),
            {.ciphertext = decoded(item.toObject(), u"ciphertext"_s), .nonce = nonce}, key);
        if (!value)
            return fault(
                400, u"invalid_field"_s,
                u"values: a value cannot be decrypted with the job's data key and its key name"_s);
        if (m_nonces.contains(nonce))
            return fault(400, u"invalid_field"_s, u"values: a nonce was used twice"_s);
        m_nonces.insert(nonce);
        job.posted[key] = bytesOf(*value);
    }
    return {.status = 204};
}

PlainResponse ControlPlane::dek()
{
    const QByteArray key = randomBytes(32);
    const QByteArray wrapped = randomBytes(60);
    m_deks[wrapped] = secretFrom(key);
    return {.status = 201,
            .body = {{u"algorithm"_s, crypto::dekAlgorithm},
                     {u"plaintext"_s, encoded(key)},
                     {u"ciphertext"_s, encoded(wrapped)},
                     {u"kms_key_id"_s, kmsKeyId}}};
}

PlainResponse ControlPlane::post(const PlainRequest &request)
{
    const QJsonObject body = objectOf(request);
    const QString requestId = body.value(u"request_id"_s).toString();
    const auto job = std::find_if(m_jobs.begin(), m_jobs.end(), [&](const auto &entry) {
        return core::toText(entry.second.requestId) == requestId && entry.second.type == u"read";
    });
    if (job == m_jobs.end() || !isLive(job->second, request))
        return fault(409, u"claim_lost"_s, u"wraps: a value was sent without a claim on its job"_s);
    if (body.contains(u"value"_s))
        return fault(400, u"invalid_field"_s, u"wraps: a value was sent unencrypted"_s);
    const QJsonObject envelope = body.value(u"envelope"_s).toObject();
    const auto dek = m_deks.find(decoded(envelope, u"dek_ciphertext"_s));
    if (dek == m_deks.end() || envelope.value(u"dek_kms_key_id"_s).toString() != kmsKeyId)
        return fault(409, u"dek_spent"_s,
                     u"wraps: a value was encrypted with a used or unknown key"_s);
    const QByteArray nonce = decoded(envelope, u"nonce"_s);
    const auto value = crypto::openDekEnvelope(
        dek->second, {.ciphertext = decoded(envelope, u"ciphertext"_s), .nonce = nonce});
    m_deks.erase(dek);
    if (!value || envelope.value(u"algorithm"_s).toString() != crypto::dekAlgorithm)
        return fault(400, u"invalid_field"_s, u"wraps: an envelope cannot be decrypted"_s);
    if (m_nonces.contains(nonce))
        return fault(400, u"invalid_field"_s, u"wraps: a nonce was used twice"_s);
    m_nonces.insert(nonce);
    const QString key = body.value(u"key_name"_s).toString();
    job->second.posted[key] = bytesOf(*value);
    return {
        .status = 201,
        .body = {{u"wrap_id"_s, core::toText(QUuid::createUuid())},
                 {u"request_id"_s, requestId},
                 {u"key_name"_s, key},
                 {u"byte_length"_s, static_cast<qint64>(value->size())},
                 {u"content_hash"_s, QString::fromLatin1(crypto::sha256(value->span()).toHex())},
                 {u"expires_at"_s, leaseEnd()}}};
}

PlainResponse ControlPlane::bulk(const PlainRequest &request)
{
    const QJsonObject body = objectOf(request);
    const QJsonArray items = body.value(u"items"_s).toArray();
    for (const QString &name : {u"cluster_name"_s, u"provider_type"_s}) {
        if (body.value(name).toString().isEmpty())
            return fault(400, u"invalid_field"_s, u"secrets/bulk: %1 is missing"_s.arg(name));
    }
    QJsonArray ids;
    for (const QJsonValue &item : items) {
        if (item.toObject().value(u"secret_ref"_s).toString().isEmpty())
            return fault(400, u"invalid_field"_s, u"secrets/bulk: an item has no secret_ref"_s);
        ids.append(core::toText(QUuid::createUuid()));
    }
    for (auto &[id, job] : m_jobs) {
        if (job.type == u"discover" && job.isClaimed && job.status.isEmpty())
            job.inventories.push_back(body);
    }
    return {.body = {{u"upserted_ids"_s, ids}, {u"count"_s, items.size()}}};
}

} // namespace sb::cli::conformance
