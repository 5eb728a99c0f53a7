// The proxy through which a program calls other services (SB_OUTBOUND_PROXY).
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/outbound/host_lookup.h"
#include "shared/outbound/network_rules.h"

#include <functional>
#include <memory>

#include <QStringList>

namespace sb::process {
class SettingSource;
}

namespace sb::outbound {

/// Hosts by name or by address.
struct HostList
{
    /// In lower case. A name includes all names below it, and `*` includes all hosts.
    QStringList names = {};
    std::vector<Network> networks = {};
};

struct Proxy
{
    /// IPv6 addresses have no brackets.
    QString host = {};
    quint16 port = 0;
    /// Value of the header Proxy-Authorization. Empty without a user.
    core::SecretBytes authorization = {};
    /// Called directly.
    HostList exceptions = {};
    /// Hosts whose names the operator lets the proxy resolve. It has neither `*` nor networks.
    HostList byName = {};
    /// Tests replace it.
    std::function<QList<QHostAddress>(const QString &)> lookUp = addressesOf;
    /// Without them, a failed lookup would send calls for an excepted network to the proxy.
    std::unique_ptr<LastAddresses> lastAddresses = std::make_unique<LastAddresses>();
};

/// How a call reaches its host.
struct ProxyRoute
{
    enum class Kind { Direct, Tunnel, Refused };

    Kind kind = Kind::Direct;
    /// Where the tunnel ends: the checked address, or the host's name.
    QString target = {};
    /// The proxy gets an address only because `Proxy::byName` lacks the host.
    bool hidesName = false;
};

/// Looks up `host`, which may block. Exceptions and the metadata services of clouds are called
/// directly, and the caller applies `rules` to these connections.
[[nodiscard]] ProxyRoute proxyRouteTo(const QString &host, const Proxy &proxy,
                                      const NetworkRules &rules);

/// Returns null if SB_OUTBOUND_PROXY is not set or wrong.
[[nodiscard]] std::shared_ptr<const Proxy> readProxy(process::SettingSource &settings);

/// Sets the proxy for the whole process, so that no client can miss it. Null means none.
/// Thread-safe.
void useProxy(std::shared_ptr<const Proxy> proxy);
[[nodiscard]] std::shared_ptr<const Proxy> proxyInUse();

} // namespace sb::outbound
