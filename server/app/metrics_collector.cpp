#include "server/app/metrics_collector.h"

#include <QLoggingCategory>

namespace sb::app {

namespace {

Q_LOGGING_CATEGORY(metricsLog, "sb.metrics")

metrics::Counts countsOf(const std::vector<storage::LabelCount> &rows)
{
    metrics::Counts counts;
    for (const storage::LabelCount &row : rows)
        counts[{row.label.toStdString(), row.second.toStdString()}] =
            static_cast<double>(row.count);
    return counts;
}

metrics::Counts countsOf(const std::vector<storage::LabelCount> &open,
                         const std::vector<storage::LabelCount> &ended)
{
    metrics::Counts counts = countsOf(open);
    counts.merge(countsOf(ended));
    return counts;
}

} // namespace

MetricsCollector::~MetricsCollector()
{
    stop();
}

void MetricsCollector::start(std::function<std::map<QString, QString>()> readiness)
{
    m_readiness = std::move(readiness);
    m_thread = std::thread([this] { run(); });
}

void MetricsCollector::stop()
{
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_wake.notify_all();
    if (m_thread.joinable())
        m_thread.join();
}

void MetricsCollector::run()
{
    std::unique_lock lock(m_mutex);
    while (!m_stopping) {
        lock.unlock();
        m_metrics.setReadiness(m_readiness());
        collect();
        lock.lock();
        m_wake.wait_for(lock, m_interval, [this] { return m_stopping; });
    }
    m_database.closeThreadConnection();
}

void MetricsCollector::collect()
{
    try {
        storage::Transaction tx(m_database.connection(), storage::Access::ReadOnly);
        // If reading the totals fails, we try again at each interval, and refresh no other value
        // until that succeeds. That way, the sb_database_figures_age_seconds metric also reveals a
        // failure to read the totals.
        if (const auto now = std::chrono::steady_clock::now(); now >= m_totalsDueAt) {
            m_totals = storage::stats::readTotals(tx);
            m_totalsDueAt = now + m_totalsInterval;
        }
        const storage::DatabaseMetrics figures = storage::stats::read(tx);
        tx.commit();
        m_metrics.setDatabaseStats(
            {.requests = countsOf(figures.openRequests, m_totals.endedRequests),
             .jobs = countsOf(figures.openJobs, m_totals.endedJobs),
             .oldestJobs = countsOf(figures.oldestJobs),
             .agents = countsOf(figures.agents),
             .stores = countsOf(figures.stores),
             .secrets = countsOf(m_totals.secrets),
             .waitingNotifications = static_cast<double>(figures.waitingNotifications),
             .oldestNotification = static_cast<double>(figures.oldestNotification),
             .auditRows = static_cast<double>(figures.auditRows),
             .openReviews = static_cast<double>(figures.openReviews),
             .overdueDatabaseUsers = static_cast<double>(figures.overdueDatabaseUsers),
             .overdueSecrets = static_cast<double>(m_totals.overdueSecrets),
             .certainRewinds = static_cast<double>(figures.rewinds.certain),
             .possibleRewinds = static_cast<double>(figures.rewinds.possible)});
    } catch (const std::exception &error) {
        qCWarning(metricsLog, "cannot read metrics: %s", error.what());
        m_metrics.countStatsFailure();
    }
}

} // namespace sb::app
