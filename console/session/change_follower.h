// Reloads a view after changes on the server. It pauses between reloads, so that many open consoles
// don't overload the server.
#pragma once

#include "shared/client/call_slot.h"

#include <chrono>
#include <functional>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace sb::console {

class Session;

/// Returns how long to pause, given the durations of the last two loads. resources/web/reloads.js
/// uses the same rule.
[[nodiscard]] std::chrono::milliseconds restAfter(std::chrono::milliseconds load,
                                                  std::chrono::milliseconds loadBefore);

class ChangeFollower : public QObject
{
public:
    /// `reload` must start the view's call in `call`. Any other call in that slot ends the pause,
    /// because it comes from a user action. `session` and `call` must outlive this object.
    ChangeFollower(Session &session, client::CallSlot &call, std::function<void()> reload);

    /// Requests a reload. All changes that arrive during a call or a pause are combined into one
    /// more load.
    void noteChange();

    /// True if a change wouldn't be loaded immediately.
    [[nodiscard]] bool isWaiting() const;

private:
    void reloadIfDue();
    void noteEndOfCall();

    Session &m_session;
    client::CallSlot &m_call;
    std::function<void()> m_reload;
    bool m_isStale = false;
    /// Times the current reload. Only valid while a reload triggered by a change is running.
    QElapsedTimer m_load;
    std::chrono::milliseconds m_loadBefore = std::chrono::milliseconds::max();
    QTimer m_rest;
};

} // namespace sb::console
