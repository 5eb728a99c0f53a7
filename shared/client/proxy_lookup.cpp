#include "shared/client/proxy_lookup.h"

#include "shared/client/http_client.h"
#include "shared/core/domain_list.h"

#include <mutex>

#include <QHash>
#include <QNetworkProxyFactory>
#include <QThread>

namespace sb::client {

namespace {

/// Lookup results by scheme, host and port.
struct KnownProxies
{
    std::mutex mutex = {};
    QHash<QUrl, QList<QNetworkProxy>> byServer = {};
};

KnownProxies &known()
{
    static KnownProxies all;
    return all;
}

QUrl serverOf(const QUrl &url)
{
    return url.adjusted(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery |
                        QUrl::RemoveFragment);
}

/// True for this machine and for hosts that `no_proxy` matches. The system reads `no_proxy` too,
/// including ports and networks, but it may ignore `*`, and hosts under a domain that is listed
/// without a leading dot.
bool needsNoProxy(const QString &host)
{
    QStringList domains = core::entriesOfHostList(qEnvironmentVariable("no_proxy") + u',' +
                                                  qEnvironmentVariable("NO_PROXY"));
    for (QString &entry : domains)
        entry = core::domainOfEntry(entry);
    return isThisMachine(host) ||
           core::isInDomains(host.endsWith(u'.') ? host.chopped(1) : host, domains);
}

} // namespace

void lookUpProxies(const QUrl &server, QObject *context, const std::function<void()> &done)
{
    if (needsNoProxy(server.host()))
        return done();
    QThread *thread = QThread::create([server = serverOf(server)] {
        const auto found = QNetworkProxyFactory::systemProxyForQuery(QNetworkProxyQuery(server));
        const std::scoped_lock lock(known().mutex);
        known().byServer.insert(server, found);
    });
    QObject::connect(thread, &QThread::finished, context, done);
    QObject::connect(thread, &QThread::finished, thread, &QObject::deleteLater);
    thread->start();
}

QList<QNetworkProxy> proxiesFor(const QNetworkProxyQuery &query)
{
    if (needsNoProxy(query.peerHostName()))
        return {QNetworkProxy::NoProxy};
    {
        const std::scoped_lock lock(known().mutex);
        const auto found = known().byServer.constFind(serverOf(query.url()));
        if (found != known().byServer.constEnd())
            return *found;
    }
    return QNetworkProxyFactory::systemProxyForQuery(query);
}

} // namespace sb::client
