#include "shared/outbound/curl_pool.h"

#include <mutex>

namespace sb::outbound {

namespace {

constexpr std::size_t maxIdleHandles = 16;

struct AllPools
{
    std::mutex mutex;
    std::vector<CurlPool *> pools;
};

AllPools &allPools()
{
    static AllPools all;
    return all;
}

} // namespace

CurlPool::CurlPool()
{
    const std::lock_guard lock(allPools().mutex);
    allPools().pools.push_back(this);
}

CurlPool::~CurlPool()
{
    const std::lock_guard lock(allPools().mutex);
    std::erase(allPools().pools, this);
}

CurlHandle CurlPool::take(const QByteArray &caPem)
{
    CurlHandle handle;
    {
        const std::lock_guard lock(allPools().mutex);
        if (!m_idle.empty()) {
            handle = std::move(m_idle.back().handle);
            m_idle.pop_back();
        }
    }
    if (!handle)
        return makeCurlHandle(caPem);
    curl_easy_reset(handle.get());
    prepare(handle.get(), caPem);
    return handle;
}

void CurlPool::putBack(CurlHandle handle)
{
    const std::lock_guard lock(allPools().mutex);
    if (m_idle.size() < maxIdleHandles)
        m_idle.push_back({.handle = std::move(handle), .since = std::chrono::steady_clock::now()});
}

void CurlPool::closeAllIdleFor(std::chrono::milliseconds time)
{
    const auto limit = std::chrono::steady_clock::now() - time;
    // Declared before the lock, so that the connections are closed without holding it.
    std::vector<CurlHandle> closing;
    const std::lock_guard lock(allPools().mutex);
    for (CurlPool *pool : allPools().pools) {
        while (!pool->m_idle.empty() && pool->m_idle.front().since <= limit) {
            closing.push_back(std::move(pool->m_idle.front().handle));
            pool->m_idle.erase(pool->m_idle.begin());
        }
    }
}

} // namespace sb::outbound
