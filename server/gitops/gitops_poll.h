// Polls ArgoCD for the applications that executed patches affect. It needs its own SweeperRunner,
// because the calls to other servers can be slow.
#pragma once

#include "server/gitops/gitops_polling.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

class GitopsPoll final : public Sweeper
{
public:
    GitopsPoll(const services::GitopsPolling &polling, std::chrono::milliseconds interval)
        : m_polling(polling), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("gitops-poller"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    const services::GitopsPolling &m_polling;
    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
