#include "tests/support/fakes/scripted_control_plane.h"

#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/random_source.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

QString textOf(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

ScriptedResponse jsonResponse(int status, const QJsonObject &body)
{
    return {.status = status, .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

ScriptedResponse refusal(int status, const QString &code)
{
    return jsonResponse(status, {{u"error"_s, code}, {u"message"_s, u"scripted"_s}});
}

QByteArray decoded(const QJsonObject &object, const QString &member)
{
    return QByteArray::fromBase64(object.value(member).toString().toLatin1());
}

QJsonObject envelopeJson(const crypto::SealedEnvelope &sealed)
{
    return {{u"algorithm"_s, crypto::sealedAlgorithm},
            {u"ciphertext"_s, textOf(sealed.ciphertext)},
            {u"nonce"_s, textOf(sealed.nonce)},
            {u"ephemeral_public_key"_s, textOf(sealed.ephemeralPublicKey)}};
}

/// Whether the claim's list of stores has the one for the job.
bool hasStoreFor(const QJsonObject &filter, const QString &jobType, const QJsonObject &payload)
{
    if (!filter.contains(u"stores"_s))
        return true;
    const QJsonArray stores = filter.value(u"stores"_s).toArray();
    const QJsonValue cluster = payload.value(u"cluster_name"_s);
    return std::any_of(stores.begin(), stores.end(), [&](const QJsonValue &store) {
        const QString paused = store[u"paused"_s].toString();
        return store[u"provider_type"_s] == payload.value(u"target_provider_type"_s) &&
               paused != u"all" && !(paused == u"patches" && jobType == u"patch") &&
               (cluster.isUndefined() || store[u"cluster_name"_s].isUndefined() ||
                store[u"cluster_name"_s] == cluster);
    });
}

core::SecretBytes secretFrom(const QByteArray &bytes)
{
    return core::SecretBytes::copyOf(bytes.toStdString());
}

} // namespace

ScriptedControlPlane::ScriptedControlPlane()
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }))
{}

QUuid ScriptedControlPlane::addPatch(const QString &provider, const QString &ref,
                                     std::vector<ScriptedWrap> wraps, const QJsonObject &config)
{
    QJsonArray references;
    QJsonArray keys;
    {
        const std::scoped_lock lock(m_mutex);
        for (ScriptedWrap &wrap : wraps) {
            const QUuid id = QUuid::createUuid();
            QJsonObject reference{{u"wrap_id"_s, core::toText(id)}, {u"key_name"_s, wrap.key}};
            if (!wrap.type.isEmpty())
                reference.insert(u"type"_s, wrap.type);
            references.append(reference);
            keys.append(wrap.key);
            m_wraps[id] = std::move(wrap);
        }
    }
    return addJob(u"patch"_s, {{u"target_provider_type"_s, provider},
                               {u"target_provider_config"_s, config},
                               {u"target_secret_ref"_s, ref},
                               {u"target_keys"_s, keys},
                               {u"wraps"_s, references}});
}

QUuid ScriptedControlPlane::addRead(const QString &provider, const QString &ref,
                                    const QStringList &keys)
{
    return addJob(u"read"_s, {{u"target_provider_type"_s, provider},
                              {u"target_provider_config"_s, QJsonObject()},
                              {u"target_secret_ref"_s, ref},
                              {u"target_keys"_s, QJsonArray::fromStringList(keys)}});
}

QUuid ScriptedControlPlane::addJob(const QString &type, const QJsonObject &payload)
{
    Job job{.id = QUuid::createUuid(),
            .type = type,
            .payload = payload,
            .requestId = QUuid::createUuid()};
    job.payload.insert(u"request_id"_s, core::toText(job.requestId));
    const std::scoped_lock lock(m_mutex);
    m_queue.push_back(job.id);
    return m_jobs.emplace(job.id, job).first->first;
}

void ScriptedControlPlane::addToPayload(const QUuid &job, const QString &member,
                                        const QJsonValue &value)
{
    const std::scoped_lock lock(m_mutex);
    m_jobs.at(job).payload.insert(member, value);
}

QUuid ScriptedControlPlane::requestOf(const QUuid &job) const
{
    const std::scoped_lock lock(m_mutex);
    return m_jobs.at(job).requestId;
}

std::optional<JobEnd> ScriptedControlPlane::endOf(const QUuid &job) const
{
    const std::scoped_lock lock(m_mutex);
    return m_jobs.at(job).end;
}

std::map<QString, QByteArray> ScriptedControlPlane::postedFor(const QUuid &job) const
{
    const std::scoped_lock lock(m_mutex);
    return m_jobs.at(job).posted;
}

std::vector<QJsonObject> ScriptedControlPlane::reports() const
{
    const std::scoped_lock lock(m_mutex);
    return m_reports;
}

