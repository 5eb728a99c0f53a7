#include "server/execution/sweepers.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;

void addJobRecovery(Sweepers &sweepers, const services::JobQueue &jobs,
                    std::chrono::milliseconds interval)
{
    sweepers.add(u"jobs-recovery"_s, interval,
                 [&jobs] { return Swept{.changed = jobs.recoverLapsed(systemCall())}; });
}

void addDiscoverSchedule(Sweepers &sweepers, const services::JobAdmin &jobs,
                         const std::vector<domain::DiscoverTarget> &targets,
                         std::chrono::milliseconds interval)
{
    if (targets.empty())
        return;
    sweepers.add(u"discover-scheduler"_s, interval, [&jobs, targets, interval] {
        // A run can start up to 10% early, so this window is shorter than the interval. Targets
        // that any server queued within the window are skipped.
        const auto recent = interval * 4 / 5;
        Swept swept;
        for (const domain::DiscoverTarget &target : targets) {
            const auto queued = jobs.enqueueScheduled(systemCall(), target, recent);
            swept.changed += queued.value_or(false) ? 1 : 0;
        }
        return swept;
    });
}

} // namespace sb::sweepers
