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
    /// Lowercase. A name also matches all its subdomains, and `*` matches all hosts.
    QStringList names = {};
    std::vector<Network> networks = {};
};

struct Proxy
{
    /// IPv6 addresses have no brackets.
    QString host = {};
    quint16 port = 0;
    /// The value of the Proxy-Authorization header. Empty if no username is configured.
    core::SecretBytes authorization = {};
    /// Hosts that are called directly, without the proxy.
    HostList exceptions = {};
    /// Hosts whose names the operator lets the proxy resolve. This list never contains `*` or
    /// networks.
    HostList byName = {};
    /// The resolver, which tests can replace.
    std::function<QList<QHostAddress>(const QString &)> lookUp = addressesOf;
    /// The fallback for failed lookups. Without it, such a failure would send calls for a network
    /// in `exceptions` to the proxy.
    std::unique_ptr<LastAddresses> lastAddresses = std::make_unique<LastAddresses>();
};

/// How a call reaches its host.
struct ProxyRoute
{
    enum class Kind { Direct, Tunnel, Refused };

    Kind kind = Kind::Direct;
    /// Where the tunnel ends: the checked address, or the host's name.
    QString target = {};
    /// True if the proxy is given an address only because the host isn't in `Proxy::byName`.
    bool hidesName = false;
};

/// Decides how to reach `host`. This involves a DNS lookup, so it may block. Hosts in `exceptions`
/// and cloud metadata services are called directly, and the caller must apply `rules` to those
/// connections.
[[nodiscard]] ProxyRoute proxyRouteTo(const QString &host, const Proxy &proxy,
                                      const NetworkRules &rules);

/// Reads the proxy settings. Returns null if SB_OUTBOUND_PROXY is unset or invalid.
[[nodiscard]] std::shared_ptr<const Proxy> readProxy(process::SettingSource &settings);

/// Sets the proxy for the whole process, so that every client uses it. Pass null for no proxy.
/// Thread-safe.
void useProxy(std::shared_ptr<const Proxy> proxy);
[[nodiscard]] std::shared_ptr<const Proxy> proxyInUse();

} // namespace sb::outbound
