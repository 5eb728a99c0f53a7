#include "server/platform/metrics/metrics.h"

#include "server/platform/metrics/process_stats.h"
#include "server/platform/metrics/work_series.h"
#include "shared/core/version.h"
#include "shared/process/json_log.h"

#include <mutex>
#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>
#include <tuple>

namespace sb::metrics {

namespace {

using prometheus::BuildCounter;
using prometheus::BuildGauge;
using prometheus::BuildHistogram;

/// In seconds. The range covers fast probes and long polls of up to 30 s.
const prometheus::Histogram::BucketBoundaries requestBuckets{
    0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30};
/// In seconds. The range covers automatic approvals and requests that wait for several days.
const prometheus::Histogram::BucketBoundaries decisionBuckets{
    1, 10, 60, 300, 900, 3600, 4 * 3600, 12 * 3600, 24 * 3600, 3 * 24 * 3600, 7 * 24 * 3600};
const prometheus::Histogram::BucketBoundaries kmsBuckets{0.0001, 0.0005, 0.001, 0.005, 0.01, 0.025,
                                                         0.05,   0.1,    0.25,  0.5,   1,    5};
const prometheus::Histogram::BucketBoundaries sweepBuckets{0.001, 0.01, 0.1, 0.5, 1, 5, 30};

} // namespace

struct Metrics::Series
{
    prometheus::Gauge &gauge(const char *name, const char *help)
    {
        return BuildGauge().Name(name).Help(help).Register(registry).Add({});
    }

    prometheus::Counter &counter(const char *name, const char *help)
    {
        return BuildCounter().Name(name).Help(help).Register(registry).Add({});
    }

    prometheus::Registry registry;
    prometheus::Family<prometheus::Counter> &requests =
        BuildCounter()
            .Name("sb_http_requests_total")
            .Help("Requests by route template and status.")
            .Register(registry);
    prometheus::Family<prometheus::Histogram> &durations =
        BuildHistogram()
            .Name("sb_http_request_duration_seconds")
            .Help("Time from the first byte of the request to the response.")
            .Register(registry);
    prometheus::Family<prometheus::Counter> &sweeps =
        BuildCounter().Name("sb_sweeper_runs_total").Help("Sweeper runs.").Register(registry);
    prometheus::Family<prometheus::Histogram> &sweepDurations =
        BuildHistogram()
            .Name("sb_sweeper_run_duration_seconds")
            .Help("Duration of a sweeper run.")
            .Register(registry);
    prometheus::Family<prometheus::Counter> &sweepChanges = BuildCounter()
                                                                .Name("sb_sweeper_changes_total")
                                                                .Help("Rows changed by sweepers.")
                                                                .Register(registry);
    prometheus::Family<prometheus::Gauge> &sweepFailing =
        BuildGauge()
            .Name("sb_sweeper_failing")
            .Help("1 if the sweeper's last run on this server failed.")
            .Register(registry);
    prometheus::Family<prometheus::Gauge> &queued = BuildGauge()
                                                        .Name("sb_http_queue_depth")
                                                        .Help("Requests waiting for a worker.")
                                                        .Register(registry);
    prometheus::Gauge &queuedNormal = queued.Add({{"lane", "normal"}});
    prometheus::Gauge &queuedAsking = queued.Add({{"lane", "asking"}});
    prometheus::Gauge &queuedReserved = queued.Add({{"lane", "reserved"}});
    prometheus::Gauge &queuedPassword = queued.Add({{"lane", "password"}});
    prometheus::Gauge &queuedIdentityProvider = queued.Add({{"lane", "identity_provider"}});
    prometheus::Gauge &connections = gauge("sb_http_connections", "Open connections.");
    prometheus::Gauge &waitingCalls =
        gauge("sb_http_waiting_calls", "Long polls waiting for work.");
    prometheus::Gauge &bodyBytes =
        gauge("sb_http_body_bytes_in_flight",
              "Size of request bodies that are in memory or still expected.");
    prometheus::Counter &refused = counter("sb_http_connections_refused_total",
                                           "Connections rejected because there were too many.");
    prometheus::Gauge &budgetBytes =
        gauge("sb_memory_budget_used_bytes", "Memory that is held on behalf of callers.");
    prometheus::Counter &dropped =
        counter("sb_http_connections_dropped_total",
                "Slow clients disconnected because the memory budget was full.");
    prometheus::Gauge &handshakes = gauge("sb_tls_handshakes", "TLS handshakes in progress.");
    prometheus::Counter &failedHandshakes =
        counter("sb_tls_handshakes_failed_total", "Failed TLS handshakes.");
    /// Only set if the server uses TLS.
    prometheus::Family<prometheus::Gauge> &certificateEnd =
        BuildGauge()
            .Name("sb_tls_certificate_expiry_timestamp_seconds")
            .Help("Time when the server's certificate expires.")
            .Register(registry);
    prometheus::Family<prometheus::Gauge> &kmsAccessEnd =
        BuildGauge()
            .Name("sb_kms_token_expiry_timestamp_seconds")
            .Help("Time when the key service token expires and can no longer be renewed.")
            .Register(registry);
    prometheus::Family<prometheus::Counter> &tlsReloads = BuildCounter()
                                                              .Name("sb_tls_reloads_total")
                                                              .Help("Certificate and key reloads.")
                                                              .Register(registry);
    prometheus::Family<prometheus::Gauge> &tlsReloadFailing =
        BuildGauge()
            .Name("sb_tls_reload_failing")
            .Help("1 while the certificate files are unusable and the old certificate is still in "
                  "use.")
            .Register(registry);
    prometheus::Counter &cpu =
        counter("process_cpu_seconds_total", "User and system CPU time spent.");
    prometheus::Gauge &resident = gauge("process_resident_memory_bytes", "Resident memory size.");
    prometheus::Gauge &virtualMemory =
        gauge("process_virtual_memory_bytes", "Virtual memory size.");
    prometheus::Gauge &threads = gauge("process_threads", "Number of threads in the process.");
    prometheus::Gauge &openFiles = gauge("process_open_fds", "Open file descriptors.");
    prometheus::Gauge &maxOpenFiles =
        gauge("process_max_fds", "Maximum number of open file descriptors.");
    prometheus::Gauge &startTime =
        gauge("process_start_time_seconds", "Process start time as a Unix timestamp.");
    prometheus::Family<prometheus::Gauge> &poolConnections =
        BuildGauge()
            .Name("sb_database_connections")
            .Help("Number of open and busy database connections.")
            .Register(registry);
    prometheus::Gauge &poolOpen = poolConnections.Add({{"state", "open"}});
    prometheus::Gauge &poolBusy = poolConnections.Add({{"state", "busy"}});
    prometheus::Family<prometheus::Counter> &connects =
        BuildCounter()
            .Name("sb_database_connects_total")
            .Help("Attempts to connect to the database.")
            .Register(registry);
    prometheus::Counter &connected = connects.Add({{"outcome", "success"}});
    prometheus::Counter &notConnected = connects.Add({{"outcome", "failure"}});
    prometheus::Family<prometheus::Gauge> &ready =
        BuildGauge().Name("sb_ready").Help("1 if this /readyz check passes.").Register(registry);
    prometheus::Counter &outOfRoom =
        counter("sb_database_full_total",
                "Statements that the database rejected because its disk was full.");
    prometheus::Counter &roundTrips =
        counter("sb_database_round_trips_total", "Round trips to the database.");
    prometheus::Counter &statements =
        counter("sb_database_statements_total", "Statements sent to the database.");
    prometheus::Counter &droppedLogLines = counter(
        "sb_log_lines_dropped_total", "Log lines that could not be written to standard error.");
    std::mutex scrape;

