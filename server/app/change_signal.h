// Wakes waiting calls after a commit on this server or another one.
#pragma once

#include "server/events/event_feed.h"
#include "server/execution/queue_watch.h"
#include "server/platform/database/change_channel.h"
#include "server/platform/http/server.h"
#include "server/platform/transactions/unit_of_work.h"

#include <atomic>

namespace sb::app {

class ChangeSignal final : public services::CommitObserver
{
public:
    explicit ChangeSignal(const storage::DatabaseOptions &options)
        : m_channel(options, [this] { wake(); })
    {}

    /// All three arguments must stay alive until stop().
    void start(services::EventFeed &feed, services::QueueWatch &queue, http::Server &server)
    {
        m_feed = &feed;
        m_queue = &queue;
        m_server = &server;
        m_channel.start();
    }

    void stop()
    {
        m_channel.stop();
        m_server = nullptr;
        m_queue = nullptr;
        m_feed = nullptr;
    }

    void committed() override
    {
        wake();
        m_channel.announce();
    }

private:
    void wake()
    {
        // Wake the server last, so that a woken call sees the change.
        if (services::EventFeed *feed = m_feed)
            feed->noteChange();
        if (services::QueueWatch *queue = m_queue)
            queue->noteChange();
        if (http::Server *server = m_server)
            server->wake();
    }

    std::atomic<services::EventFeed *> m_feed = nullptr;
    std::atomic<services::QueueWatch *> m_queue = nullptr;
    std::atomic<http::Server *> m_server = nullptr;
    storage::ChangeChannel m_channel;
};

} // namespace sb::app
