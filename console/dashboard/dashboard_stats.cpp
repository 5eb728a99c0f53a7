#include "console/dashboard/dashboard_stats.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"

#include <algorithm>
#include <numeric>

#include <QDateTime>
#include <QLocale>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::DayStats;

namespace {

constexpr int daysOfFailures = 7;
constexpr std::int64_t secondsOfDay = 86'400;
/// Opens a list without the filters that it has from before.
const QString anyStatus = u"status="_s;

DashboardTask agentTask(const api::AgentStats &agents)
{
    const int all = agents.active + agents.stale + agents.neverConnected;
    DashboardTask task{.id = u"agents"_s,
                       .icon = u"done"_s,
                       .tone = Tone::Good,
                       .page = u"agents"_s,
                       .argument = anyStatus};
    if (agents.stale > 0) {
        task.icon = u"offline"_s;
        task.tone = Tone::Bad;
        task.text =
            tr("%1 of %2 offline")
                .arg(QLocale().toString(agents.stale), counted(all, tr("agent"), tr("agents")));
        task.detail = tr("Show offline agents");
        // The word that the list shows.
        task.argument = anyStatus + tr("offline");
    } else if (agents.neverConnected > 0) {
        task.icon = u"clock"_s;
        task.tone = Tone::Warning;
        task.text = tr("%1 of %2 never connected")
                        .arg(QLocale().toString(agents.neverConnected),
                             counted(all, tr("agent"), tr("agents")));
        task.detail = tr("Show these agents");
        task.argument = anyStatus + tr("never connected");
    } else if (all == 0) {
        task.icon = u"warning"_s;
        task.tone = Tone::Warning;
        task.text = tr("No agents");
        task.detail = tr("Requests wait until you create one");
    } else {
        // An older server also counts those as active that have never connected.
        task.text = tr("No agents offline");
        task.detail = tr("Show %1").arg(counted(all, tr("agent"), tr("agents")));
    }
    return task;
}

DashboardTask pendingTask(const api::PendingStats &pending, core::Timestamp now)
{
    DashboardTask task{.id = u"pending"_s,
                       .icon = u"done"_s,
                       .tone = Tone::Good,
                       .text = tr("No pending requests"),
                       .detail = tr("Show requests"),
                       .page = u"inbox"_s,
                       .argument = anyStatus};
    if (pending.count == 0)
        return task;
    const core::Timestamp oldest = pending.oldestAt.value_or(now);
    const bool isLate = now.seconds() - oldest.seconds() > secondsOfDay;
    task.icon = u"clock"_s;
    task.tone = isLate ? Tone::Warning : Tone::Info;
    task.text = counted(pending.count, tr("pending request"), tr("pending requests"));
    task.detail = tr("Oldest: waiting for %1")
                      .arg(spanText(std::chrono::seconds(now.seconds() - oldest.seconds())));
    task.argument = u"status=pending"_s;
    return task;
}

DashboardTask failedTask(const std::vector<DayStats> &days)
{
    const auto first = days.end() - std::min<std::ptrdiff_t>(daysOfFailures, std::ssize(days));
    const int failed = std::accumulate(
        first, days.end(), 0, [](int sum, const DayStats &day) { return sum + day.failed; });
    const QString period = tr("In the last %1 days").arg(daysOfFailures);
    if (failed == 0)
        return {.id = u"failed"_s,
                .icon = u"done"_s,
                .tone = Tone::Good,
                .text = tr("No failed requests"),
                .detail = period,
                .page = u"inbox"_s,
                .argument = anyStatus};
    return {.id = u"failed"_s,
            .icon = u"error"_s,
            .tone = Tone::Bad,
            .text = counted(failed, tr("failed request"), tr("failed requests")),
            .detail = period,
            .page = u"inbox"_s,
            .argument = u"status=failed&days=%1"_s.arg(daysOfFailures)};
}

DashboardFigure curve(const std::vector<DayStats> &days, const QString &id, const QString &title,
                      const QString &icon, Tone tone, int (*countOf)(const DayStats &))
{
    DashboardFigure figure{.id = id, .title = title, .icon = icon, .tone = tone, .isByDay = true};
    for (const DayStats &day : days)
        figure.counts.emplace_back(
            QLocale().toString(QDate::fromString(day.day, Qt::ISODate), u"d MMM"_s), countOf(day));
    return figure;
}

/// Returns e.g. `5 min to 1 h`. Longer names would be cut beside a bar.
QString durationName(std::optional<int> above, std::optional<int> below)
{
    const auto text = [](int seconds) {
        return seconds < 3600 ? tr("%1 min").arg(seconds / 60) : tr("%1 h").arg(seconds / 3600);
    };
    if (!below)
        return above ? tr("Over %1").arg(text(*above)) : tr("Any time");
    return above ? tr("%1 to %2").arg(text(*above), text(*below))
                 : tr("Under %1").arg(text(*below));
}

} // namespace

int DashboardFigure::total() const
{
    return std::accumulate(counts.begin(), counts.end(), 0,
                           [](int sum, const auto &each) { return sum + each.second; });
}

std::vector<DashboardTask> tasksOf(const api::Overview &overview, core::Timestamp now)
{
    std::vector<DashboardTask> tasks;
    if (overview.agents)
        tasks.push_back(agentTask(*overview.agents));
    tasks.push_back(pendingTask(overview.pending, now));
    tasks.push_back(failedTask(overview.days));
    return tasks;
}

std::vector<DashboardFigure> figuresOf(const api::Overview &overview)
{
    const std::vector<DayStats> &days = overview.days;
    std::vector<DashboardFigure> figures{
        curve(days, u"created"_s, tr("Created"), u"submit"_s, Tone::Info,
              [](const DayStats &day) {
                  return day.pending + day.approved + day.executed + day.failed + day.rejected +
                         day.expired + day.cancelled;
              }),
        curve(days, u"executed"_s, tr("Executed"), u"done"_s, Tone::Good,
              [](const DayStats &day) { return day.executed; }),
        curve(days, u"failed"_s, tr("Failed"), u"error"_s, Tone::Bad,
              [](const DayStats &day) { return day.failed; }),
        curve(days, u"declined"_s, tr("Rejected, expired or withdrawn"), u"reject"_s, Tone::Muted,
              [](const DayStats &day) { return day.rejected + day.expired + day.cancelled; })};
    DashboardFigure times{.id = u"time"_s,
                          .title = tr("Requests by time to completion"),
                          .icon = u"clock"_s,
                          .tone = Tone::Info};
    std::optional<int> above;
    for (const api::DurationStats &each : overview.durations) {
        times.counts.emplace_back(durationName(above, each.belowSeconds), each.count);
        above = each.belowSeconds;
    }
    if (!times.counts.empty())
        figures.push_back(std::move(times));
    return figures;
}

} // namespace sb::console
