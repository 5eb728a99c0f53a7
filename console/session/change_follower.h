// Loads a view again after changes on the server. It rests between these loads, so that many open
// consoles do not overload the server.
#pragma once

#include "shared/client/call_slot.h"

#include <chrono>
#include <functional>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace sb::console {

class Session;

/// Returns the rest after two loads of these durations. resources/web/reloads.js has the same rule.
[[nodiscard]] std::chrono::milliseconds restAfter(std::chrono::milliseconds load,
                                                  std::chrono::milliseconds loadBefore);

class ChangeFollower : public QObject
{
public:
    /// `reload` starts the view's call in `call`. Any other call there ends the rest, because the
    /// user has acted. `session` and `call` must outlive this object.
    ChangeFollower(Session &session, client::CallSlot &call, std::function<void()> reload);

    /// All changes during a call or a rest lead to one more load.
    void noteChange();

    /// True if a change would not be loaded at once.
    [[nodiscard]] bool isWaiting() const;

private:
    void reloadIfDue();
    void noteEndOfCall();

    Session &m_session;
    client::CallSlot &m_call;
    std::function<void()> m_reload;
    bool m_isStale = false;
    /// Valid during a load for a change.
    QElapsedTimer m_load;
    std::chrono::milliseconds m_loadBefore = std::chrono::milliseconds::max();
    QTimer m_rest;
};

} // namespace sb::console
