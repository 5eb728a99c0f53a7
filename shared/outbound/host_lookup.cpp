#include "shared/outbound/host_lookup.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <map>
#include <mutex>
#include <netdb.h>
#include <random>
#include <thread>

namespace sb::outbound {

namespace {

constexpr std::chrono::seconds maxLookup{2};
constexpr std::chrono::seconds lookupCacheTime{30};

struct Lookup
{
    std::chrono::steady_clock::time_point since = {};
    std::shared_future<QList<QHostAddress>> addresses = {};
};

QList<QHostAddress> askResolver(const QByteArray &name)
{
    addrinfo wanted = {};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    QList<QHostAddress> addresses;
    if (::getaddrinfo(name.constData(), nullptr, &wanted, &found) != 0)
        return addresses;
    for (const addrinfo *each = found; each; each = each->ai_next)
        addresses.append(QHostAddress(each->ai_addr));
    ::freeaddrinfo(found);
    // Shuffle, because a tunnel uses only one address. If that one is down, a later attempt needs
    // to get a different one.
    std::shuffle(addresses.begin(), addresses.end(), std::random_device());
    return addresses;
}

/// Returns the recent lookup of this name, or begins one.
Lookup lookupOf(const QString &name)
{
    static std::mutex mutex;
    static std::map<QString, Lookup> recent;
    const std::lock_guard lock(mutex);
    const auto now = std::chrono::steady_clock::now();
    std::erase_if(recent,
                  [&](const auto &each) { return now - each.second.since > lookupCacheTime; });
    if (const auto known = recent.find(name); known != recent.end())
        return known->second;
    std::packaged_task<QList<QHostAddress>()> task(
        [bytes = name.toUtf8()] { return askResolver(bytes); });
    const Lookup begun{.since = now, .addresses = task.get_future().share()};
    // Detach the thread, because getaddrinfo has no timeout and can't be cancelled.
    std::thread(std::move(task)).detach();
    return recent[name] = begun;
}

} // namespace

QList<QHostAddress> addressesOf(const QString &name)
{
    const Lookup lookup = lookupOf(name);
    const auto state = lookup.addresses.wait_until(lookup.since + maxLookup);
    return state == std::future_status::ready ? lookup.addresses.get() : QList<QHostAddress>();
}

QList<QHostAddress> LastAddresses::after(const QString &name, const QList<QHostAddress> &found)
{
    const std::lock_guard lock(m_mutex);
    QList<QHostAddress> &last = m_addresses[name];
    if (!found.isEmpty())
        last = found;
    return last;
}

} // namespace sb::outbound
