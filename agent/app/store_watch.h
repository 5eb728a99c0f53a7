// Tracks which of the agent's stores can serve jobs. No jobs are claimed for a faulty store until a
// probe succeeds. Healthy stores are probed every few minutes, because a token can expire while
// there are no jobs. If a store is readable but not writable, only patch jobs wait. Write access is
// only probed after a patch was refused, because a store may be read-only on purpose.
#pragma once

#include "agent/jobs/job_execution.h"
#include "agent/providers/boot_clock.h"
#include "shared/client/agent_api.h"
#include "shared/client/backoff.h"

#include <map>
#include <optional>
#include <thread>

#include <QMap>
#include <QObject>
#include <QStringList>
#include <QTimer>

namespace sb::agent {

class StoreWatch : public QObject
{
    Q_OBJECT

public:
    /// Default probe interval: short enough to warn before the next job, and long enough not to
    /// flood the store's audit log.
    static constexpr std::chrono::minutes usualPause{5};

    /// `stores` and `random` must outlive this object. `pause` is the time between two probes of a
    /// store without a fault.
    StoreWatch(const Stores &stores, crypto::RandomSource &random,
               std::chrono::milliseconds pause = usualPause);
    /// Stops running probes.
    ~StoreWatch() override;

    /// Starts a probe of each store. A store counts as faulty until its first probe succeeds.
    void start();

    /// Returns each fault as a message for the operator, keyed by store name.
    [[nodiscard]] QMap<QString, QString> troubles() const;

    /// Returns all stores with their faults, for heartbeats. Faulty stores are included, because
    /// their jobs wait for them. No fault is reported until a store's first probe ends, because a
    /// slow login is no cause for alarm.
    [[nodiscard]] std::vector<client::ServedStore> served() const;
    /// Returns the stores for a claim, each with the jobs that it has paused.
    [[nodiscard]] std::vector<client::ServedStore> servedInClaim() const;
    /// True if the store gets no jobs at all.
    [[nodiscard]] bool isPaused(const QString &name) const;
    /// True if any store has a fault.
    [[nodiscard]] bool isAnyFaulty() const;

    /// True if at least one store can serve jobs.
    [[nodiscard]] bool isAnyServing() const;

    /// Records a fault that a job ran into. For a `placeTrouble`, starts a probe to find out
    /// whether the whole store is affected.
    void noteTrouble(const QString &name, const core::Error &trouble);
    void noteSuccess(const QString &name);

Q_SIGNALS:
    void changed(const QString &name, bool isWell);

private:
    struct Watched
    {
        Watched(const Store &watched, crypto::RandomSource &random);

        [[nodiscard]] client::Paused paused() const;
        [[nodiscard]] std::chrono::milliseconds nextPause();

        const Store &store;
        std::optional<core::Error> trouble;
        /// A patch was refused, and no probe has since found the store writable.
        bool isPatchWaiting = false;
        /// Pause between probes. It grows until a job succeeds. Otherwise a store that passes its
        /// probes but fails every job would be retried in a tight loop.
        client::Backoff pause;
        /// When the store started refusing all calls. Unset if it works or is merely unreachable.
        std::optional<BootClock::time_point> refusedSince;
        QTimer nextProbe;
        bool isProbing = false;
        /// Another probe was requested during the running one, which may have missed the cause.
        bool isNextProbeDue = false;
        /// A job paused the store while the current probe was running, so that probe's success
        /// proves nothing.
        bool isProbeOutdated = false;
        /// The first probe has ended.
        bool isProbed = false;
        /// Declared last, so that its thread ends before the other members are destroyed.
        std::jthread probeThread;
    };

    void startProbe(const QString &name, Watched &store);
    void pauseStore(const QString &name, Watched &store, const core::Error &trouble);
    void noteProbe(const QString &name, Watched &store, const std::optional<core::Error> &trouble);

    const std::chrono::milliseconds m_pause;
    std::map<QString, std::unique_ptr<Watched>> m_stores;
};

} // namespace sb::agent
