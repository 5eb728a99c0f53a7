// A running job: its execution in a worker thread, and the renewal of its lease.
#pragma once

#include "agent/app/workers.h"
#include "agent/config/agent_config.h"
#include "agent/jobs/job_execution.h"
#include "agent/providers/boot_clock.h"
#include "shared/client/backoff.h"

#include <atomic>
#include <chrono>
#include <future>
#include <stop_token>

#include <QObject>
#include <QTimer>

namespace sb::agent {

class LockGuard;

enum class JobOutcome {
    Succeeded,
    Failed,
    /// Returned to the server unfinished.
    Released,
    /// Another agent has the claim, or the server did not receive the outcome.
    Lost,
};

/// Shared by all jobs of an agent. Must outlive them.
struct JobContext
{
    const AgentConfig &config;
    /// Belongs to the agent's thread. Each job copies it when it starts.
    const core::SecretBytes &agentSecret;
    /// Belongs to the agent's thread. Each job copies it when it starts.
    const client::TransportSettings &transport;
    const Stores &stores;
    const core::SecretBytes &privateKey;
    crypto::RandomSource &random;
    Workers &workers;
    /// Null if the agent has no lock file.
    LockGuard *lock = nullptr;
};

class RunningJob : public QObject
{
    Q_OBJECT

public:
    /// Starts the job at once. `api` belongs to the calling thread, which renews the lease.
    RunningJob(const JobContext &jobContext, const client::AgentApi &api, client::ClaimedJob job);
    /// Abandons the job, and waits until its worker is done with it.
    ~RunningJob() override;

    [[nodiscard]] const client::ClaimedJob &job() const { return m_job; }

    /// Returns the name of the job's store. Empty if this agent does not have it.
    [[nodiscard]] QString store() const;

    /// Releases the job as soon as possible.
    void abandon();

Q_SIGNALS:
    /// Emitted when the job hits a fault in its store. This happens before the job is released, so
    /// that the agent doesn't immediately claim it again.
    void troubled(const sb::core::Error &trouble);
    /// Emitted when the lock doesn't allow the job, before the job is reported as failed.
    void refused(const QString &why);
    void finished(sb::agent::JobOutcome outcome, const QString &error);

private:
    /// Restarts the renewal and expiry timers for a lease that began at `since`.
    void setLease(BootClock::time_point since, std::chrono::milliseconds lease);
    void renew();
    void loseLease();
    [[nodiscard]] Workers::Announcement work(const std::stop_token &stop);
    [[nodiscard]] core::Result<JobResult> execute(const client::AgentApi &api,
                                                  const std::stop_token &stop);
    [[nodiscard]] JobOutcome carryOut(const std::stop_token &stop, core::Error &error);
    [[nodiscard]] JobOutcome report(const client::AgentApi &api,
                                    const core::Result<JobResult> &result,
                                    const std::stop_token &stop);
    [[nodiscard]] JobOutcome release(const client::AgentApi &api, const QString &storeTrouble,
                                     const std::stop_token &stop) const;

    const JobContext &m_jobContext;
    const client::TransportSettings m_transport;
    const core::SecretBytes m_agentSecret;
    const client::AgentApi &m_api;
    client::ClaimedJob m_job;
    const core::Result<ParsedJob> m_parsed;
    QTimer m_renewal;
    QTimer m_leaseEnd;
    std::atomic<BootClock::time_point> m_leaseEndsAt = {};
    std::atomic<bool> m_isLost = false;
    /// Only the job's thread uses it.
    JobState m_state;
    /// True once the work is done and its outcome is being reported. Losing the lease doesn't
    /// interrupt the report.
    std::atomic<bool> m_isReporting = false;
    std::stop_source m_stop;
    std::future<void> m_done;
};

/// Returns the name used in metrics and logs.
[[nodiscard]] QString toName(JobOutcome outcome);

} // namespace sb::agent
