#include "server/execution/discover_schedule.h"

namespace sb::sweepers {

Swept DiscoverSchedule::sweep()
{
    // Runs start up to 10 % early. A target that any server queued within this time is skipped.
    const auto recent = m_interval * 4 / 5;
    Swept swept;
    for (const domain::DiscoverTarget &target : m_targets) {
        const auto queued = m_jobs.enqueueScheduled(systemCall(), target, recent);
        swept.changed += queued.value_or(false) ? 1 : 0;
    }
    return swept;
}

} // namespace sb::sweepers
