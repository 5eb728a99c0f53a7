// A thread with an event loop, for test servers.
#pragma once

#include <functional>
#include <latch>
#include <thread>

class QEventLoop;

namespace sb::test {

/// The destructor returns after all thread-local data is freed. QThread::wait() returns earlier,
/// while OpenSSL still frees its data. If the program exits at that moment, the data is freed
/// twice.
class EventThread
{
public:
    EventThread();
    EventThread(const EventThread &) = delete;
    EventThread &operator=(const EventThread &) = delete;
    ~EventThread();

    /// Runs the task in the thread and waits for its end.
    void run(const std::function<void()> &task) const;

private:
    QEventLoop *m_loop = nullptr;
    /// Qt still uses the thread's data after it has queued the event that ends the loop.
    std::latch m_mayEnd{1};
    std::thread m_thread;
};

} // namespace sb::test
