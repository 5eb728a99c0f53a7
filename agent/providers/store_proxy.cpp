#include "agent/providers/store_proxy.h"

#include "shared/outbound/proxy.h"

namespace sb::agent {

std::optional<client::ProxyRoute> proxyRouteToStore(const QString &host)
{
    const auto proxy = outbound::proxyInUse();
    if (!proxy)
        return std::nullopt;
    const outbound::ProxyRoute route =
        outbound::proxyRouteTo(host, *proxy, outbound::everyNetwork());
    if (route.kind == outbound::ProxyRoute::Kind::Direct)
        return client::ProxyRoute{};
    QNetworkProxy through(QNetworkProxy::HttpProxy, proxy->host, proxy->port);
    // Restrict the proxy to tunneling. Otherwise, Qt would not use a tunnel for plain HTTP.
    through.setCapabilities(QNetworkProxy::TunnelingCapability |
                            QNetworkProxy::HostNameLookupCapability);
    if (!proxy->authorization.isEmpty())
        through.setRawHeader("Proxy-Authorization", viewOf(proxy->authorization).toByteArray());
    QString setting = QStringLiteral("SB_OUTBOUND_PROXY");
    if (route.hidesName)
        setting += QStringLiteral(" (as %1, because %2 is not in SB_OUTBOUND_PROXY_NAMES)")
                       .arg(route.target, host);
    return client::ProxyRoute{.proxy = through, .target = route.target, .setting = setting};
}

} // namespace sb::agent
