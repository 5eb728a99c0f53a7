#include "server/requests/query/overview_query.h"

#include "server/agents/agent_repository.h"
#include "server/platform/common/permission_rules.h"
#include "server/requests/query/calendar_days.h"
#include "server/requests/query/request_search.h"
#include "server/requests/request_visibility.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::services {

using api::RequestStatus;
using storage::RequestCount;
using storage::Transaction;

namespace {

/// 5 minutes, 1 hour, 8 hours and 1 day.
const std::vector<int> durationLimits{300, 3'600, 28'800, 86'400};

/// Withdrawn and expired requests are excluded, because they don't reflect how long requests take
/// to process.
bool hasDuration(const RequestCount &each)
{
    return each.duration &&
           (each.status == RequestStatus::Executed || each.status == RequestStatus::Failed ||
            each.status == RequestStatus::Rejected);
}

api::PendingStats pendingOf(Transaction &tx, const storage::RequestViewer &viewer)
{
    api::PendingStats pending;
    for (const RequestCount &each :
         countRequests(tx, viewer, {.status = api::toName(RequestStatus::Pending)},
                       {.periodStarts = {core::Timestamp()}})) {
        pending.count += each.count;
        pending.oldestAt = std::min(pending.oldestAt.value_or(each.oldest), each.oldest);
    }
    return pending;
}

} // namespace

core::Result<api::Overview> OverviewQuery::read(const domain::CallContext &call, int days,
                                                const QTimeZone &zone) const
{
    const auto calendar = domain::lastDays(m_clock.now(), days, zone);
    api::Overview overview;
    storage::RequestClasses classes{.durationLimits = durationLimits};
    for (const domain::CalendarDay &day : calendar) {
        overview.days.push_back({.day = day.date.toString(Qt::ISODate)});
        classes.periodStarts.push_back(day.start);
    }
    for (const int limit : durationLimits)
        overview.durations.push_back({.belowSeconds = limit});
    overview.durations.emplace_back();
    return m_unitOfWork.read([&](Transaction &tx) -> core::Result<api::Overview> {
        const storage::RequestViewer viewer = viewerOf(call.actor);
        overview.pending = pendingOf(tx, viewer);
        for (const RequestCount &each :
             countRequests(tx, viewer, {.since = calendar.front().start}, classes)) {
            overview.days.at(static_cast<std::size_t>(each.period))[each.status] += each.count;
            if (hasDuration(each))
                overview.durations.at(static_cast<std::size_t>(*each.duration)).count += each.count;
        }
        if (domain::hasRoutePermission(call.actor, model::permissions::agentList))
            overview.agents = storage::agents::countByStatus(tx);
        return overview;
    });
}

} // namespace sb::services
