// Keeps a thread's HTTP clients between operations, so that their connections stay open. A client
// belongs to the thread that created it, so threads can't share them.
#pragma once

#include "shared/client/http_client.h"

#include <chrono>
#include <memory>
#include <vector>

namespace sb::agent {

/// How long an unused connection to a secret store stays open. It's short, because the connection's
/// buffers can hold secret values.
inline constexpr std::chrono::seconds storeIdleLimit{10};
/// The same for the server, whose connections only carry encrypted values. The server itself closes
/// them after 75 s.
inline constexpr std::chrono::seconds serverIdleLimit{70};

/// While this object exists, it keeps the unused clients of the thread that created it. A thread
/// without one closes each client after use.
class KeptClients
{
public:
    KeptClients();
    KeptClients(const KeptClients &) = delete;
    KeptClients &operator=(const KeptClients &) = delete;
    ~KeptClients();

    /// Closes the clients that have been unused for longer than their limit.
    void closeIdle();

    [[nodiscard]] bool isEmpty() const { return m_unused.empty(); }

private:
    friend class KeptClient;

    struct Entry
    {
        const void *owner = nullptr;
        client::TransportSettings settings = {};
        std::unique_ptr<client::HttpClient> http = {};
        std::chrono::steady_clock::time_point closesAt = {};
    };

    std::vector<Entry> m_unused;
};

/// Borrows a client from this thread's KeptClients, and returns it when destroyed.
class KeptClient
{
public:
    /// Reuses the client that was last used for `owner`, unless its TLS settings have changed.
    KeptClient(const void *owner, const client::TransportSettings &settings,
               std::chrono::seconds idleLimit = storeIdleLimit);
    KeptClient(const KeptClient &) = delete;
    KeptClient &operator=(const KeptClient &) = delete;
    ~KeptClient();

    [[nodiscard]] client::HttpClient &client() const { return *m_entry.http; }

    /// Closes the client after this use instead of keeping it.
    void discard() { m_isDiscarded = true; }

    /// Discards the client if the peer failed or turned it away, so that a load balancer can choose
    /// another node for the retry.
    void noteResponse(const client::ApiResult<client::HttpResponse> &response);

private:
    KeptClients::Entry m_entry;
    std::chrono::seconds m_idleLimit;
    bool m_isDiscarded = false;
};

} // namespace sb::agent