    /// Caches the series for each method, route and status, because looking them up by label takes
    /// longer than counting.
    struct RequestSeries
    {
        prometheus::Counter *count = nullptr;
        prometheus::Histogram *duration = nullptr;
    };

    std::mutex knownMutex;
    std::map<std::tuple<QByteArray, QByteArray, int>, RequestSeries> known;
};

Metrics::Metrics()
    : m_series(std::make_unique<Series>()),
      m_work(std::make_unique<WorkSeries>(m_series->registry)),
      m_database(std::make_unique<DatabaseSeries>(m_series->registry))
{
    BuildGauge()
        .Name("sb_build_info")
        .Help("The running version, as a label. The value is always 1.")
        .Register(m_series->registry)
        .Add({{"version", core::version}, {"qt", qVersion()}})
        .Set(1);
}

Metrics::~Metrics() = default;

void Metrics::countRequest(const QByteArray &method, const QByteArray &route, int status,
                           std::chrono::duration<double> took)
{
    // Unknown methods and paths share one series, so that clients cannot create new series.
    const QByteArray path = route.isEmpty() ? "none" : route;
    const QByteArray name = route.isEmpty() ? "any" : method;
    const std::lock_guard lock(m_series->knownMutex);
    Series::RequestSeries &series = m_series->known[{name, path, status}];
    if (!series.count) {
        const prometheus::Labels labels{{"method", name.toStdString()},
                                        {"route", path.toStdString()}};
        prometheus::Labels withStatus = labels;
        withStatus.emplace("status", std::to_string(status));
        series = {.count = &m_series->requests.Add(withStatus),
                  .duration = &m_series->durations.Add(labels, requestBuckets)};
    }
    series.count->Increment();
    series.duration->Observe(took.count());
}

void Metrics::countSweep(const QString &task, const QString &outcome,
                         std::chrono::duration<double> took, int changed)
{
    const std::string name = task.toStdString();
    m_series->sweeps.Add({{"task", name}, {"outcome", outcome.toStdString()}}).Increment();
    // A skipped run is not a failure: another server runs the sweeper.
    m_series->sweepFailing.Add({{"task", name}}).Set(outcome == QStringLiteral("failure") ? 1 : 0);
    m_series->sweepDurations.Add({{"task", name}}, sweepBuckets).Observe(took.count());
    m_series->sweepChanges.Add({{"task", name}}).Increment(changed);
}

void Metrics::setCertificateEnd(double unixTime)
{
    m_series->certificateEnd.Add({}).Set(unixTime);
    m_series->tlsReloadFailing.Add({}).Set(0);
}

void Metrics::countTlsReload(bool isGood)
{
    m_series->tlsReloads.Add({{"outcome", isGood ? "success" : "failure"}}).Increment();
    m_series->tlsReloadFailing.Add({}).Set(isGood ? 0 : 1);
}

void Metrics::countAuditEvent(const QString &action, const QString &status)
{
    m_work->auditEvents.Add({{"action", action.toStdString()}, {"status", status.toStdString()}})
        .Increment();
}

void Metrics::countAccessChanges(const QString &action, int count)
{
    m_work->accessChanges.Add({{"action", action.toStdString()}}).Increment(count);
}

void Metrics::countWrap(const char *outcome)
{
    m_work->wraps.Add({{"outcome", outcome}}).Increment();
}

void Metrics::countLostLease(const char *how)
{
    m_work->lostLeases.Add({{"how", how}}).Increment();
}

void Metrics::observeDecision(const char *outcome, std::chrono::duration<double> after)
{
    m_work->decisions.Add({{"outcome", outcome}}, decisionBuckets).Observe(after.count());
}

void Metrics::countKmsCall(const char *operation, bool hasSucceeded,
                           std::chrono::duration<double> took)
{
    m_work->kmsCalls
        .Add({{"operation", operation}, {"outcome", hasSucceeded ? "success" : "failure"}})
        .Increment();
    m_work->kmsDurations.Add({{"operation", operation}}, kmsBuckets).Observe(took.count());
}

void Metrics::setReadiness(const std::map<QString, QString> &failures)
{
    for (const char *check : {"postgres", "schema", "audit", "kms"}) {
        const bool fails = failures.contains(QString::fromLatin1(check));
        m_series->ready.Add({{"check", check}}).Set(fails ? 0 : 1);
    }
}

void Metrics::setKmsAccessEnd(double unixTime)
{
    m_series->kmsAccessEnd.Add({}).Set(unixTime);
}

void Metrics::setDatabaseStats(const DatabaseStats &figures)
{
    m_database->set(figures);
}

void Metrics::countStatsFailure()
{
    m_database->failures.Increment();
}

QByteArray Metrics::text(const EdgeStats &edge, const PoolStats &pool)
{
    const std::lock_guard lock(m_series->scrape);
    Series &series = *m_series;
    const ProcessStats own = processStats();
    // These totals are tracked elsewhere. A Prometheus counter can only be incremented, so we add
    // the difference.
    const auto raiseTo = [](prometheus::Counter &counter, double value) {
        counter.Increment(value - counter.Value());
    };
    raiseTo(series.cpu, own.cpuSeconds);
    raiseTo(series.refused, static_cast<double>(edge.refusedConnections));
    raiseTo(series.dropped, static_cast<double>(edge.droppedConnections));
    raiseTo(series.connected, static_cast<double>(pool.opened));
    raiseTo(series.notConnected, static_cast<double>(pool.failed));
    raiseTo(series.outOfRoom, static_cast<double>(pool.outOfRoom));
    raiseTo(series.roundTrips, static_cast<double>(pool.roundTrips));
    raiseTo(series.statements, static_cast<double>(pool.statements));
    raiseTo(series.droppedLogLines, static_cast<double>(process::droppedLogLines()));
    raiseTo(series.failedHandshakes, static_cast<double>(edge.failedHandshakes));
    series.handshakes.Set(static_cast<double>(edge.handshakes));
    series.poolOpen.Set(pool.open);
    series.poolBusy.Set(pool.busy);
    series.resident.Set(static_cast<double>(own.residentBytes));
    series.virtualMemory.Set(static_cast<double>(own.virtualBytes));
    series.threads.Set(static_cast<double>(own.threads));
    series.openFiles.Set(static_cast<double>(own.openFiles));
    series.maxOpenFiles.Set(static_cast<double>(own.maxOpenFiles));
    series.startTime.Set(own.startTime);
    series.connections.Set(static_cast<double>(edge.connections));
    series.queuedNormal.Set(static_cast<double>(edge.queuedNormal));
    series.queuedAsking.Set(static_cast<double>(edge.queuedAsking));
    series.queuedReserved.Set(static_cast<double>(edge.queuedReserved));
    series.queuedPassword.Set(static_cast<double>(edge.queuedPassword));
    series.queuedIdentityProvider.Set(static_cast<double>(edge.queuedIdentityProvider));
    series.waitingCalls.Set(static_cast<double>(edge.waitingCalls));
    series.budgetBytes.Set(static_cast<double>(edge.budgetBytes));
    series.bodyBytes.Set(static_cast<double>(edge.bodyBytes));
    m_database->updateAge();
    return QByteArray::fromStdString(
        prometheus::TextSerializer().Serialize(series.registry.Collect()));
}

} // namespace sb::metrics
