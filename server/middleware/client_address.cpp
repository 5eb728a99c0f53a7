#include "server/middleware/client_address.h"

#include <algorithm>

#include <QStringList>

namespace sb::middleware {

using namespace Qt::StringLiterals;

namespace {

bool isTrusted(const QHostAddress &address, const TrustedProxies &trusted)
{
    return std::any_of(trusted.networks.begin(), trusted.networks.end(),
                       [&](const auto &network) { return address.isInSubnet(network); });
}

/// Accepts `192.0.2.1`, `192.0.2.1:4711`, `2001:db8::1` and `[2001:db8::1]:4711`. Returns a null
/// address for other text.
QHostAddress addressFrom(QString text)
{
    if (text.startsWith(u'['))
        text = text.mid(1).section(u']', 0, 0);
    else if (text.count(u':') == 1)
        text = text.section(u':', 0, 0);
    const QHostAddress address(text);
    bool isMapped = false;
    const quint32 v4 = address.toIPv4Address(&isMapped);
    return isMapped ? QHostAddress(v4) : address;
}

/// Returns the node in one element of a `Forwarded` header (RFC 7239), or an empty string.
QString forwardedNode(const QString &element)
{
    for (const QString &pair : element.split(u';')) {
        if (!pair.trimmed().startsWith("for="_L1, Qt::CaseInsensitive))
            continue;
        const QString node = pair.trimmed().mid(4);
        const bool isQuoted = node.size() >= 2 && node.startsWith(u'"') && node.endsWith(u'"');
        return isQuoted ? node.sliced(1, node.size() - 2) : node;
    }
    return {};
}

/// Returns one node for each proxy, in the order in which the proxies added them.
QStringList nodesOf(const http::Request &request, ProxyHeader header)
{
    const bool isForwarded = header == ProxyHeader::Forwarded;
    const QByteArrayView wanted = isForwarded ? "forwarded" : "x-forwarded-for";
    QStringList nodes;
    // Read every occurrence of the header, because the client may have sent its own before the
    // proxy's.
    for (const auto &[name, value] : request.headers) {
        if (name != wanted)
            continue;
        for (const QString &element : QString::fromLatin1(value).split(u','))
            nodes += isForwarded ? forwardedNode(element) : element;
    }
    return nodes;
}

} // namespace

QString clientAddress(const http::Request &request, const TrustedProxies &trusted)
{
    const QStringList nodes = nodesOf(request, trusted.header);
    if (nodes.isEmpty())
        return request.call.peerAddress;
    QHostAddress last(request.call.peerAddress);
    if (!isTrusted(last, trusted))
        return request.call.peerAddress;
    for (auto node = nodes.crbegin(); node != nodes.crend(); ++node) {
        const QHostAddress address = addressFrom(node->trimmed());
        if (address.isNull())
            break;
        last = address;
        if (!isTrusted(address, trusted))
            break;
    }
    return last.toString();
}

} // namespace sb::middleware
