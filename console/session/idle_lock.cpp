#include "console/session/idle_lock.h"

#include <algorithm>

#include <QCoreApplication>
#include <QEvent>

namespace sb::console {

namespace {

/// The longest interval between checks. Timers stop while the machine sleeps, so this is also the
/// longest delay before locking after it wakes up.
constexpr std::chrono::milliseconds maxWait = std::chrono::seconds(5);

} // namespace

IdleLock::IdleLock(QObject *parent, Clock clock) : QObject(parent), m_clock(std::move(clock))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (check())
            Q_EMIT inputWanted();
    });
    QCoreApplication::instance()->installEventFilter(this);
}

void IdleLock::setLimit(std::chrono::milliseconds limit)
{
    m_limit = limit;
    m_lastTouch = m_clock();
    m_timer.stop();
    if (limit.count() > 0)
        check();
}

bool IdleLock::check()
{
    const std::chrono::milliseconds left = m_limit - (m_clock() - m_lastTouch);
    if (left.count() <= 0) {
        m_timer.stop();
        Q_EMIT idled();
        return false;
    }
    m_timer.start(std::min(left, maxWait));
    return true;
}

void IdleLock::noteInput(std::chrono::milliseconds ago)
{
    // Check the limit first, so that an input report from before the machine slept can't prevent
    // the lock.
    if (m_timer.isActive() && check())
        m_lastTouch = std::max(m_lastTouch, m_clock() - ago);
}

bool IdleLock::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::KeyPress:
    case QEvent::MouseButtonPress:
    case QEvent::MouseMove:
    case QEvent::Wheel:
    case QEvent::TouchBegin:
    case QEvent::TabletPress:
        if (!m_timer.isActive())
            break;
        if (!check())
            return true;
        m_lastTouch = m_clock();
        break;
    default:
        break;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace sb::console

#include "moc_idle_lock.cpp"
