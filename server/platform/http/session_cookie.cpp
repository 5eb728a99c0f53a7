#include "server/platform/http/session_cookie.h"

#include <QHostAddress>
#include <QUrl>

namespace sb::http {

using namespace Qt::StringLiterals;

namespace {

/// Returns whether the request is plain HTTP to this machine. In that case the cookie can't be
/// `Secure`, because some browsers reject such cookies over HTTP, even for localhost.
bool isPlainLoopback(const SessionCookie &cookie, const Request &request)
{
    if (cookie.isHttps)
        return false;
    const QString host =
        QUrl::fromEncoded("http://" + request.header("host").value_or(QByteArray())).host();
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

/// Returns the cookie's name and `=`. The `__Host-` prefix keeps other hosts in the domain from
/// setting the cookie.
QByteArray cookieStart(bool isPlain)
{
    return isPlain ? "sb="_ba : "__Host-sb="_ba;
}

} // namespace

std::optional<QByteArray> SessionCookie::tokenIn(const Request &request) const
{
    if (!isOn)
        return std::nullopt;
    // Check every Cookie header, because a proxy may forward each HTTP/2 cookie in a separate one.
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
    // Prefer the browser's own verdict, because a proxy may have changed the Host header.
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
