#include "shared/outbound/proxy.h"

#include "shared/core/domain_list.h"
#include "shared/core/wording.h"
#include "shared/process/setting_source.h"

#include <algorithm>
#include <mutex>

#include <QUrl>

namespace sb::outbound {

using namespace Qt::StringLiterals;

namespace {

std::mutex proxyMutex;
std::shared_ptr<const Proxy> proxyOfProcess;

/// Adds a name, an address or a network. Returns false if `entry` is none of them.
bool addHost(HostList &list, const QString &entry)
{
    if (const Network network = QHostAddress::parseSubnet(entry); !network.first.isNull())
        list.networks.push_back(network);
    else if (const QString domain = core::domainOfEntry(entry); !domain.isEmpty())
        list.names.append(domain);
    else
        return false;
    return true;
}

/// Cloud metadata services. They always bypass the proxy, because they would otherwise return the
/// credentials of the proxy's machine.
const HostList &metadataServices()
{
    static const HostList services = [] {
        HostList list;
        // Most clouds use link-local addresses. The other entries are for AWS, Google, Azure,
        // Alibaba and Oracle.
        for (const char *entry :
             {"169.254.0.0/16", "fe80::/10", "fd00:ec2::/32", "instance-data",
              "instance-data.ec2.internal", "fd20:ce::254", "metadata", "metadata.google.internal",
              "metadata.goog", "168.63.129.16", "100.100.100.200", "192.0.0.192"})
            addHost(list, QString::fromLatin1(entry));
        return list;
    }();
    return services;
}

bool hasName(const HostList &list, const QString &name)
{
    return core::isInDomains(name, list.names);
}

QStringList hostsOfSetting(process::SettingSource &settings, const QString &name)
{
    return core::entriesOfHostList(settings.text(name).value_or(QString()));
}

HostList exceptionsFrom(process::SettingSource &settings)
{
    const QString name = u"SB_OUTBOUND_NO_PROXY"_s;
    HostList list;
    for (const QString &entry : hostsOfSetting(settings, name)) {
        if (!addHost(list, entry))
            settings.addMalformed(name, u"must be a list of host names, addresses or networks "
                                        u"without ports, such as example.org,10.0.0.0/8, not "_s +
                                            core::quoted(entry));
    }
    return list;
}

HostList proxyNamesFrom(process::SettingSource &settings)
{
    const QString name = u"SB_OUTBOUND_PROXY_NAMES"_s;
    HostList list;
    for (const QString &entry : hostsOfSetting(settings, name)) {
        HostList one;
        // Reject `*`, because a user's own name server could then give the proxy a different
        // address than it gave us.
        if (addHost(one, entry) && one.networks.empty() && !one.names.contains("*"_L1))
            list.names += one.names;
        else
            settings.addMalformed(name,
                                  u"must be a list of host or domain names without ports, such "
                                  u"as hooks.slack.com,example.org, not "_s +
                                      core::quoted(entry));
    }
    return list;
}

} // namespace

ProxyRoute proxyRouteTo(const QString &host, const Proxy &proxy, const NetworkRules &rules)
{
    // Strip trailing dots, because proxies ignore them, even after an IP address.
    QString name = host.toLower();
    while (name.endsWith(u'.'))
        name.chop(1);
    if (hasName(proxy.exceptions, name) || hasName(metadataServices(), name))
        return {};
    const QHostAddress literal(name);
    QList<QHostAddress> addresses =
        literal.isNull() ? proxy.lastAddresses->after(host, proxy.lookUp(host)) : QList{literal};
    if (addresses.isEmpty())
        return {.kind = ProxyRoute::Kind::Tunnel, .target = host};
    if (std::any_of(addresses.begin(), addresses.end(), [&](const QHostAddress &address) {
            return isInNetworks(address, proxy.exceptions.networks) ||
                   isInNetworks(address, metadataServices().networks);
        }))
        return {};
    const qsizetype forbidden =
        addresses.removeIf([&](const QHostAddress &address) { return !rules.mayReach(address); });
    // Given a name, the proxy resolves it again and may pick any of its addresses. So we only pass
    // the name if the rules allow all of them, and the operator has listed it.
    const bool mayGoByName = literal.isNull() && forbidden == 0;
    if (mayGoByName && hasName(proxy.byName, name))
        return {.kind = ProxyRoute::Kind::Tunnel, .target = host};
    if (addresses.isEmpty())
        return {.kind = ProxyRoute::Kind::Refused};
    // Prefer IPv4, because many proxies don't support IPv6.
    const auto ipv4 = std::find_if(addresses.begin(), addresses.end(), [](const auto &address) {
        return address.protocol() == QAbstractSocket::IPv4Protocol;
    });
    return {.kind = ProxyRoute::Kind::Tunnel,
            .target = (ipv4 == addresses.end() ? addresses.first() : *ipv4).toString(),
            .hidesName = mayGoByName};
}

std::shared_ptr<const Proxy> readProxy(process::SettingSource &settings)
{
    constexpr int httpPort = 80;
    const QString name = u"SB_OUTBOUND_PROXY"_s;
    auto proxy = std::make_shared<Proxy>();
    proxy->exceptions = exceptionsFrom(settings);
    proxy->byName = proxyNamesFrom(settings);
    const QString text = core::toText(settings.secret(name)).trimmed();
    if (text.isEmpty())
        return nullptr;
    const QUrl url(text.contains("://"_L1) ? text : u"http://"_s + text, QUrl::StrictMode);
    if (!url.isValid() || url.scheme() != "http"_L1 || url.host().isEmpty() ||
        url.path().size() > 1 || url.hasQuery() || url.hasFragment()) {
        settings.addMalformed(
            name, u"must be in the form http://HOST:PORT or http://USER:PASSWORD@HOST:PORT. "
                  u"Percent-encode the username and password (for example, %40 for @)"_s);
        return nullptr;
    }
    proxy->host = url.host(QUrl::FullyEncoded);
    proxy->port = static_cast<quint16>(url.port(httpPort));
    if (!url.userInfo().isEmpty()) {
        const QString login = url.userName() + u':' + url.password();
        QByteArray value = "Basic " + login.toUtf8().toBase64();
        proxy->authorization = core::SecretBytes::takeFrom(value);
    }
    // Bypass a remote proxy for local addresses, because it would reach its own machine instead of
    // ours, and couldn't reach services in this pod's cluster.
    if (proxy->host != "localhost"_L1 && !QHostAddress(proxy->host).isLoopback()) {
        for (const QString &entry :
             {u"localhost"_s, u"127.0.0.0/8"_s, u"0.0.0.0/8"_s, u"::/127"_s,
              settings.text(u"KUBERNETES_SERVICE_HOST"_s).value_or(QString())})
            addHost(proxy->exceptions, entry);
    }
    return proxy;
}

void useProxy(std::shared_ptr<const Proxy> proxy)
{
    const std::lock_guard lock(proxyMutex);
    proxyOfProcess = std::move(proxy);
}

std::shared_ptr<const Proxy> proxyInUse()
{
    const std::lock_guard lock(proxyMutex);
    return proxyOfProcess;
}

} // namespace sb::outbound
