// The agent: registers its public key, sends heartbeats, claims jobs and runs them
// (docs/agent-protocol.md).
#pragma once

#include "agent/app/agent_metrics.h"
#include "agent/app/running_job.h"
#include "agent/app/store_watch.h"
#include "agent/config/agent_config.h"
#include "agent/config/own_identity.h"
#include "shared/client/backoff.h"
#include "shared/crypto/x25519.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>
#include <QTimer>

namespace sb::agent {

class Agent : public QObject
{
    Q_OBJECT

public:
    /// `config` and `keys` must outlive this object and stay unchanged.
    Agent(const AgentConfig &config, const crypto::X25519KeyPair &keys, Stores stores,
          crypto::RandomSource &random);
    ~Agent() override;

    void start();
    /// Claims no more jobs, waits up to SB_SHUTDOWN_GRACE for the running ones, then releases the
    /// rest. A second call releases them at once.
    void stop();

    /// True if the server has the agent's key, accepts its secret, and the lock and all stores
    /// work.
    [[nodiscard]] bool isReady() const
    {
        return m_isReady && !m_isStopping && storeTroubles().isEmpty() && m_lockFault.isEmpty();
    }

    /// Returns why the lock prevents the agent from running any job. Empty if the lock works, or if
    /// there is no lock file.
    [[nodiscard]] const QString &lockFault() const { return m_lockFault; }

    /// Returns the fault of each faulty store, keyed by store name.
    [[nodiscard]] QMap<QString, QString> storeTroubles() const { return m_watch.troubles(); }

    [[nodiscard]] QByteArray metricsText() const;

Q_SIGNALS:
    void stopped();

private:
    /// Reloads the client certificate if its files changed. Certificates are renewed while the
    /// agent runs.
    void takeNewCertificate();
    void announceKey();
    /// Renews the agent's secret once a month, if the agent generated it itself.
    void renewSecret();
    void adoptSecret();
    void useOwnSecret();
    /// Switches to the identity's other secret after a 401, although the 401 may have another
    /// cause.
    void tryOtherSecret(const client::ApiError &error);
    void keepSecret();
    /// Reads the lock file, and reports it to the server if it has changed.
    void checkLock();
    void beat();
    /// Sends the heartbeat from a worker, which keeps its connection open for the next job.
    void sendBeat(const std::vector<client::ServedStore> &stores);
    void handleBeat(const client::ApiResult<std::optional<std::chrono::seconds>> &response);
    [[nodiscard]] client::JobRoom room() const;
    void claim();
    void claimAfter(std::chrono::milliseconds pause);
    void handleClaim(client::ApiResult<std::vector<client::ClaimedJob>> response,
                     std::chrono::milliseconds took);
    void noteStore(const QString &name, bool isWell);
    void run(client::ClaimedJob job);
    void finish(RunningJob *running, JobOutcome outcome, const QString &error);
    void abandonAll();
    void noteResponse(const QString &call, const QString &message, const client::ApiError &error);

    const AgentConfig &m_config;
    const crypto::X25519KeyPair &m_keys;
    Stores m_stores;
    crypto::RandomSource &m_random;
    StoreWatch m_watch;
    client::TransportSettings m_transport;
    /// Set if the agent generated its own identity.
    std::optional<OwnIdentity> m_identity;
    core::SecretBytes m_secret;
    /// Null without a lock file.
    std::unique_ptr<LockGuard> m_lock;
    QString m_lockFault;
    QJsonObject m_reportedLock;
    /// When this expires, the lock file is reported again, in case the server's database was
    /// restored.
    QDeadlineTimer m_lockReportEnd;
    /// What this agent can do beyond the abilities that AgentApi always reports.
    QStringList m_abilities;
    Workers m_workers;
    JobContext m_jobContext;
    client::HttpClient m_http;
    client::AgentApi m_api;
    client::Backoff m_keyBackoff;
    client::Backoff m_claimBackoff;
    AgentMetrics m_metrics;
    QTimer m_beat;
    QTimer m_nextClaim;
    QTimer m_lockCheck;
    /// Context object of all pending calls. stop() destroys it, which cancels them.
    std::unique_ptr<QObject> m_callContext;
    std::stop_source m_beatStop;
    std::future<void> m_beatDone;
    bool m_isBeating = false;
    bool m_isNextBeatDue = false;
    bool m_isClaiming = false;
    QHash<RunningJob *, bool> m_running;
    bool m_isReady = false;
    bool m_isStopping = false;
};

} // namespace sb::agent