bool ScriptedControlPlane::isClaimed(const QUuid &job) const
{
    const std::scoped_lock lock(m_mutex);
    return !m_jobs.at(job).claimId.isNull();
}

int ScriptedControlPlane::count(QByteArrayView suffix) const
{
    const auto requests = m_server->requests();
    return static_cast<int>(
        std::count_if(requests.begin(), requests.end(), [&](const ScriptedRequest &request) {
            return request.target.endsWith(suffix);
        }));
}

void ScriptedControlPlane::takeAway(const QUuid &job)
{
    const std::scoped_lock lock(m_mutex);
    m_jobs.at(job).claimId = QUuid::createUuid();
}

void ScriptedControlPlane::lapse()
{
    // The last claim of a killed agent can still be on its way.
    m_server->dropConnections();
    const std::scoped_lock lock(m_mutex);
    for (auto &[id, job] : m_jobs) {
        if (job.end || job.claimId.isNull())
            continue;
        job.claimId = {};
        m_queue.push_back(id);
    }
}

std::optional<QJsonObject> ScriptedControlPlane::recordOf(const QUuid &job) const
{
    const std::scoped_lock lock(m_mutex);
    return m_jobs.at(job).write;
}

void ScriptedControlPlane::setRecord(const QUuid &job, const QJsonObject &write)
{
    const std::scoped_lock lock(m_mutex);
    m_jobs.at(job).write = write;
}

void ScriptedControlPlane::setLease(std::chrono::milliseconds lease)
{
    const std::scoped_lock lock(m_mutex);
    m_lease = lease;
}

void ScriptedControlPlane::setValuesPerResponse(qsizetype count)
{
    const std::scoped_lock lock(m_mutex);
    m_valuesPerResponse = count;
}

void ScriptedControlPlane::ignoreClaimFilters()
{
    const std::scoped_lock lock(m_mutex);
    m_ignoresClaimFilters = true;
}

QStringList ScriptedControlPlane::storeTroubles() const
{
    const std::scoped_lock lock(m_mutex);
    return m_storeTroubles;
}

void ScriptedControlPlane::intercept(
    std::function<std::optional<ScriptedResponse>(const ScriptedRequest &)> before)
{
    const std::scoped_lock lock(m_mutex);
    m_before = std::move(before);
}

/// Runs in the server's thread.
ScriptedResponse ScriptedControlPlane::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    if (m_before) {
        if (const auto intercepted = m_before(request))
            return *intercepted;
    }
    const QByteArray base = "/api/v1/agents/" + core::toText(m_agentId).toLatin1();
    if (!request.target.startsWith(base) || request.header("x-agent-secret") != agentSecret())
        return refusal(401, u"agent_auth_rejected"_s);
    const QList<QByteArray> path = request.target.mid(base.size() + 1).split('/');
    if (path[0] == "public-key") {
        m_agentKey = decoded(QJsonDocument::fromJson(request.body).object(), u"public_key"_s);
        return {.status = 204};
    }
    if (path[0] == "heartbeat")
        return {.status = 204};
    if (path[0] == "secrets") {
        m_reports.push_back(QJsonDocument::fromJson(request.body).object());
        return jsonResponse(200, {{u"upserted_ids"_s, QJsonArray()}});
    }
    if (path.value(1) == "claim")
        return claim(QJsonDocument::fromJson(request.body).object());
    const auto job = m_jobs.find(QUuid(QString::fromLatin1(path.value(1))));
    return job == m_jobs.end() ? refusal(404, u"not_found"_s)
                               : ofJob(request, job->second, path.value(2));
}

ScriptedResponse ScriptedControlPlane::claim(const QJsonObject &filter)
{
    int patches = 0;
    for (const QJsonValue &id : filter.value(u"running_patches"_s).toArray()) {
        const Job &running = m_jobs.at(QUuid(id.toString()));
        patches += !running.end && !running.claimId.isNull() ? 1 : 0;
    }
    QJsonArray claimed;
    for (const QUuid &id : std::vector(m_queue)) {
        Job &job = m_jobs.at(id);
        if (claimed.size() == filter.value(u"max_jobs"_s).toInt(1) ||
            !(m_ignoresClaimFilters || hasStoreFor(filter, job.type, job.payload)) ||
            (job.type == u"patch" && ++patches > filter.value(u"max_patches"_s).toInt(1)))
            continue;
        std::erase(m_queue, id);
        claimed.append(handOut(job, filter));
    }
    return claimed.isEmpty() ? ScriptedResponse{.status = 204}
                             : jsonResponse(200, {{u"jobs"_s, claimed}});
}

