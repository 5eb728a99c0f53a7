#include "shared/outbound/https_client.h"

#include "shared/core/version.h"
#include "shared/outbound/curl_pool.h"
#include "shared/outbound/proxy.h"

#include <algorithm>
#include <array>
#include <openssl/x509_vfy.h>
#include <sys/socket.h>
#include <unistd.h>

#include <QDeadlineTimer>

namespace sb::outbound {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qsizetype largestHead = 64 * 1024;
const QByteArray userAgent = QByteArray("secret-broker/") + core::version;

/// State of one call, shared with the libcurl callbacks.
struct Exchange
{
    const NetworkRules &rules;
    const HttpsRequest &request;
    /// True if the socket connects to the proxy. The rules have then already been applied to the
    /// tunnel's target.
    bool isTunnel = false;
    HttpsResponse response = {};
    qsizetype headSize = 0;
    bool isTooLarge = false;
    /// These record whether the rules refused or allowed any address. Both can be true, because a
    /// host name can resolve to several addresses.
    bool isRefused = false;
    bool isAllowed = false;
};

/// Applies the network rules. libcurl calls this for each resolved address just before it connects,
/// whereas checking an earlier DNS lookup would be open to DNS rebinding.
curl_socket_t openSocket(void *context, curlsocktype, curl_sockaddr *address)
{
    auto &exchange = *static_cast<Exchange *>(context);
    const QHostAddress peer(&address->addr);
    if (!exchange.isTunnel && !exchange.rules.mayReach(peer)) {
        exchange.isRefused = true;
        return CURL_SOCKET_BAD;
    }
    exchange.isAllowed = true;
    return ::socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

std::size_t takeBody(const char *data, std::size_t, std::size_t size, void *context)
{
    auto &exchange = *static_cast<Exchange *>(context);
    if (!exchange.request.wantsBody)
        return 0;
    if (exchange.response.body.size() + static_cast<qint64>(size) >
        exchange.request.maxResponseSize) {
        exchange.isTooLarge = true;
        return 0;
    }
    exchange.response.body.append(data, static_cast<qsizetype>(size));
    return size;
}

std::size_t takeHeader(const char *data, std::size_t, std::size_t size, void *context)
{
    auto &exchange = *static_cast<Exchange *>(context);
    exchange.headSize += static_cast<qsizetype>(size);
    if (exchange.headSize > largestHead) {
        exchange.isTooLarge = true;
        return 0;
    }
    const QByteArrayView line(data, static_cast<qsizetype>(size));
    // A new status line starts a new response, so discard the headers of an interim response (100).
    if (line.startsWith("HTTP/"))
        exchange.response.headers.clear();
    const qsizetype colon = line.indexOf(':');
    if (colon > 0)
        exchange.response.headers.emplace_back(line.first(colon).toByteArray().toLower(),
                                               line.sliced(colon + 1).toByteArray().trimmed());
    return size;
}

int mustStopExchange(void *context, curl_off_t, curl_off_t, curl_off_t, curl_off_t)
{
    return static_cast<Exchange *>(context)->request.stop.stop_requested() ? 1 : 0;
}

void observe(CURL *curl, Exchange &exchange)
{
    curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, openSocket);
    curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, takeBody);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, takeHeader);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, mustStopExchange);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
}

/// libcurl derives both the host to connect to and the TLS server name from the URL. When a request
/// sets its own server name, the URL contains that name. `connectTo` then redirects the connection
/// to the real host. In the same way, it makes a tunnel end at the checked address.
struct Destination
{
    QByteArray url = {};
    /// `::host:`, or empty when the URL names the host to connect to.
    QByteArray connectTo = {};
};

Destination destinationOf(const HttpsRequest &request, const ProxyRoute &route)
{
    const bool isTunnel = route.kind == ProxyRoute::Kind::Tunnel;
    if (request.tlsServerName.isEmpty() && !isTunnel)
        return {.url = request.url.toEncoded(QUrl::RemoveFragment)};
    QUrl named = request.url;
    if (!request.tlsServerName.isEmpty())
        named.setHost(request.tlsServerName);
    QString host = isTunnel ? route.target : request.url.host(QUrl::FullyEncoded);
    if (host.contains(u':') && !host.startsWith(u'['))
        host = u'[' + host + u']';
    return {.url = named.toEncoded(QUrl::RemoveFragment),
            .connectTo = "::" + host.toLatin1() + ':'};
}

