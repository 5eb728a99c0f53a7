// Periodic work that no request triggers.
#pragma once

#include "server/platform/common/caller.h"

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

#include <QString>

namespace sb::sweepers {

struct Swept
{
    /// Number of changed items.
    int changed = 0;
    /// More work may be due: run again without waiting for the interval.
    bool more = false;
};

/// Derive from it only for work with a state. `Sweepers` makes one from a lambda.
class Sweeper
{
public:
    Sweeper() = default;
    Sweeper(const Sweeper &) = delete;
    Sweeper &operator=(const Sweeper &) = delete;
    virtual ~Sweeper() = default;

    /// Unique name for the lock, the metric and the log lines.
    [[nodiscard]] virtual QString name() const = 0;
    [[nodiscard]] virtual std::chrono::milliseconds interval() const = 0;

    /// Whether all servers run this sweeper at the same time. Otherwise one server at a time does.
    [[nodiscard]] virtual bool isShared() const { return false; }

    /// Processes one bounded batch on the runner's thread. Throws on errors that an operator must
    /// fix. Must also be correct when two servers run it at the same time.
    [[nodiscard]] virtual Swept sweep() = 0;

    /// Ends work that outlasts a run. Called on the runner's thread after the last one. May throw.
    virtual void finish() {}
};

/// Collects the sweepers of one thread. They keep references to the services that their
/// `add…Sweepers` got.
struct Sweepers
{
    void add(const QString &name, std::chrono::milliseconds interval, std::function<Swept()> sweep);
    /// For work that becomes due item by item. `work` processes at most `max` items and returns
    /// their number. After a full batch it runs again at once.
    void addBatches(const QString &name, std::chrono::milliseconds interval,
                    std::function<int(const domain::CallContext &system, int max)> work);

    std::vector<std::unique_ptr<Sweeper>> list;
};

/// Returns a call context for the system actor with a new correlation ID.
domain::CallContext systemCall();

} // namespace sb::sweepers
