// The lock state of a running agent: its lock file, its journal, and the secrets that orders are
// currently working on.
#pragma once

#include "agent/config/agent_config.h"
#include "agent/lock/journal.h"

#include <condition_variable>
#include <functional>
#include <stop_token>

namespace sb::agent {

/// Thread-safe.
class LockGuard
{
public:
    /// `config` must name a lock file, and outlive this object.
    LockGuard(const AgentConfig &config, QByteArray publicKey);

    /// Rereads the lock file, so that changes take effect immediately. Returns placeTrouble() with
    /// the reason if the agent must not run any jobs.
    [[nodiscard]] core::Result<lock::LockFile> current();

    /// Returns null if the agent has no journal. The journal is open once current() has succeeded.
    [[nodiscard]] Journal *journal() { return m_journal.get(); }

    /// Waits until no other order is working on the secret, then calls `work`. Returns without
    /// calling it if `stop` is requested first.
    void runAlone(const api::Location &secret, const std::stop_token &stop,
                  const std::function<void()> &work);

private:
    [[nodiscard]] core::Result<void> checkOutsideFileRoots() const;

    const AgentConfig &m_config;
    const QByteArray m_publicKey;
    std::unique_ptr<Journal> m_journal;
    std::mutex m_mutex;
    std::condition_variable_any m_freed;
    std::vector<api::Location> m_busy;
};

} // namespace sb::agent
