// The event loop of the server. Qt's own loop passes every socket to poll(2) in each round. With a
// thousand open connections, that takes as much CPU time as all calls together. With epoll(7), a
// round costs only by the sockets that are ready.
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

/// Takes sockets, pipes and the like, but no regular files. Ignores the flags that exclude kinds of
/// events. A failing system call ends the process, because the server could no longer serve its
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
    /// The notifiers of one descriptor, by QSocketNotifier::Type.
    using Notifiers = std::array<QSocketNotifier *, 3>;

    /// Each is precise, whatever its type.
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
    /// An eventfd, through which other threads end a wait.
    int m_bell;
    std::atomic<bool> m_hasRung = false;
    quint64 m_ringsTaken = 0;
    std::atomic<bool> m_isInterrupted = false;
    QHash<int, Notifiers> m_notifiers;
    std::map<int, Timer> m_timers;
    /// The IDs of the timers in the order in which they are due. Lacks those whose event is being
    /// handled.
    std::set<std::pair<Clock::time_point, int>> m_schedule;
};

} // namespace sb::http
