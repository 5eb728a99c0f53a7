#include "server/maintenance/metrics_repository.h"

#include "server/agents/agent_repository.h"
#include "server/agents/store_repository.h"

#include <QMap>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::vector<LabelCount> countsOf(Transaction &tx, const QString &sql)
{
    std::vector<LabelCount> counts;
    for (const Row &row : tx.query(sql))
        counts.push_back({.label = row.text("word"_L1),
                          .second = row.text("second"_L1),
                          .count = row.integer("how_many"_L1)});
    return counts;
}

std::vector<LabelCount> agentCountsOf(Transaction &tx)
{
    const api::AgentStats counted = agents::countByStatus(tx);
    return {{.label = u"active"_s, .count = counted.active},
            {.label = u"never_connected"_s, .count = counted.neverConnected},
            {.label = u"stale"_s, .count = counted.stale},
            {.label = u"revoked"_s, .count = counted.revoked}};
}

std::vector<LabelCount> storeCountsOf(Transaction &tx)
{
    const QMap<QString, int> byHealth = stores::countByHealth(tx);
    std::vector<LabelCount> counts;
    for (const QString &label : api::allNames<api::StoreHealth>())
        counts.push_back({.label = label, .count = byHealth.value(label)});
    return counts;
}

} // namespace

DatabaseMetrics stats::read(Transaction &tx)
{
    static const QString countRequests = uR"(
        SELECT status AS word, '' AS second, count(*) AS how_many
        FROM access_requests WHERE status IN ('pending', 'approved') GROUP BY status)"_s;
    static const QString countJobs = uR"(
        SELECT job_type AS word, status AS second, count(*) AS how_many
        FROM sync_jobs WHERE status IN ('queued', 'claimed') AND NOT is_automatic GROUP BY job_type, status)"_s;
    static const QString findOldestJobs = uR"(
        SELECT job_type AS word, '' AS second,
               greatest(0, extract(epoch FROM now() - min(created_at)))::bigint AS how_many
        FROM sync_jobs WHERE status = 'queued' AND NOT is_automatic GROUP BY job_type)"_s;
    static const QString countWaiting = uR"(
        SELECT count(*) AS how_many,
               coalesce(greatest(0, extract(epoch FROM now() - min(created_at))), 0)::bigint AS oldest
        FROM notification_outbox WHERE finished_at IS NULL)"_s;
    static const QString estimateAuditRows = uR"(
        SELECT greatest(0, reltuples)::bigint AS rows FROM pg_class WHERE oid = 'audit_events'::regclass)"_s;
    static const QString countReviews =
        u"SELECT count(*) AS how_many FROM emergencies WHERE reviewed_at IS NULL"_s;
    static const QString countDatabaseUsers =
        u"SELECT count(*) AS how_many FROM database_users_to_remove WHERE is_overdue"_s;

    const Row waiting = tx.queryRow(countWaiting).value();
    return {.openRequests = countsOf(tx, countRequests),
            .openJobs = countsOf(tx, countJobs),
            .oldestJobs = countsOf(tx, findOldestJobs),
            .agents = agentCountsOf(tx),
            .stores = storeCountsOf(tx),
            .waitingNotifications = waiting.integer("how_many"_L1),
            .oldestNotification = waiting.integer("oldest"_L1),
            .auditRows = tx.queryRow(estimateAuditRows).value().integer("rows"_L1),
            .openReviews = tx.queryRow(countReviews).value().integer("how_many"_L1),
            .overdueDatabaseUsers = tx.queryRow(countDatabaseUsers).value().integer("how_many"_L1),
            .rewinds = rewinds::countRecent(tx)};
}

TableTotals stats::readTotals(Transaction &tx)
{
    static const QString countRequests = uR"(
        SELECT status AS word, '' AS second, count(*) AS how_many
        FROM access_requests WHERE status NOT IN ('pending', 'approved') GROUP BY status)"_s;
    static const QString countJobs = uR"(
        SELECT job_type AS word, status AS second, count(*) AS how_many
        FROM sync_jobs WHERE status NOT IN ('queued', 'claimed') AND NOT is_automatic GROUP BY job_type, status)"_s;
    static const QString countSecrets = uR"(
        SELECT status AS word, '' AS second, count(*) AS how_many FROM secrets WHERE status <> 'unknown' GROUP BY status)"_s;
    static const QString countOverdue =
        u"SELECT count(*) AS how_many FROM due_secrets WHERE due_at <= now()"_s;
    // Disable parallel queries. PostgreSQL would use three processes to count a long history, and
    // on a small machine, API calls would take four times as long in the meantime.
    static const QString useOneCore =
        u"SELECT set_config('max_parallel_workers_per_gather', '0', true)"_s;

    tx.query(useOneCore);
    return {.endedRequests = countsOf(tx, countRequests),
            .endedJobs = countsOf(tx, countJobs),
            .secrets = countsOf(tx, countSecrets),
            .overdueSecrets = tx.queryRow(countOverdue).value().integer("how_many"_L1)};
}

} // namespace sb::storage
