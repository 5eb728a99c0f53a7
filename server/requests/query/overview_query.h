// Counts the requests that a user may see, for a dashboard.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/overview.h"
#include "shared/core/clock.h"

#include <QTimeZone>

namespace sb::services {

class OverviewQuery
{
public:
    /// Both parameters must outlive this object.
    OverviewQuery(const UnitOfWork &unitOfWork, const core::Clock &clock)
        : m_unitOfWork(unitOfWork), m_clock(clock)
    {}

    /// Returns statistics for the last `days` days in the given time zone.
    [[nodiscard]] core::Result<api::Overview> read(const domain::CallContext &call, int days,
                                                   const QTimeZone &zone) const;

private:
    const UnitOfWork &m_unitOfWork;
    const core::Clock &m_clock;
};

} // namespace sb::services
