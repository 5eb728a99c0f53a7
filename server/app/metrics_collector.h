// Collects metrics about the database and the readiness of this server. It has its own thread, so
// that a scrape never waits. When the database is unavailable, the last values stay and their age
// grows.
#pragma once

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
    /// Both must outlive this object.
    MetricsCollector(const storage::Database &database, metrics::Metrics &metrics,
                     std::chrono::milliseconds interval)
        : m_database(database), m_metrics(metrics), m_interval(interval)
    {}

    MetricsCollector(const MetricsCollector &) = delete;
    MetricsCollector &operator=(const MetricsCollector &) = delete;
    ~MetricsCollector();

    /// Collects for the first time immediately. `readiness` returns the failed checks. It runs at
    /// every interval, so that an alert lasts as long as its cause even if no client calls /readyz.
    void start(std::function<std::map<QString, QString>()> readiness);
    void stop();

private:
    void run();
    void collect() const;

    const storage::Database &m_database;
    metrics::Metrics &m_metrics;
    std::chrono::milliseconds m_interval;
    std::mutex m_mutex;
    std::condition_variable m_wake;
    bool m_stopping = false;
    std::function<std::map<QString, QString>()> m_readiness;
    std::thread m_thread;
};

} // namespace sb::app
