// Returns jobs with an expired lease to the queue, or fails them after too many attempts.
#pragma once

#include "server/platform/sweepers/sweeper.h"

#include <functional>

namespace sb::sweepers {

class JobRecovery final : public Sweeper
{
public:
    /// Requeues or fails the jobs with an expired lease and returns their number.
    using RecoverLapsed = std::function<int(const domain::CallContext &)>;

    JobRecovery(RecoverLapsed recoverLapsed, std::chrono::milliseconds interval)
        : m_recoverLapsed(std::move(recoverLapsed)), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("jobs-recovery"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    RecoverLapsed m_recoverLapsed;
    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
