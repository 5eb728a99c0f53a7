// Prometheus metrics of this process, its HTTP server, jobs and sweepers, and the last values read
// from the database. No function waits for the database. docs/monitoring/README.md describes every
// series.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <string>

#include <QByteArray>
#include <QString>

namespace sb::metrics {

/// Current load of the HTTP server.
struct EdgeStats
{
    qint64 connections = 0;
    qint64 queuedNormal = 0;
    qint64 queuedAsking = 0;
    qint64 queuedReserved = 0;
    qint64 queuedPassword = 0;
    qint64 queuedIdentityProvider = 0;
    qint64 waitingCalls = 0;
    qint64 bodyBytes = 0;
    qint64 budgetBytes = 0;
    quint64 refusedConnections = 0;
    quint64 droppedConnections = 0;
    qint64 handshakes = 0;
    quint64 failedHandshakes = 0;
};

/// Current connections to the database.
struct PoolStats
{
    int open = 0;
    int busy = 0;
    quint64 opened = 0;
    quint64 failed = 0;
    quint64 outOfRoom = 0;
    quint64 roundTrips = 0;
    quint64 statements = 0;
};

/// Counts by status, or by type and status.
using Counts = std::map<std::pair<std::string, std::string>, double>;

/// Values read from the database. They are the same for all servers that share it.
struct DatabaseStats
{
    Counts requests = {};
    Counts jobs = {};
    /// Age in seconds, by job type.
    Counts oldestJobs = {};
    Counts agents = {};
    Counts stores = {};
    Counts secrets = {};
    double waitingNotifications = 0;
    /// In seconds.
    double oldestNotification = 0;
    double auditRows = 0;
    double openReviews = 0;
    double overdueDatabaseUsers = 0;
    double overdueSecrets = 0;
    double certainRewinds = 0;
    double possibleRewinds = 0;
};

class Metrics
{
public:
    Metrics();
    Metrics(const Metrics &) = delete;
    Metrics &operator=(const Metrics &) = delete;
    ~Metrics();

    /// `route` is the route template. Empty if no route matched.
    void countRequest(const QByteArray &method, const QByteArray &route, int status,
                      std::chrono::duration<double> took);
    /// `outcome` is `success`, `failure` or `skipped_lock`.
    void countSweep(const QString &task, const QString &outcome, std::chrono::duration<double> took,
                    int changed);

    /// Sets the expiry of the certificate for new connections, as Unix time.
    void setCertificateEnd(double unixTime);
    /// Counts an attempt to reload the certificate and key. `isGood` means that the new files are
    /// now in use.
    void countTlsReload(bool isGood);
    void countAuditEvent(const QString &action, const QString &status);
    void countAccessChanges(const QString &action, int count);
    /// `outcome` is `posted`, `fetched`, `fetched_again`, `revealed`, `expired` or `refused`.
    void countWrap(const char *outcome);
    /// `how` is `lapsed` (the lease expired) or `refused` (the agent called after it lost the job).
    void countLostLease(const char *how);
    /// `outcome` is `approved` or `rejected`. `after` is the time since the request was submitted.
    void observeDecision(const char *outcome, std::chrono::duration<double> after);
    /// `operation` is `generate` or `decrypt`.
    void countKmsCall(const char *operation, bool hasSucceeded, std::chrono::duration<double> took);
    /// Sets when the access to the KMS expires, as Unix time. Infinity if it does not expire.
    void setKmsAccessEnd(double unixTime);

    /// `failures` maps failed checks of /readyz to their reasons.
    void setReadiness(const std::map<QString, QString> &failures);

    /// Replaces the previous values. Series that are missing in `figures` are set to 0.
    void setDatabaseStats(const DatabaseStats &figures);
    void countStatsFailure();

    /// Returns the metrics in Prometheus text format 0.0.4. Thread-safe.
    [[nodiscard]] QByteArray text(const EdgeStats &edge, const PoolStats &pool);

private:
    struct Series;
    struct WorkSeries;
    struct DatabaseSeries;
    /// m_series owns the registry that the others use, so it must be the first member.
    std::unique_ptr<Series> m_series;
    std::unique_ptr<WorkSeries> m_work;
    std::unique_ptr<DatabaseSeries> m_database;
};

} // namespace sb::metrics
