// Looks up host names for calls through a proxy.
#pragma once

#include <map>
#include <mutex>

#include <QHostAddress>
#include <QList>

namespace sb::outbound {

/// Resolves a name, caching each result for 30 s. Returns an empty list if the lookup fails or
/// takes more than 2 s. The limit is needed because queries for outside names often go unanswered
/// in a closed network. Thread-safe.
[[nodiscard]] QList<QHostAddress> addressesOf(const QString &name);

/// Remembers the last known addresses of each name. Thread-safe.
class LastAddresses
{
public:
    /// Records and returns the result of a lookup. If the lookup found nothing, returns the last
    /// known addresses instead.
    [[nodiscard]] QList<QHostAddress> after(const QString &name, const QList<QHostAddress> &found);

private:
    std::mutex m_mutex;
    std::map<QString, QList<QHostAddress>> m_addresses;
};

} // namespace sb::outbound
