#include "agent/app/workers.h"

#include "agent/providers/kept_clients.h"
#include "shared/outbound/https_client.h"

#include <utility>

#include <QCoreApplication>

namespace sb::agent {

std::future<void> Workers::run(Task task)
{
    const std::lock_guard lock(m_mutex);
    if (m_idle.empty()) {
        Worker &added = m_workers.emplace_back();
        added.thread =
            std::jthread([this, &added](const std::stop_token &stop) { serve(added, stop); });
        m_idle.push_back(&added);
    }
    Worker &worker = *m_idle.back();
    m_idle.pop_back();
    worker.task = std::move(task);
    worker.done = {};
    worker.hasTask.notify_one();
    return worker.done.get_future();
}

void Workers::serve(Worker &worker, const std::stop_token &stop)
{
    KeptClients clients;
    const auto hasTask = [&worker] { return worker.task != nullptr; };
    for (bool mayHaveConnections = false;;) {
        std::unique_lock lock(m_mutex);
        const bool isWanted = mayHaveConnections
                                  ? worker.hasTask.wait_for(lock, stop, storeIdleLimit, hasTask)
                                  : worker.hasTask.wait(lock, stop, hasTask);
        if (isWanted) {
            perform(worker, lock);
        } else {
            if (stop.stop_requested())
                return;
            lock.unlock();
        }
        outbound::closeConnectionsIdleFor(storeIdleLimit);
        clients.closeIdle();
        mayHaveConnections = isWanted || !clients.isEmpty();
    }
}

void Workers::perform(Worker &worker, std::unique_lock<std::mutex> &lock)
{
    const Task task = std::exchange(worker.task, nullptr);
    std::promise<void> done = std::move(worker.done);
    lock.unlock();
    const Announcement announce = task();
    // Finished calls still hold their bodies, and no event loop runs here to delete them.
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    lock.lock();
    m_idle.push_back(&worker);
    lock.unlock();
    announce();
    done.set_value();
}

} // namespace sb::agent
