#include "server/platform/metrics/work_series.h"

namespace sb::metrics {

namespace {

prometheus::Family<prometheus::Counter> &counters(prometheus::Registry &registry, const char *name,
                                                  const char *help)
{
    return prometheus::BuildCounter().Name(name).Help(help).Register(registry);
}

prometheus::Family<prometheus::Gauge> &gauges(prometheus::Registry &registry, const char *name,
                                              const char *help)
{
    return prometheus::BuildGauge().Name(name).Help(help).Register(registry);
}

prometheus::Family<prometheus::Histogram> &histograms(prometheus::Registry &registry,
                                                      const char *name, const char *help)
{
    return prometheus::BuildHistogram().Name(name).Help(help).Register(registry);
}

/// Updates the gauges, and sets those that are in `previous` but not in `now` to 0. If such a
/// series simply disappeared, alerts would keep using its last value for several minutes.
void setAll(prometheus::Family<prometheus::Gauge> &family, const Counts &previous,
            const Counts &now, const char *first, const char *second = nullptr)
{
    const auto gaugeOf =
        [&](const std::pair<std::string, std::string> &labels) -> prometheus::Gauge & {
        return second ? family.Add({{first, labels.first}, {second, labels.second}})
                      : family.Add({{first, labels.first}});
    };
    for (const auto &[labels, count] : previous) {
        if (!now.contains(labels))
            gaugeOf(labels).Set(0);
    }
    for (const auto &[labels, count] : now)
        gaugeOf(labels).Set(count);
}

/// Adds a 0 for each missing label value, so that every series exists from the start.
Counts withZeros(Counts counts, std::initializer_list<const char *> labels)
{
    for (const char *label : labels)
        counts.try_emplace({label, std::string()}, 0);
    return counts;
}

} // namespace

Metrics::WorkSeries::WorkSeries(prometheus::Registry &registry)
    : auditEvents(counters(registry, "sb_audit_events_total",
                           "Events that this server wrote to the audit trail.")),
      accessChanges(counters(
          registry, "sb_access_changes_total",
          "Changes made by users to other users' accounts, to roles and to agent secrets.")),
      wraps(counters(registry, "sb_wraps_total", "Values in transit, by outcome.")),
      lostLeases(counters(registry, "sb_job_leases_lost_total",
                          "Jobs that agents claimed and did not finish in time.")),
      decisions(histograms(registry, "sb_request_decision_seconds",
                           "Time from request submission to the deciding vote.")),
      kmsCalls(counters(registry, "sb_kms_calls_total", "Calls to the key service.")),
      kmsDurations(histograms(registry, "sb_kms_call_duration_seconds",
                              "Duration of a call to the key service."))
{
    // Create these series up front. Alerts watch them with increase(), which needs a sample from
    // before the first event.
    for (const char *action : {"agent.mint", "protection.weaken"})
        auditEvents.Add({{"action", action}, {"status", "success"}});
    for (const char *outcome :
         {"posted", "fetched", "fetched_again", "revealed", "expired", "refused"})
        wraps.Add({{"outcome", outcome}});
    for (const char *how : {"lapsed", "refused"})
        lostLeases.Add({{"how", how}});
    for (const char *operation : {"generate", "decrypt"}) {
        for (const char *outcome : {"success", "failure"})
            kmsCalls.Add({{"operation", operation}, {"outcome", outcome}});
    }
}

Metrics::DatabaseSeries::DatabaseSeries(prometheus::Registry &registry)
    : requests(gauges(registry, "sb_requests", "Access requests by state.")),
      jobs(gauges(registry, "sb_jobs", "Jobs by type and state.")),
      oldestJobs(gauges(registry, "sb_job_oldest_queued_age_seconds",
                        "How long the oldest job has been waiting for an agent.")),
      agents(gauges(registry, "sb_agents", "Agents by state.")),
      stores(gauges(registry, "sb_stores", "Secret stores by health.")),
      secrets(gauges(registry, "sb_discovered_secrets", "Discovered secrets by state.")),
      rewinds(gauges(registry, "sb_database_rewinds",
                     "Times in the last 24 hours that the database went back to an earlier state, "
                     "or may have.")),
      openReviews(gauges(registry, "sb_emergency_reviews_open",
                         "Emergency approvals that have not been reviewed yet.")
                      .Add({})),
      overdueDatabaseUsers(gauges(registry, "sb_database_users_not_removed",
                                  "Temporary database users whose removal is overdue.")
                               .Add({})),
      overdueSecrets(
          gauges(registry, "sb_secrets_overdue", "Secrets whose due date has passed.").Add({})),
      waitingNotifications(gauges(registry, "sb_notifications_waiting",
                                  "Notifications that have not been delivered yet.")
                               .Add({})),
      oldestNotification(gauges(registry, "sb_notification_oldest_waiting_age_seconds",
                                "How long the oldest undelivered notification has been waiting.")
                             .Add({})),
      auditRows(gauges(registry, "sb_audit_rows", "Estimated number of events in the audit trail.")
                    .Add({})),
      age(gauges(registry, "sb_database_figures_age_seconds",
                 "Age of the metrics read from the database.")
              .Add({})),
      failures(counters(registry, "sb_database_figures_failures_total",
                        "Failed attempts to read metrics from the database.")
                   .Add({}))
{}

void Metrics::DatabaseSeries::set(const DatabaseStats &figures)
{
    const std::lock_guard lock(m_mutex);
    DatabaseStats now = figures;
    now.requests = withZeros(now.requests, {"pending", "approved", "rejected", "cancelled",
                                            "executed", "failed", "expired"});
    now.oldestJobs = withZeros(now.oldestJobs, {"patch", "read", "discover", "revoke"});
    now.secrets = withZeros(now.secrets, {"present", "missing"});
    setAll(requests, m_previous.requests, now.requests, "status");
    setAll(jobs, m_previous.jobs, now.jobs, "type", "status");
    setAll(oldestJobs, m_previous.oldestJobs, now.oldestJobs, "type");
    setAll(agents, m_previous.agents, now.agents, "status");
    setAll(stores, m_previous.stores, now.stores, "health");
    setAll(secrets, m_previous.secrets, now.secrets, "status");
    rewinds.Add({{"kind", "certain"}}).Set(now.certainRewinds);
    rewinds.Add({{"kind", "possible"}}).Set(now.possibleRewinds);
    openReviews.Set(now.openReviews);
    overdueDatabaseUsers.Set(now.overdueDatabaseUsers);
    overdueSecrets.Set(now.overdueSecrets);
    waitingNotifications.Set(now.waitingNotifications);
    oldestNotification.Set(now.oldestNotification);
    auditRows.Set(now.auditRows);
    m_previous = std::move(now);
    m_readAt = std::chrono::steady_clock::now();
}

void Metrics::DatabaseSeries::updateAge()
{
    const std::lock_guard lock(m_mutex);
    age.Set(std::chrono::duration<double>(std::chrono::steady_clock::now() - m_readAt).count());
}

} // namespace sb::metrics
