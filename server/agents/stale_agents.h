// Marks agents as stale when they have sent no heartbeat for a while. For agents that never sent
// one, the time counts from their creation.
#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

class StaleAgents final : public Sweeper
{
public:
    StaleAgents(const services::UnitOfWork &unitOfWork, std::chrono::seconds staleAfter,
                std::chrono::milliseconds interval)
        : m_unitOfWork(unitOfWork), m_staleAfter(staleAfter), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("agents-stale"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    const services::UnitOfWork &m_unitOfWork;
    std::chrono::seconds m_staleAfter;
    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
