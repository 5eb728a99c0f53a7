// For loops that wait for something in the event loop.
#pragma once

#include <QCoreApplication>
#include <QTimer>

namespace sb::test {

/// Sleeps until there are events, but for at most 10 ms, and processes them. `processEvents` with a
/// time returns at once if there are none, so a loop around it takes a whole core.
inline void awaitEvents()
{
    QTimer wakeUp;
    wakeUp.start(10);
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

} // namespace sb::test
