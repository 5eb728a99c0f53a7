// Deletes expired sessions, stored idempotent responses, counters, data keys and notifications.
// Failed attempts are deleted once the audit trail contains their count.
#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

class Housekeeping final : public Sweeper
{
public:
    Housekeeping(const services::UnitOfWork &unitOfWork, std::chrono::milliseconds interval)
        : m_unitOfWork(unitOfWork), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("housekeeping"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    const services::UnitOfWork &m_unitOfWork;
    [[nodiscard]] Swept forgetOld() const;
    [[nodiscard]] Swept tellOfAttempts() const;

    std::chrono::milliseconds m_interval;
};

} // namespace sb::sweepers
