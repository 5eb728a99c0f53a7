#include "console/session/change_follower.h"

#include "console/session/session.h"

#include <algorithm>
#include <utility>

namespace sb::console {

std::chrono::milliseconds restAfter(std::chrono::milliseconds load,
                                    std::chrono::milliseconds loadBefore)
{
    // The part of a load that is assumed to be network latency, which costs the server nothing.
    constexpr std::chrono::milliseconds network(50);
    constexpr std::chrono::milliseconds shortest(1000);
    constexpr std::chrono::milliseconds longest(10'000);
    // Use the faster of the two loads, so that one slow response doesn't delay the view. An
    // expensive list is slow every time.
    return std::clamp<std::chrono::milliseconds>(10 * (std::min(load, loadBefore) - network),
                                                 shortest, longest);
}

ChangeFollower::ChangeFollower(Session &session, client::CallSlot &call,
                               std::function<void()> reload)
    : m_session(session), m_call(call), m_reload(std::move(reload))
{
    m_rest.setSingleShot(true);
    connect(&m_rest, &QTimer::timeout, this, &ChangeFollower::reloadIfDue);
    connect(&m_call, &client::CallSlot::runningChanged, this, [this](bool isRunning) {
        if (isRunning)
            return m_rest.stop();
        // Queued, because the call's callback may go on to fetch the next page of a list.
        QMetaObject::invokeMethod(this, &ChangeFollower::noteEndOfCall, Qt::QueuedConnection);
    });
    // End the pause after a sign-in or an outage, so that the user sees current data immediately.
    const auto endRest = [this] {
        m_load.invalidate();
        m_rest.stop();
        QMetaObject::invokeMethod(this, &ChangeFollower::reloadIfDue, Qt::QueuedConnection);
    };
    connect(&m_session, &Session::stateChanged, this, endRest);
    connect(&m_session, &Session::reachabilityChanged, this, endRest);
}

void ChangeFollower::noteChange()
{
    m_isStale = true;
    reloadIfDue();
}

bool ChangeFollower::isWaiting() const
{
    return m_call.isRunning() || m_load.isValid() || m_rest.isActive();
}

void ChangeFollower::reloadIfDue()
{
    if (!m_isStale || isWaiting() || !m_session.isSignedIn())
        return;
    m_isStale = false;
    m_reload();
    if (m_call.isRunning())
        m_load.start();
}

void ChangeFollower::noteEndOfCall()
{
    if (m_call.isRunning())
        return;
    if (!m_load.isValid())
        return reloadIfDue();
    const std::chrono::milliseconds load(m_load.elapsed());
    m_rest.start(restAfter(load, std::exchange(m_loadBefore, load)));
    m_load.invalidate();
}

} // namespace sb::console