/// Configures the handle to tunnel through the proxy. Returns the proxy headers, which must stay
/// alive until the call ends.
CurlList tunnelThrough(CURL *curl, const Proxy &proxy)
{
    const QString host = proxy.host.contains(u':') ? u'[' + proxy.host + u']' : proxy.host;
    const QByteArray url = "http://" + host.toLatin1() + ':' + QByteArray::number(proxy.port);
    CurlList lines;
    if (!proxy.authorization.isEmpty())
        append(lines, "Proxy-Authorization: " + viewOf(proxy.authorization).toByteArray());
    curl_easy_setopt(curl, CURLOPT_PROXY, url.constData());
    curl_easy_setopt(curl, CURLOPT_NOPROXY, "");
    curl_easy_setopt(curl, CURLOPT_HTTPPROXYTUNNEL, 1L);
    curl_easy_setopt(curl, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    curl_easy_setopt(curl, CURLOPT_PROXYHEADER, lines.get());
    return lines;
}

/// The Host header must name the URL's host, even when the certificate has another name.
QByteArray hostLine(const QUrl &url)
{
    return "Host: " + url.authority(QUrl::FullyEncoded).toLatin1();
}

bool isClean(const QByteArray &text)
{
    return std::none_of(text.begin(), text.end(),
                        [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

Result<CurlList> headerLines(const Headers &headers)
{
    CurlList lines;
    // Without this, libcurl waits one second for a 100 response before it sends a larger body.
    append(lines, "Expect:");
    for (const auto &[name, value] : headers) {
        if (!isClean(name) || !isClean(value))
            return failure(ErrorCode::InvalidValue, u"A header contains a line break."_s);
        append(lines, name + ": " + value);
    }
    return lines;
}

core::Failure notPublic()
{
    return failure(
        ErrorCode::InvalidValue,
        u"This host does not have a public address. Add its network to SB_OUTBOUND_ALLOW."_s);
}

bool hasUnknownIssuer(CURL *curl)
{
    long result = X509_V_OK;
    curl_easy_getinfo(curl, CURLINFO_SSL_VERIFYRESULT, &result);
    return result == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
           result == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT ||
           result == X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT ||
           result == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN;
}

QString tunnelFault(CURL *curl, const QString &host, const ProxyRoute &route, const QString &reason)
{
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_HTTP_CONNECTCODE, &status);
    if (status == 401 || status == 407)
        return u"The proxy rejected the login. Check the username and password in "
               u"SB_OUTBOUND_PROXY. Only Basic authentication is supported, not NTLM or Kerberos"_s;
    if (status < 300)
        return u"Via the proxy in SB_OUTBOUND_PROXY: "_s + reason;
    const QString advice =
        route.hidesName
            ? u"If the proxy allows hosts by name, add %1 to SB_OUTBOUND_PROXY_NAMES. Otherwise, "
              u"allow the address on the proxy, or add the host to SB_OUTBOUND_NO_PROXY"_s.arg(host)
            : u"Allow the host on the proxy, or add it to SB_OUTBOUND_NO_PROXY"_s;
    return u"The proxy in SB_OUTBOUND_PROXY did not open a tunnel to %1 (status %2). %3"_s.arg(
        route.target, QString::number(status), advice);
}

core::Failure errorTextOf(CURL *curl, const Exchange &exchange, const ProxyRoute &route,
                          QString reason)
{
    if (exchange.isRefused && !exchange.isAllowed)
        return notPublic();
    if (exchange.isTooLarge)
        return failure(ErrorCode::PayloadTooLarge, u"The response is too large."_s);
    const HttpsRequest &request = exchange.request;
    if (!request.caSetting.isEmpty() && hasUnknownIssuer(curl))
        reason =
            u"The certificate for %1 is not trusted. Provide its issuer's certificate in %2"_s.arg(
                request.url.host(), request.caSetting);
    return failure(ErrorCode::Unavailable,
                   exchange.isTunnel ? tunnelFault(curl, request.url.host(), route, reason)
                                     : reason);
}

} // namespace

std::optional<QByteArray> HttpsResponse::header(QByteArrayView lowerCaseName) const
{
    for (const auto &[name, value] : headers) {
        if (name == lowerCaseName)
            return value;
    }
    return std::nullopt;
}

Result<void> checkHttpsUrl(const QUrl &url)
{
    if (!url.isValid() || url.scheme() != "https"_L1 || url.host().isEmpty())
        return failure(ErrorCode::InvalidValue, u"must be an https URL"_s);
    if (!url.userInfo().isEmpty())
        return failure(ErrorCode::InvalidValue, u"must not contain a username or password"_s);
    return {};
}

void closeConnectionsIdleFor(std::chrono::milliseconds time)
{
    CurlPool::closeAllIdleFor(time);
}

HttpsClient::HttpsClient(NetworkRules rules, Connections connections)
    : m_rules(std::move(rules)),
      m_pool(connections == Connections::Kept ? std::make_shared<CurlPool>() : nullptr)
{}

Result<HttpsResponse> HttpsClient::get(const HttpsRequest &request) const
{
    return send("GET", request, nullptr);
}

Result<HttpsResponse> HttpsClient::post(const HttpsRequest &request, const QByteArray &body) const
{
    return send("POST", request, &body);
}

Result<HttpsResponse> HttpsClient::put(const HttpsRequest &request, const QByteArray &body) const
{
    return send("PUT", request, &body);
}

Result<HttpsResponse> HttpsClient::remove(const HttpsRequest &request) const
{
    // Pass an empty body, because send() makes a GET if there is none.
    const QByteArray empty;
    return send("DELETE", request, &empty);
}

Result<HttpsResponse> HttpsClient::send(const char *method, const HttpsRequest &request,
                                        const QByteArray *body) const
{
    const bool isPlain = request.mayBePlain && request.url.scheme() == "http"_L1;
    if (const auto fit = checkHttpsUrl(request.url); !isPlain && !fit)
        return failure(fit);
    auto lines = headerLines(request.headers);
    if (!lines)
        return failure(lines);
    const QDeadlineTimer deadline(request.timeout);
    const auto proxy = request.isDirect ? nullptr : proxyInUse();
    const ProxyRoute route =
        proxy ? proxyRouteTo(request.url.host(QUrl::FullyEncoded), *proxy, m_rules) : ProxyRoute();
    if (route.kind == ProxyRoute::Kind::Refused)
        return notPublic();
    const Destination destination = destinationOf(request, route);
    CurlList connectTo;
    if (!destination.connectTo.isEmpty())
        append(connectTo, destination.connectTo);
    if (!request.tlsServerName.isEmpty())
        append(*lines, hostLine(request.url));
    Exchange exchange{
        .rules = m_rules, .request = request, .isTunnel = route.kind == ProxyRoute::Kind::Tunnel};
    CurlHandle handle = m_pool ? m_pool->take(request.caPem) : makeCurlHandle(request.caPem);
    CURL *curl = handle.get();
    observe(curl, exchange);
    const CurlList proxyLines = exchange.isTunnel ? tunnelThrough(curl, *proxy) : nullptr;
    std::array<char, CURL_ERROR_SIZE> detail{};
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, detail.data());
    curl_easy_setopt(curl, CURLOPT_URL, destination.url.constData());
    if (connectTo)
        curl_easy_setopt(curl, CURLOPT_CONNECT_TO, connectTo.get());
    curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, isPlain ? "http" : "https");
    curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    // Use at least 1 ms, because libcurl treats 0 as no limit.
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS,
                     std::max(1L, static_cast<long>(deadline.remainingTime())));
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, lines->get());
    // Some firewalls reject requests without a User-Agent.
    curl_easy_setopt(curl, CURLOPT_USERAGENT, userAgent.constData());
    if (body) {
        curl_easy_setopt(curl, CURLOPT_POST, 1L);
        curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, method);
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body->size()));
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body->constData());
    }
    const CURLcode code = curl_easy_perform(curl);
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    // Unset the error buffer, because it lives on this stack frame and the handle may be reused.
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, nullptr);
    constexpr long firstFinalStatus = 200;
    const bool isHeadEnough = !request.wantsBody && status >= firstFinalStatus;
    if (code != CURLE_OK && !isHeadEnough)
        return errorTextOf(curl, exchange, route,
                           QString::fromUtf8(detail[0] ? detail.data() : curl_easy_strerror(code)));
    if (m_pool && code == CURLE_OK)
        m_pool->putBack(std::move(handle));
    exchange.response.status = static_cast<int>(status);
    return std::move(exchange.response);
}

} // namespace sb::outbound
