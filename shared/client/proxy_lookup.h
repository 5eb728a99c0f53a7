// Finds the proxy for a server. The system may have to query the network for this, so a thread that
// must not block should call lookUpProxies() before its first request.
#pragma once

#include <functional>

#include <QList>
#include <QNetworkProxy>
#include <QObject>
#include <QUrl>

namespace sb::client {

/// Looks up the proxies in a separate thread and caches them for proxiesFor(). `done` runs in the
/// calling thread, unless `context` is destroyed first. If the server is this machine or is listed
/// in `no_proxy`, `done` runs immediately.
void lookUpProxies(const QUrl &server, QObject *context, const std::function<void()> &done);

/// Returns the cached proxies, or queries the system if there are none. Returns no proxy for this
/// machine and the names in `no_proxy`.
[[nodiscard]] QList<QNetworkProxy> proxiesFor(const QNetworkProxyQuery &query);

} // namespace sb::client
