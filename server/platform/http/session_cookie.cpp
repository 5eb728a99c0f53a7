#include "server/platform/http/session_cookie.h"

#include <QHostAddress>
#include <QUrl>

namespace sb::http {

using namespace Qt::StringLiterals;

namespace {

/// Some browsers refuse a cookie with `Secure` over HTTP, even from their own machine.
bool isPlainLoopback(const SessionCookie &cookie, const Request &request)
{
    if (cookie.isHttps)
        return false;
    const QString host =
        QUrl::fromEncoded("http://" + request.header("host").value_or(QByteArray())).host();
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

/// With the prefix, no other host of the domain can set the cookie.
QByteArray cookieStart(bool isPlain)
{
    return isPlain ? "sb="_ba : "__Host-sb="_ba;
}

} // namespace

std::optional<QByteArray> SessionCookie::tokenIn(const Request &request) const
{
    if (!isOn)
        return std::nullopt;
    // A proxy may pass on each cookie of HTTP/2 in a header of its own.
    for (const auto &[name, value] : request.headers) {
        if (name != "cookie")
            continue;
        const QByteArray start = cookieStart(isPlainLoopback(*this, request));
        for (const QByteArray &each : value.split(';')) {
            if (const QByteArray cookie = each.trimmed(); cookie.startsWith(start))
                return cookie.sliced(start.size());
        }
    }
    return std::nullopt;
}

bool SessionCookie::isFromOwnPage(const Request &request) const
{
    if (request.header("x-secret-broker") != "1"_ba)
        return false;
    // The browser knows best, because a proxy may have changed the header Host.
    if (const auto site = request.header("sec-fetch-site"))
        return *site == "same-origin";
    const auto origin = request.header("origin");
    if (!origin || (!publicOrigin.isEmpty() && *origin == publicOrigin))
        return true;
    const QByteArray scheme = isPlainLoopback(*this, request) ? "http://"_ba : "https://"_ba;
    return *origin == scheme + request.header("host").value_or(QByteArray());
}

void SessionCookie::set(Response &response, const Request &request, std::string_view token,
                        std::int64_t seconds) const
{
    const bool isPlain = isPlainLoopback(*this, request);
    QByteArray cookie = cookieStart(isPlain);
    cookie.append(token.data(), static_cast<qsizetype>(token.size()));
    cookie += "; Path=/; Max-Age=" + QByteArray::number(static_cast<qlonglong>(seconds)) +
              "; HttpOnly; SameSite=Strict" + (isPlain ? "" : "; Secure");
    response.headers.emplace_back("Set-Cookie", std::move(cookie));
}

QString ownPageRule()
{
    return u"Cookie authentication is only available to this server's own pages, which send the "
           u"“X-Secret-Broker: 1” header."_s;
}

} // namespace sb::http
