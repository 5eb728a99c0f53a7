// Notifies the other servers on the same database that data has changed. Uses LISTEN and NOTIFY on
// a separate connection, because NOTIFY inside the writing transactions would serialize their
// commits.
#pragma once

#include "server/platform/database/database.h"

#include <atomic>
#include <functional>
#include <thread>

namespace sb::storage {

class ChangeChannel
{
public:
    /// `onChange` runs on the channel's own thread when another server has announced a change. It
    /// also runs after each connect, because announcements may have been missed.
    ChangeChannel(DatabaseOptions options, std::function<void()> onChange);
    ChangeChannel(const ChangeChannel &) = delete;
    ChangeChannel &operator=(const ChangeChannel &) = delete;
    ~ChangeChannel();

    void start();
    void stop();

    /// Notifies the other servers soon. Calls in quick succession cause one notification. Callable
    /// from any thread, never blocks.
    void announce();

private:
    void run();
    void serve();
    [[nodiscard]] bool waitFor(int socket, int milliseconds);
    void ring();

    DatabaseOptions m_options;
    std::function<void()> m_onChange;
    int m_bell = -1;
    std::atomic<bool> m_stopping = false;
    std::atomic<bool> m_announce = false;
    std::thread m_thread;
};

} // namespace sb::storage
