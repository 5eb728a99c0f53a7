#include "server/platform/http/epoll_loop.h"

#include <algorithm>
#include <cerrno>
#include <limits>
#include <span>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>
#include <vector>

#include <QCoreApplication>
#include <QSocketNotifier>

namespace sb::http {

namespace {

/// The events that each QSocketNotifier::Type waits for. All types are also notified of errors and
/// hang-ups.
constexpr std::array<quint32, 3> eventsOfType{EPOLLIN, EPOLLOUT, EPOLLPRI};
/// Maximum number of ready sockets to handle per iteration. Any others come first in the next one.
constexpr int maxReady = 256;

int checked(int result, const char *call)
{
    if (result < 0)
        qFatal("%s failed: %s", call, qPrintable(qt_error_string(errno)));
    return result;
}

quint32 eventsFor(std::span<QSocketNotifier *const> notifiers)
{
    quint32 events = 0;
    for (const QSocketNotifier *notifier : notifiers)
        events |= notifier ? eventsOfType.at(notifier->type()) : 0;
    return events;
}

int millisecondsUntil(std::chrono::steady_clock::time_point due)
{
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(due - std::chrono::steady_clock::now());
    return static_cast<int>(std::clamp<qint64>(left.count(), 0, std::numeric_limits<int>::max()));
}

} // namespace

EpollLoop::EpollLoop()
    : m_epoll(checked(::epoll_create1(EPOLL_CLOEXEC), "epoll_create1")),
      m_bell(checked(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), "eventfd"))
{
    checked(control(EPOLL_CTL_ADD, m_bell, EPOLLIN), "epoll_ctl");
}

EpollLoop::~EpollLoop()
{
    ::close(m_bell);
    ::close(m_epoll);
}

bool EpollLoop::processEvents(QEventLoop::ProcessEventsFlags flags)
{
    m_isInterrupted = false;
    Q_EMIT awake();
    // Each event posted from here on signals `m_bell`. A nested loop may consume that signal
    // without handling the event, so we don't block if a signal gets consumed after this point.
    const quint64 ringsTaken = m_ringsTaken;
    QCoreApplication::sendPostedEvents();
    const bool waits = flags.testFlag(QEventLoop::WaitForMoreEvents) && !m_isInterrupted &&
                       ringsTaken == m_ringsTaken;
    if (waits)
        Q_EMIT aboutToBlock();
    if (m_isInterrupted)
        return false;

    std::array<epoll_event, maxReady> ready{};
    const int result = ::epoll_wait(m_epoll, ready.data(), maxReady, waits ? timeoutMs() : 0);
    const int count = result < 0 && errno == EINTR ? 0 : checked(result, "epoll_wait");
    for (const epoll_event &event : std::span(ready).first(static_cast<std::size_t>(count))) {
        if (event.data.fd != m_bell) {
            notify(event.data.fd, event.events);
        } else if (eventfd_t rings = 0; ::eventfd_read(m_bell, &rings) == 0) {
            // The read fails if a nested loop has already consumed the signal.
            m_hasRung = false;
            ++m_ringsTaken;
        }
    }
    return fireTimers() || count > 0;
}

void EpollLoop::wakeUp()
{
    if (!m_hasRung.exchange(true))
        checked(::eventfd_write(m_bell, 1), "eventfd_write");
}

void EpollLoop::interrupt()
{
    m_isInterrupted = true;
    wakeUp();
}

int EpollLoop::control(int operation, int descriptor, quint32 events) const
{
    epoll_event event{.events = events, .data = {.fd = descriptor}};
    return ::epoll_ctl(m_epoll, operation, descriptor, &event);
}

