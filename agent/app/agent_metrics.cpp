#include "agent/app/agent_metrics.h"

#include "shared/api/job.h"
#include "shared/core/version.h"
#include "shared/process/json_log.h"

#include <limits>
#include <mutex>
#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/gauge.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

namespace sb::agent {

using prometheus::BuildCounter;
using prometheus::BuildGauge;

struct AgentMetrics::Series
{
    prometheus::Registry registry;
    prometheus::Family<prometheus::Counter> &jobs = BuildCounter()
                                                        .Name("sb_agent_jobs_total")
                                                        .Help("Finished jobs by type and outcome.")
                                                        .Register(registry);
    prometheus::Family<prometheus::Counter> &claims = BuildCounter()
                                                          .Name("sb_agent_claims_total")
                                                          .Help("Attempts to claim a job.")
                                                          .Register(registry);
    prometheus::Family<prometheus::Counter> &heartbeats = BuildCounter()
                                                              .Name("sb_agent_heartbeats_total")
                                                              .Help("Heartbeats sent.")
                                                              .Register(registry);
    prometheus::Family<prometheus::Gauge> &stores =
        BuildGauge()
            .Name("sb_agent_store_ready")
            .Help("0 while the secret store has a problem and its jobs are on hold.")
            .Register(registry);
    prometheus::Gauge &vaultTokenEnd =
        BuildGauge()
            .Name("sb_agent_vault_token_expiry_timestamp_seconds")
            .Help("Time when the Vault token expires and can no longer be renewed.")
            .Register(registry)
            .Add({});
    prometheus::Gauge &running =
        BuildGauge().Name("sb_agent_running_jobs").Help("Running jobs.").Register(registry).Add({});
    prometheus::Counter &lockRefusals =
        BuildCounter()
            .Name("sb_agent_lock_refusals_total")
            .Help("Jobs that the lock file or the journal did not allow.")
            .Register(registry)
            .Add({});
    prometheus::Counter &droppedLogLines =
        BuildCounter()
            .Name("sb_agent_log_lines_dropped_total")
            .Help("Log lines that could not be written to standard error.")
            .Register(registry)
            .Add({});
};

AgentMetrics::AgentMetrics() : m_series(std::make_unique<Series>())
{
    BuildGauge()
        .Name("sb_agent_build_info")
        .Help("The running version, as a label. The value is always 1.")
        .Register(m_series->registry)
        .Add({{"version", core::version}})
        .Set(1);
}

AgentMetrics::~AgentMetrics() = default;

void AgentMetrics::countJob(const QString &type, const QString &outcome)
{
    // The type comes from the server. All unknown types share one series, which bounds the number
    // of series.
    const bool isKnown = api::fromName<api::JobType>(type).has_value();
    m_series->jobs
        .Add({{"type", isKnown ? type.toStdString() : "other"}, {"outcome", outcome.toStdString()}})
        .Increment();
}

void AgentMetrics::countLockRefusal()
{
    m_series->lockRefusals.Increment();
}

void AgentMetrics::setRunningJobs(int count)
{
    m_series->running.Set(count);
}

void AgentMetrics::countClaim(const QString &outcome)
{
    m_series->claims.Add({{"outcome", outcome.toStdString()}}).Increment();
}

void AgentMetrics::countHeartbeat(const QString &outcome)
{
    m_series->heartbeats.Add({{"outcome", outcome.toStdString()}}).Increment();
}

void AgentMetrics::setStore(const QString &provider, bool isReady)
{
    m_series->stores.Add({{"store", provider.toStdString()}}).Set(isReady ? 1 : 0);
}

QByteArray AgentMetrics::text(std::optional<core::Timestamp> vaultTokenEnd) const
{
    m_series->vaultTokenEnd.Set(vaultTokenEnd ? static_cast<double>(vaultTokenEnd->seconds())
                                              : std::numeric_limits<double>::infinity());
    // Add the lines that were dropped since the last scrape. The mutex prevents two concurrent
    // scrapes from adding them twice.
    static std::mutex scrapeMutex;
    const std::lock_guard lock(scrapeMutex);
    prometheus::Counter &dropped = m_series->droppedLogLines;
    dropped.Increment(static_cast<double>(process::droppedLogLines()) - dropped.Value());
    return QByteArray::fromStdString(
        prometheus::TextSerializer().Serialize(m_series->registry.Collect()));
}

} // namespace sb::agent
