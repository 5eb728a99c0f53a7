// Collects metrics about the database and the readiness of this server. It has its own thread, so
// that a scrape never waits. When the database is unavailable, the last values stay and their age
// grows.
#pragma once

#include "server/maintenance/metrics_repository.h"
#include "server/platform/database/database.h"
#include "server/platform/metrics/metrics.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace sb::app {

class MetricsCollector
{
public:
    /// `database` and `metrics` must outlive this object. Totals over whole tables are refreshed
    /// only once every `totalsInterval`.
    MetricsCollector(const storage::Database &database, metrics::Metrics &metrics,
                     std::chrono::milliseconds interval, std::chrono::milliseconds totalsInterval)
        : m_database(database), m_metrics(metrics), m_interval(interval),
          m_totalsInterval(totalsInterval)
    {}

    MetricsCollector(const MetricsCollector &) = delete;
    MetricsCollector &operator=(const MetricsCollector &) = delete;
    ~MetricsCollector();

    /// Starts the thread and collects the first values immediately. `readiness` returns the failed
    /// checks. It runs at every interval, so that an alert lasts as long as its cause even if no
    /// client calls /readyz.
    void start(std::function<std::map<QString, QString>()> readiness);
    void stop();

private:
    void run();
    void collect();

    const storage::Database &m_database;
    metrics::Metrics &m_metrics;
    std::chrono::milliseconds m_interval;
    std::chrono::milliseconds m_totalsInterval;
    /// Only the collector's thread uses these two.
    storage::TableTotals m_totals;
    std::chrono::steady_clock::time_point m_totalsDueAt;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_stopping = false;
    std::function<std::map<QString, QString>()> m_readiness;
    std::thread m_thread;
};

} // namespace sb::app
