// The threads that run jobs. They outlive their jobs, so that the next job finds open connections.
#pragma once

#include <condition_variable>
#include <functional>
#include <future>
#include <list>
#include <mutex>
#include <thread>
#include <vector>

namespace sb::agent {

/// Only the thread that created this object may call it. Destroying it waits for running tasks.
class Workers
{
public:
    /// Runs once the worker is available again, so a task that it triggers gets the same worker.
    using Announcement = std::function<void()>;
    /// Must not throw.
    using Task = std::function<Announcement()>;

    /// Starts the task at once, on the idle worker that finished last or else on a new one. The
    /// future is ready once the task and its announcement have run.
    [[nodiscard]] std::future<void> run(Task task);

private:
    struct Worker
    {
        /// Both are guarded by m_mutex. `task` is empty while the worker has nothing to start.
        Task task;
        std::promise<void> done;
        std::condition_variable_any hasTask;
        /// Declared last, so that it ends before the other members are destroyed.
        std::jthread thread;
    };

    void serve(Worker &worker, const std::stop_token &stop);
    /// Unlocks `lock` and runs the worker's task.
    void perform(Worker &worker, std::unique_lock<std::mutex> &lock);

    std::mutex m_mutex;
    /// Guarded by m_mutex. The worker that finished last is at the back.
    std::vector<Worker *> m_idle;
    std::list<Worker> m_workers;
};

} // namespace sb::agent
