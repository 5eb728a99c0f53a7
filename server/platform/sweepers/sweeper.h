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

/// Only derive from this class if the work needs state. Otherwise, pass a lambda to
/// Sweepers::add().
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

    /// Whether all servers may run this sweeper at the same time. Otherwise, only one server runs
    /// it at a time.
    [[nodiscard]] virtual bool isShared() const { return false; }

    /// Processes one bounded batch on the runner's thread. Throws on errors that an operator must
    /// fix. Must also be correct when two servers run it at the same time.
    [[nodiscard]] virtual Swept sweep() = 0;

    /// Ends any work that continues between runs. Called on the runner's thread after the last run.
    /// May throw.
    virtual void finish() {}
};

/// Collects the sweepers of one thread. They keep references to the services passed to their
/// `add…Sweepers` function.
struct Sweepers
{
    void add(const QString &name, std::chrono::milliseconds interval, std::function<Swept()> sweep);
    /// Adds a sweeper that runs on every server.
    void addShared(const QString &name, std::chrono::milliseconds interval,
                   std::function<Swept()> sweep);
    /// Adds a sweeper that works in batches. `work` processes at most `max` items and returns how
    /// many. After a full batch, it runs again immediately.
    void addBatches(const QString &name, std::chrono::milliseconds interval,
                    std::function<int(const domain::CallContext &system, int max)> work);

    std::vector<std::unique_ptr<Sweeper>> list;
};

/// Returns a call context for the system actor with a new correlation ID.
domain::CallContext systemCall();

} // namespace sb::sweepers
