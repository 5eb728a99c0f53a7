// Limits how many callers do something at the same time, in total and for each caller.
#pragma once

#include <memory>
#include <mutex>

#include <QHash>
#include <QUuid>

namespace sb::services {

/// A reserved slot. It is released when its last copy is destroyed, on any thread.
using Slot = std::shared_ptr<void>;

class ConcurrencyLimit
{
public:
    ConcurrencyLimit(int overall, int each) : m_overall(overall), m_each(each) {}

    /// Returns null when the total limit or the limit of `who` is reached. Safe from any thread.
    [[nodiscard]] Slot take(const QUuid &who = {}) const;

    [[nodiscard]] int overall() const { return m_overall; }

    [[nodiscard]] int each() const { return m_each; }

private:
    struct Taken
    {
        std::mutex mutex;
        int all = 0;
        QHash<QUuid, int> by;
    };

    int m_overall;
    int m_each;
    /// Shared with the slots, because they may be released after this object is destroyed.
    std::shared_ptr<Taken> m_taken = std::make_shared<Taken>();
};

} // namespace sb::services
