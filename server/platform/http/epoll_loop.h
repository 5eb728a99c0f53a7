// The server's event loop. Qt's own loop passes every socket to poll(2) on each iteration. With a
// thousand open connections, that takes as much CPU time as all the calls combined. With epoll(7),
// the cost of an iteration depends only on the number of sockets that are ready.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <map>
#include <set>
#include <utility>

#include <QAbstractEventDispatcher>
#include <QHash>

namespace sb::http {

/// Supports sockets, pipes and the like, but not regular files. Ignores the QEventLoop::Exclude…
/// flags. A failed system call terminates the process, because the server could no longer serve its
/// connections.
class EpollLoop : public QAbstractEventDispatcher
{
public:
    EpollLoop();
    ~EpollLoop() override;

    bool processEvents(QEventLoop::ProcessEventsFlags flags) override;

    void registerSocketNotifier(QSocketNotifier *notifier) override;
    void unregisterSocketNotifier(QSocketNotifier *notifier) override;

    using QAbstractEventDispatcher::registerTimer;
    void registerTimer(int id, qint64 interval, Qt::TimerType type, QObject *object) override;
    bool unregisterTimer(int id) override;
    bool unregisterTimers(QObject *object) override;
    [[nodiscard]] QList<TimerInfo> registeredTimers(QObject *object) const override;
    int remainingTime(int id) override;

    void wakeUp() override;
    void interrupt() override;

private:
    using Clock = std::chrono::steady_clock;
    /// The notifiers for one descriptor, indexed by QSocketNotifier::Type.
    using Notifiers = std::array<QSocketNotifier *, 3>;

    /// All timers are precise, regardless of their Qt::TimerType.
    struct Timer
    {
        QObject *object = nullptr;
        Qt::TimerType type = {};
        std::chrono::milliseconds interval{0};
        Clock::time_point due = {};
    };

    [[nodiscard]] int control(int operation, int descriptor, quint32 events) const;
    [[nodiscard]] int timeoutMs() const;
    void notify(int descriptor, quint32 events);
    [[nodiscard]] bool fireTimers();

    int m_epoll;
    /// An eventfd that other threads use to wake up the loop.
    int m_bell;
    std::atomic<bool> m_hasRung = false;
    quint64 m_ringsTaken = 0;
    std::atomic<bool> m_isInterrupted = false;
    QHash<int, Notifiers> m_notifiers;
    std::map<int, Timer> m_timers;
    /// Timer IDs, ordered by due time. A timer is left out while its event is being handled.
    std::set<std::pair<Clock::time_point, int>> m_schedule;
};

} // namespace sb::http
