// The event loop of sb-server, for a server in the test's process. Loops differ in how they report
// hang-ups, full buffers and reused descriptors.
#pragma once

#include "server/platform/http/epoll_loop.h"

#include <QCoreApplication>

namespace sb::test {

/// Call this in the public `static void initMain()` of the test's class. Qt Test runs that function
/// before it creates the application.
inline void useServerLoop()
{
    QCoreApplication::setEventDispatcher(new http::EpollLoop);
}

} // namespace sb::test
