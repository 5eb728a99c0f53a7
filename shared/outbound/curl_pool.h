// Unused libcurl handles, each with its open connections.
#pragma once

#include "shared/outbound/curl_handle.h"

#include <chrono>
#include <vector>

namespace sb::outbound {

/// Thread-safe.
class CurlPool
{
public:
    CurlPool();
    CurlPool(const CurlPool &) = delete;
    CurlPool &operator=(const CurlPool &) = delete;
    ~CurlPool();

    /// Returns the handle that was used last, or a new one. It has the options of makeCurlHandle().
    [[nodiscard]] CurlHandle take(const QByteArray &caPem);
    void putBack(CurlHandle handle);

    /// Closes the handles of all pools that have been unused for this long.
    static void closeAllIdleFor(std::chrono::milliseconds time);

private:
    struct Idle
    {
        CurlHandle handle;
        std::chrono::steady_clock::time_point since;
    };

    /// Oldest first. One mutex guards this member in all pools.
    std::vector<Idle> m_idle;
};

} // namespace sb::outbound
