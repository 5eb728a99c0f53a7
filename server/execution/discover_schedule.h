// Queues discovery jobs at a fixed interval for the targets in SB_DISCOVER_TARGETS_JSON.
#pragma once

#include "server/execution/job_admin.h"
#include "server/inventory/discovery.h"
#include "server/platform/sweepers/sweeper.h"

#include <vector>

namespace sb::sweepers {

class DiscoverSchedule final : public Sweeper
{
public:
    DiscoverSchedule(const services::JobAdmin &jobs, std::vector<domain::DiscoverTarget> targets,
                     std::chrono::milliseconds interval)
        : m_jobs(jobs), m_targets(std::move(targets)), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("discover-scheduler"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    const services::JobAdmin &m_jobs;
    std::vector<domain::DiscoverTarget> m_targets;
    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