QJsonObject ScriptedControlPlane::handOut(Job &job, const QJsonObject &filter)
{
    job.claimId = QUuid::createUuid();
    const core::Timestamp end{core::SystemClock().now().micros + m_lease.count() * 1000};
    QJsonObject claimed{{u"id"_s, core::toText(job.id)},
                        {u"job_type"_s, job.type},
                        {u"payload"_s, job.payload},
                        {u"correlation_id"_s, core::toText(job.requestId)},
                        {u"claim_id"_s, core::toText(job.claimId)},
                        {u"claim_expires_at"_s, QString::fromLatin1(core::toTextT9(end))}};
    if (job.type == u"read" && filter.contains(u"public_key"_s)) {
        job.dataKey = viewOf(crypto::SystemRandom().bytes(32)).toByteArray();
        claimed.insert(u"data_key"_s,
                       envelopeJson(crypto::sealEnvelope(decoded(filter, u"public_key"_s),
                                                         secretFrom(job.dataKey))
                                        .value()));
    }
    if (job.write)
        claimed.insert(u"earlier_write"_s, *job.write);
    return claimed;
}

ScriptedResponse ScriptedControlPlane::ofJob(const ScriptedRequest &request, Job &job,
                                             const QByteArray &verb)
{
    if (request.header("x-claim-id") != core::toText(job.claimId).toLatin1())
        return refusal(409, u"claim_lost"_s);
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    if (verb == "write") {
        job.write = body;
        job.write->remove(u"return_values"_s);
        return body.value(u"return_values"_s).toBool() ? values(job, 0)
                                                       : ScriptedResponse{.status = 204};
    }
    if (request.method == "GET")
        return values(job, verb.split('=').value(1).toInt());
    if (!takeValues(job, body))
        return refusal(400, u"invalid_field"_s);
    if (verb == "values")
        return {.status = 204};
    if (verb == "renew") {
        const core::Timestamp end{core::SystemClock().now().micros + m_lease.count() * 1000};
        return jsonResponse(200,
                            {{u"claim_id"_s, core::toText(job.claimId)},
                             {u"claim_expires_at"_s, QString::fromLatin1(core::toTextT9(end))}});
    }
    if (verb == "release") {
        job.claimId = {};
        if (body.value(u"wrote_nothing"_s).toBool())
            job.write.reset();
        if (body.contains(u"store_trouble"_s)) {
            m_storeTroubles.append(body.value(u"store_trouble"_s).toString());
            m_queue.push_back(job.id);
        }
        return {.status = 204};
    }
    job.end = JobEnd{.status = body.value(u"status"_s).toString(),
                     .error = body.value(u"error"_s).toString(),
                     .note = body.value(u"note"_s).toString(),
                     .versionBefore = body.value(u"version_before"_s).toString(),
                     .versionAfter = body.value(u"version_after"_s).toString(),
                     .wroteNothing = body.value(u"wrote_nothing"_s).toBool(),
                     .secretBefore = body.value(u"secret_before"_s).toObject(),
                     .secret = body.value(u"secret"_s).toObject()};
    return {.status = 204};
}

ScriptedResponse ScriptedControlPlane::values(const Job &job, qsizetype offset) const
{
    const QJsonArray wraps = job.payload.value(u"wraps"_s).toArray();
    QJsonArray values;
    for (qsizetype at = offset; at < wraps.size() && values.size() < m_valuesPerResponse; ++at) {
        const QString id = wraps[at][u"wrap_id"_s].toString();
        const ScriptedWrap &wrap = m_wraps.at(QUuid(id));
        QJsonObject value{
            {u"wrap_id"_s, id},
            {u"key_name"_s, wrap.key},
            {u"byte_length"_s, wrap.value.size()},
            {u"content_hash"_s,
             QString::fromLatin1(wrap.contentHash.isEmpty() ? crypto::sha256(wrap.value).toHex()
                                                            : wrap.contentHash)},
            {u"algorithm"_s, u"AES-256-GCM"_s}};
        if (wrap.isPlain)
            value.insert(u"value"_s, textOf(wrap.value));
        if (wrap.isSealed) {
            const auto fresh = crypto::sealEnvelope(m_agentKey, secretFrom(wrap.value));
            if (!fresh)
                return refusal(500, u"internal_error"_s);
            value.insert(u"sealed"_s, envelopeJson(wrap.sealed.value_or(*fresh)));
        }
        values.append(value);
    }
    return jsonResponse(200, {{u"values"_s, values}});
}

bool ScriptedControlPlane::takeValues(Job &job, const QJsonObject &body)
{
    for (const QJsonValue &item : body.value(u"values"_s).toArray()) {
        const QString key = item[u"key_name"_s].toString();
        const auto value =
            crypto::openDekEnvelope(secretFrom(job.dataKey),
                                    {.ciphertext = decoded(item.toObject(), u"ciphertext"_s),
                                     .nonce = decoded(item.toObject(), u"nonce"_s)},
                                    key);
        if (!value || key.isEmpty())
            return false;
        job.posted[key] = viewOf(*value).toByteArray();
    }
    return true;
}

} // namespace sb::test