void EpollLoop::registerSocketNotifier(QSocketNotifier *notifier)
{
    const auto descriptor = static_cast<int>(notifier->socket());
    const bool isKnown = m_notifiers.contains(descriptor);
    Notifiers &notifiers = m_notifiers[descriptor];
    notifiers.at(notifier->type()) = notifier;
    // Fall back to adding the descriptor, because epoll drops closed descriptors, and the number
    // may have been reused.
    if (!isKnown || control(EPOLL_CTL_MOD, descriptor, eventsFor(notifiers)) < 0)
        checked(control(EPOLL_CTL_ADD, descriptor, eventsFor(notifiers)), "epoll_ctl");
}

void EpollLoop::unregisterSocketNotifier(QSocketNotifier *notifier)
{
    const auto descriptor = static_cast<int>(notifier->socket());
    const auto found = m_notifiers.find(descriptor);
    if (found == m_notifiers.end() || found->at(notifier->type()) != notifier)
        return;
    found->at(notifier->type()) = nullptr;
    const quint32 events = eventsFor(*found);
    if (events == 0)
        m_notifiers.erase(found);
    // This only fails for a closed descriptor, which epoll has already dropped.
    (void)control(events == 0 ? EPOLL_CTL_DEL : EPOLL_CTL_MOD, descriptor, events);
}

void EpollLoop::notify(int descriptor, quint32 events)
{
    for (std::size_t type = 0; type < eventsOfType.size(); ++type) {
        // Look the notifier up each time, because a handler may have deleted it since epoll_wait()
        // returned.
        QSocketNotifier *notifier = m_notifiers.value(descriptor).at(type);
        if (notifier && (events & (eventsOfType.at(type) | EPOLLERR | EPOLLHUP)) != 0) {
            QEvent activation(QEvent::SockAct);
            QCoreApplication::sendEvent(notifier, &activation);
        }
    }
}

void EpollLoop::registerTimer(int id, qint64 interval, Qt::TimerType type, QObject *object)
{
    const std::chrono::milliseconds wait(interval);
    const Timer &timer = m_timers[id] = {
        .object = object, .type = type, .interval = wait, .due = Clock::now() + wait};
    m_schedule.emplace(timer.due, id);
}

bool EpollLoop::unregisterTimer(int id)
{
    const auto timer = m_timers.extract(id);
    if (timer)
        m_schedule.erase({timer.mapped().due, id});
    return !timer.empty();
}

bool EpollLoop::unregisterTimers(QObject *object)
{
    const QList<TimerInfo> timers = registeredTimers(object);
    for (const TimerInfo &timer : timers)
        unregisterTimer(timer.timerId);
    return !timers.isEmpty();
}

QList<QAbstractEventDispatcher::TimerInfo> EpollLoop::registeredTimers(QObject *object) const
{
    QList<TimerInfo> found;
    for (const auto &[id, timer] : m_timers) {
        if (timer.object == object)
            found.append({id, static_cast<int>(timer.interval.count()), timer.type});
    }
    return found;
}

int EpollLoop::remainingTime(int id)
{
    const auto timer = m_timers.find(id);
    return timer == m_timers.end() ? -1 : millisecondsUntil(timer->second.due);
}

int EpollLoop::timeoutMs() const
{
    return m_schedule.empty() ? -1 : millisecondsUntil(m_schedule.begin()->first);
}

/// Fires only the timers that are due on entry, so that a zero-interval timer can't starve the
/// sockets.
bool EpollLoop::fireTimers()
{
    const Clock::time_point now = Clock::now();
    const std::vector due(m_schedule.begin(),
                          m_schedule.upper_bound({now, std::numeric_limits<int>::max()}));
    for (const auto &[time, id] : due) {
        // An earlier handler may have stopped this timer, or started another one with its ID.
        if (m_schedule.erase({time, id}) == 0)
            continue;
        Timer &timer = m_timers.at(id);
        // Missed intervals are skipped.
        timer.due = time + timer.interval < now ? now + timer.interval : time + timer.interval;
        QTimerEvent event(id);
        QCoreApplication::sendEvent(timer.object, &event);
        if (const auto kept = m_timers.find(id); kept != m_timers.end())
            m_schedule.emplace(kept->second.due, id);
    }
    return !due.empty();
}

} // namespace sb::http
