#include "agent/app/agent.h"

#include "agent/lock/lock_guard.h"
#include "agent/providers/kept_clients.h"
#include "shared/api/database_user.h"
#include "shared/client/await.h"
#include "shared/core/build_version.h"
#include "shared/core/uuid_text.h"
#include "shared/crypto/key_match.h"
#include "shared/process/json_log.h"

#include <utility>

#include <QElapsedTimer>

namespace sb::agent {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using client::ApiError;
using client::ApiResult;
using client::ClaimedJob;
using process::LogLevel;
using process::logLine;

namespace {

/// Longest time that a claim waits at the server for a job (Prefer: wait, RFC 7240). The server
/// allows 30 s, but Envoy by default ends a call after 15 s.
constexpr auto claimWait = 12s;
/// The wait to use while a store is excluded. A waiting claim keeps its exclusions, so a shorter
/// wait lets a recovered store get jobs sooner.
constexpr auto shortClaimWait = 3s;
/// If a response arrives faster than this, we assume that the server didn't wait for a job.
constexpr auto noWait = 1s;
/// How often the lock file is checked for /readyz and for reports to the server. Jobs don't depend
/// on this, because each one reads the file itself.
constexpr auto lockCheckPause = 2s;
constexpr auto lockReportPause = 5min;

void logJob(LogLevel level, QStringView message, const ClaimedJob &job, const QString &error = {})
{
    logLine(level, u"sb.agent.job", message, [&](codec::JsonWriter &line) {
        line.field(u"job_id", job.claim.jobId)
            .field(u"job_type", job.jobType)
            .field(u"correlation_id", job.correlationId)
            .fieldIfPresent(u"error", error);
    });
}

} // namespace

Agent::Agent(const AgentConfig &config, const crypto::X25519KeyPair &keys, Stores stores,
             crypto::RandomSource &random)
    : m_config(config), m_keys(keys), m_stores(std::move(stores)), m_random(random),
      m_watch(m_stores, random), m_transport(config.transport),
      m_secret(config.agentSecret.clone()),
      m_lock(config.lockFile.isEmpty() ? nullptr
                                       : std::make_unique<LockGuard>(config, keys.publicKey)),
      m_jobContext{.config = m_config,
                   .agentSecret = m_secret,
                   .transport = m_transport,
                   .stores = m_stores,
                   .privateKey = m_keys.privateKey,
                   .random = m_random,
                   .workers = m_workers,
                   .lock = m_lock.get()},
      m_http(config.transport),
      m_api(m_http, config.endpoint, config.agentId, config.agentSecret.clone()),
      m_keyBackoff(random, {.first = 250ms, .max = 30s}),
      m_claimBackoff(random, {.first = 500ms, .max = 30s}),
      m_callContext(std::make_unique<QObject>())
{
    if (!config.identityFile.isEmpty()) {
        if (auto identity = OwnIdentity::open(config.identityFile))
            m_identity = std::move(*identity);
    }
    if (config.reportsKeyNames)
        m_abilities.append(u"inspect"_s);
    m_abilities.append(m_lock ? u"orders"_s : api::deleteAbility.toString());
    m_abilities.append(api::typesAbility.toString());
    if (hasDatabaseUsers(m_stores))
        m_abilities.append(api::databaseUsersAbility.toString());
    m_api.addAbilities(m_abilities);
    m_api.setPublicKey(m_keys.publicKey);
    m_nextClaim.setSingleShot(true);
    connect(&m_lockCheck, &QTimer::timeout, this, &Agent::checkLock);
    connect(&m_beat, &QTimer::timeout, this, &Agent::beat);
    connect(&m_nextClaim, &QTimer::timeout, this, &Agent::claim);
    connect(&m_watch, &StoreWatch::changed, this, &Agent::noteStore);
}

Agent::~Agent()
{
    m_beatStop.request_stop();
    if (m_beatDone.valid())
        m_beatDone.wait();
    for (RunningJob *running : m_running.keys()) {
        running->disconnect(this);
        running->abandon();
        delete running;
    }
}

void Agent::start()
{
    for (const QString &name : m_watch.troubles().keys())
        m_metrics.setStore(name, false);
    m_watch.start();
    if (m_lock) {
        m_lockCheck.start(lockCheckPause);
        checkLock();
    }
    announceKey();
}

void Agent::takeNewCertificate()
{
    if (m_config.certificateFile.isEmpty())
        return;
    const auto certificates = client::caCertificatesFrom(m_config.certificateFile);
    const auto key = client::privateKeyFrom(m_config.certificateKeyFile);
    if (!certificates || !key) {
        logLine(LogLevel::Warning, u"sb.agent",
                u"Could not reload the certificate, so the old one remains in use: "_s +
                    (certificates ? key.error().message : certificates.error().message));
        return;
    }
    if (*certificates == m_transport.clientCertificates && *key == m_transport.clientKey)
        return;
    // Check that the key matches the certificate, because only one of the two files may have been
    // replaced so far.
    QByteArray pem = key->toPem();
    const bool isPair = crypto::isKeyOfCertificate(pem, certificates->first().toPem());
    core::wipe(pem);
    if (!isPair) {
        logLine(LogLevel::Warning, u"sb.agent",
                u"The new certificate and key do not match, so the old ones remain in use."_s);
        return;
    }
    m_transport.clientCertificates = *certificates;
    m_transport.clientKey = *key;
    m_http.setClientCertificates(*certificates, *key);
    logLine(LogLevel::Info, u"sb.agent", u"The certificate was reloaded.");
}

void Agent::announceKey()
{
    takeNewCertificate();
    m_api.putPublicKey(
        m_keys.publicKey, m_callContext.get(), [this](const ApiResult<void> &response) {
            if (response) {
                keepSecret();
                logLine(LogLevel::Info, u"sb.agent",
                        u"This agent's public key is registered with the server.");
                m_isReady = true;
                m_beat.start(m_config.heartbeatInterval);
                checkLock();
                beat();
                claim();
                return;
            }
            tryOtherSecret(response.error());
            noteResponse(u"public-key"_s, u"The server did not accept this agent's public key."_s,
                         response.error());
            const int retryAfter = response.error().error.retryAfterSeconds;
            QTimer::singleShot(m_keyBackoff.next(retryAfter), m_callContext.get(),
                               [this] { announceKey(); });
        });
}

void Agent::renewSecret()
{
    if (!m_isReady || !m_identity || !(m_identity->isDue() || m_identity->hasNext()))
        return;
    const auto next = m_identity->prepareNext(m_random);
    if (!next) {
        logLine(LogLevel::Warning, u"sb.agent",
                u"Could not renew this agent's secret. "_s + next.error().message);
        return;
    }
    m_api.renewSecret(
        hashOfSecret(*next), m_callContext.get(), [this](const ApiResult<void> &response) {
            if (response)
                adoptSecret();
            else
                noteResponse(u"secret"_s, u"The server did not accept this agent's new secret."_s,
                             response.error());
        });
}

/// Switches to the next secret, which the server has accepted. Running jobs continue with the old
/// one, which stays valid for a day.
void Agent::adoptSecret()
{
    // Two heartbeats may both have started the renewal, so the secret may already be adopted.
    if (!m_identity->hasNext())
        return;
    if (const auto stored = m_identity->adoptNext(); !stored)
        logLine(LogLevel::Warning, u"sb.agent",
                u"Could not store this agent's new secret. "_s + stored.error().message);
    useOwnSecret();
}

void Agent::useOwnSecret()
{
    m_secret = m_identity->secret().clone();
    m_api.setSecret(m_secret.clone());
}

void Agent::tryOtherSecret(const ApiError &error)
{
    if (error.status == 401 && m_identity && m_identity->takeOther())
        useOwnSecret();
}

void Agent::keepSecret()
{
    const auto kept = m_identity ? m_identity->keep() : core::Result<void>();
    if (!kept)
        logLine(LogLevel::Warning, u"sb.agent",
                u"Could not store this agent's secret. "_s + kept.error().message);
}

void Agent::checkLock()
{
    if (!m_lock)
        return;
    const auto file = m_lock->current();
    const QString fault = file ? QString() : file.error().message;
    if (std::exchange(m_lockFault, fault) != fault) {
        logLine(file ? LogLevel::Info : LogLevel::Error, u"sb.agent.lock",
                file ? u"The lock is working again."_s
                     : u"The agent is not running any jobs. "_s + fault);
        if (m_beat.isActive()) {
            beat();
            claimAfter(0ms);
        }
    }
    if (!file || !m_beat.isActive() ||
        (file->source == m_reportedLock && !m_lockReportEnd.hasExpired()))
        return;
    m_reportedLock = file->source;
    m_lockReportEnd.setRemainingTime(lockReportPause);
    m_api.putLock(m_reportedLock, m_callContext.get(), [this](const ApiResult<void> &response) {
        if (response)
            return;
        m_lockReportEnd.setRemainingTime(m_config.heartbeatInterval);
        noteResponse(u"lock"_s, u"The server did not accept the lock file."_s, response.error());
    });
}

void Agent::beat()
{
    // Send one heartbeat at a time. The server could handle two in either order, and end up with
    // the older state.
    m_isNextBeatDue = std::exchange(m_isBeating, true);
    if (m_isNextBeatDue)
        return;
    takeNewCertificate();
    renewSecret();
    std::vector<client::ServedStore> stores = m_watch.served();
    // Report a lock fault as every store's trouble, so that requesters see why their jobs are
    // waiting.
    for (client::ServedStore &store : stores)
        store.trouble = m_lockFault.isEmpty() ? store.trouble : m_lockFault;
    sendBeat(stores);
}

void Agent::sendBeat(const std::vector<client::ServedStore> &stores)
{
    const auto secret = std::make_shared<core::SecretBytes>(m_secret.clone());
    m_beatDone = m_workers.run([this, stores, secret, transport = m_transport] {
        KeptClient http(&m_jobContext, transport, serverIdleLimit);
        client::AgentApi api(http.client(), m_config.endpoint, m_config.agentId, secret->clone());
        api.addAbilities(m_abilities);
        const auto response = client::await<std::optional<std::chrono::seconds>>(
            [&](QObject *context, const auto &done) {
                api.heartbeat(core::versionWord(), stores, context, done);
            },
            m_beatStop.get_token());
        return Workers::Announcement([this, response] {
            QMetaObject::invokeMethod(
                this, [this, response] { handleBeat(response); }, Qt::QueuedConnection);
        });
    });
}

void Agent::handleBeat(const ApiResult<std::optional<std::chrono::seconds>> &response)
{
    if (m_isStopping)
        return;
    if (response)
        keepSecret();
    else
        tryOtherSecret(response.error());
    m_metrics.countHeartbeat(response ? u"ok"_s : u"error"_s);
    // A 401 only marks the agent as not ready. The agent keeps running, because its secret can
    // become valid again after a database restore. Other errors leave readiness unchanged.
    if (response || response.error().status == 401)
        m_isReady = response.has_value();
    if (!response)
        noteResponse(u"heartbeat"_s, u"Could not send the heartbeat to the server."_s,
                     response.error());
    else
        m_beat.start(*response ? std::chrono::milliseconds(**response)
                               : m_config.heartbeatInterval);
    m_isBeating = false;
    if (m_isNextBeatDue)
        beat();
}

void Agent::claimAfter(std::chrono::milliseconds pause)
{
    if (!m_isStopping)
        m_nextClaim.start(pause);
}

QByteArray Agent::metricsText() const
{
    std::optional<core::Timestamp> firstEnd;
    for (const auto &[name, store] : m_stores) {
        const auto end = store.provider->accessEnd();
        if (end && (!firstEnd || *end < *firstEnd))
            firstEnd = end;
    }
    return m_metrics.text(firstEnd);
}

void Agent::noteStore(const QString &name, bool isWell)
{
    m_metrics.setStore(name, isWell);
    // The heartbeat timer only runs once the server has accepted this agent's key.
    if (!m_beat.isActive())
        return;
    beat();
    claimAfter(0ms);
}

client::JobRoom Agent::room() const
{
    client::JobRoom room{.maxJobs = m_config.concurrency - static_cast<int>(m_running.size()),
                         .maxPatches = m_config.writeConcurrency};
    for (const RunningJob *running : m_running.keys()) {
        if (running->job().jobType == "patch"_L1)
            room.runningPatches.push_back(running->job().claim.jobId);
    }
    return room;
}

void Agent::claim()
{
    if (m_isStopping || m_isClaiming || !m_watch.isAnyServing() || !m_lockFault.isEmpty() ||
        m_running.size() >= m_config.concurrency)
        return;
    m_isClaiming = true;
    QElapsedTimer since;
    since.start();
    m_api.claim(m_watch.isAnyFaulty() ? shortClaimWait : claimWait, m_watch.servedInClaim(), room(),
                m_callContext.get(), [this, since](ApiResult<std::vector<ClaimedJob>> response) {
                    m_isClaiming = false;
                    handleClaim(std::move(response), std::chrono::milliseconds(since.elapsed()));
                });
}

void Agent::handleClaim(ApiResult<std::vector<ClaimedJob>> response, std::chrono::milliseconds took)
{
    if (!response) {
        m_metrics.countClaim(u"error"_s);
        m_isReady = m_isReady && response.error().status != 401;
        noteResponse(u"claim"_s, u"The server did not respond to the poll for new jobs."_s,
                     response.error());
        claimAfter(m_claimBackoff.next(response.error().error.retryAfterSeconds));
        return;
    }
    m_claimBackoff.reset();
    m_metrics.countClaim(response->empty() ? u"idle"_s : u"job"_s);
    for (ClaimedJob &job : *response)
        run(std::move(job));
    claimAfter(response->empty() && took < noWait ? m_config.claimInterval : 0ms);
}

void Agent::run(ClaimedJob job)
{
    logJob(LogLevel::Info, u"claimed", job);
    auto *running = new RunningJob(m_jobContext, m_api, std::move(job));
    m_running.insert(running, true);
    m_metrics.setRunningJobs(static_cast<int>(m_running.size()));
    connect(running, &RunningJob::troubled, this,
            [this, store = running->store()](const core::Error &trouble) {
                checkLock();
                m_watch.noteTrouble(store, trouble);
            });
    connect(running, &RunningJob::refused, this, [this, running](const QString &why) {
        m_metrics.countLockRefusal();
        logJob(LogLevel::Error, u"The lock refused a job.", running->job(), why);
    });
    connect(running, &RunningJob::finished, this,
            [this, running](JobOutcome outcome, const QString &error) {
                finish(running, outcome, error);
            });
}

void Agent::finish(RunningJob *running, JobOutcome outcome, const QString &error)
{
    const bool isFine = outcome == JobOutcome::Succeeded || outcome == JobOutcome::Released;
    logJob(isFine ? LogLevel::Info : LogLevel::Warning, toName(outcome), running->job(), error);
    m_metrics.countJob(running->job().jobType, toName(outcome));
    if (outcome == JobOutcome::Succeeded)
        m_watch.noteSuccess(running->store());
    m_running.remove(running);
    m_metrics.setRunningJobs(static_cast<int>(m_running.size()));
    running->deleteLater();
    if (m_isStopping && m_running.isEmpty())
        Q_EMIT stopped();
    claimAfter(0ms);
}

void Agent::stop()
{
    if (m_isStopping) {
        abandonAll();
        return;
    }
    m_isStopping = true;
    m_beat.stop();
    m_nextClaim.stop();
    m_lockCheck.stop();
    m_callContext.reset();
    m_beatStop.request_stop();
    if (m_running.isEmpty()) {
        QMetaObject::invokeMethod(this, &Agent::stopped, Qt::QueuedConnection);
        return;
    }
    QTimer::singleShot(m_config.shutdownGrace, this, &Agent::abandonAll);
}

void Agent::abandonAll()
{
    for (RunningJob *running : m_running.keys())
        running->abandon();
}

void Agent::noteResponse(const QString &call, const QString &message, const ApiError &error)
{
    logLine(LogLevel::Warning, u"sb.agent", message, [&](codec::JsonWriter &line) {
        line.field(u"call", call)
            .field(u"error", error.toText())
            .field(u"correlation_id", error.correlationId);
    });
}

} // namespace sb::agent

#include "moc_agent.cpp"
