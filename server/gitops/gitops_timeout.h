// Ends the observation of rollouts whose result was not seen before their timeout.
#pragma once

#include "server/gitops/gitops_polling.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

class GitopsTimeout final : public Sweeper
{
public:
    GitopsTimeout(const services::GitopsPolling &polling, std::chrono::milliseconds interval)
        : m_polling(polling), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("gitops-timeout"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    const services::GitopsPolling &m_polling;
    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
