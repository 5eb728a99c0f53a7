// The event loop of sb-server, for a server in the test's process. Loops differ in how they report
// hang-ups, full buffers and reused descriptors.
#pragma once

#include "server/platform/http/epoll_loop.h"

#include <mutex>

#include <QCoreApplication>

namespace sb::test {

/// Qt guards posted events with a lock that TSan cannot see, so each event of another thread would
/// look like a race. This loop passes a lock that TSan sees, after a post and before the delivery.
class ServerLoop final : public http::EpollLoop
{
public:
    ~ServerLoop() override { passLock(); }

    bool processEvents(QEventLoop::ProcessEventsFlags flags) override
    {
        passLock();
        return EpollLoop::processEvents(flags);
    }

    void wakeUp() override
    {
        const std::lock_guard lock(m_handover);
        EpollLoop::wakeUp();
    }

private:
    void passLock() { const std::lock_guard lock(m_handover); }

    std::mutex m_handover;
};

/// Call this in the public `static void initMain()` of the test's class. Qt Test runs that function
/// before it creates the application.
inline void useServerLoop()
{
    QCoreApplication::setEventDispatcher(new ServerLoop);
}

} // namespace sb::test
