// Row counts for metrics.
#pragma once

#include "server/maintenance/rewind_repository.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QString>

namespace sb::storage {

/// Number of rows with a given label, such as a status, or with a given pair of labels.
struct LabelCount
{
    QString label = {};
    QString second = {};
    std::int64_t count = 0;
};

/// Metrics whose cost doesn't grow with the history or the number of secrets.
struct DatabaseMetrics
{
    /// By status.
    std::vector<LabelCount> openRequests = {};
    /// By type and status. This and `oldestJobs` exclude automatic jobs.
    std::vector<LabelCount> openJobs = {};
    /// By type. The count is the age in seconds of the oldest queued job.
    std::vector<LabelCount> oldestJobs = {};
    /// By status.
    std::vector<LabelCount> agents = {};
    /// By health.
    std::vector<LabelCount> stores = {};
    /// Undelivered messages in the outbox, and the age of the oldest one in seconds.
    std::int64_t waitingNotifications = 0;
    std::int64_t oldestNotification = 0;
    /// PostgreSQL's estimate of the row count. It's 0 until the table has been analyzed.
    std::int64_t auditRows = 0;
    /// Emergencies that nobody has reviewed yet.
    std::int64_t openReviews = 0;
    /// Temporary database users whose removal is overdue.
    std::int64_t overdueDatabaseUsers = 0;
    RecentRewinds rewinds = {};
};

/// Metrics that require full table scans.
struct TableTotals
{
    /// By status.
    std::vector<LabelCount> endedRequests = {};
    /// By type and status, without automatic jobs.
    std::vector<LabelCount> endedJobs = {};
    /// By status.
    std::vector<LabelCount> secrets = {};
    std::int64_t overdueSecrets = 0;
};

namespace stats {

[[nodiscard]] DatabaseMetrics read(Transaction &tx);
[[nodiscard]] TableTotals readTotals(Transaction &tx);

} // namespace stats

} // namespace sb::storage
