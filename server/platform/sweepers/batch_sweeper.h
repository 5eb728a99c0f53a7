// Sweeper for work that becomes due item by item: expired requests, expired values and quorums that
// are complete without a further vote. Each run does one bounded batch.
#pragma once

#include "server/platform/sweepers/sweeper.h"

#include <functional>

namespace sb::sweepers {

class BatchSweeper final : public Sweeper
{
public:
    /// Processes at most `most` items and returns how many it processed.
    using Work = std::function<int(const domain::CallContext &system, int most)>;

    BatchSweeper(const QString &name, std::chrono::milliseconds interval, Work work)
        : m_name(name), m_interval(interval), m_work(std::move(work))
    {}

    [[nodiscard]] QString name() const override { return m_name; }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override;

private:
    QString m_name;
    std::chrono::milliseconds m_interval;
    Work m_work;
};

} // namespace sb::sweepers
