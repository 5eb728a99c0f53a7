// Finds the proxy for a server. The system may query the network for it. A thread that must not
// block calls lookUpProxies() before its first request.
#pragma once

#include <functional>

#include <QList>
#include <QNetworkProxy>
#include <QObject>
#include <QUrl>

namespace sb::client {

/// Looks up the proxies in a thread of its own and caches them for proxiesFor(). `done` runs in the
/// calling thread, but not if `context` is destroyed first. For this machine and the names in
/// `no_proxy`, `done` runs at once.
void lookUpProxies(const QUrl &server, QObject *context, const std::function<void()> &done);

/// Returns the cached proxies, or queries the system if there are none. Returns no proxy for this
/// machine and the names in `no_proxy`.
[[nodiscard]] QList<QNetworkProxy> proxiesFor(const QNetworkProxyQuery &query);

} // namespace sb::client
