// HTTPS client. TLS is always verified, redirects are not followed, and time and size are limited.
// NetworkRules decide which addresses it may reach, directly or through the proxy of proxy.h.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/network_rules.h"

#include <chrono>
#include <memory>
#include <optional>
#include <stop_token>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QUrl>

namespace sb::outbound {

using Headers = std::vector<std::pair<QByteArray, QByteArray>>;

struct HttpsRequest
{
    /// `https` with a host, without a user name or password.
    QUrl url = {};
    Headers headers = {};
    /// PEM certificates that replace the system's root certificates. Empty means the system's.
    QByteArray caPem = {};
    /// The name of the setting that `caPem` came from, for the error message about an unknown
    /// issuer.
    QString caSetting = {};
    /// Server name for TLS, which the certificate must match. Empty means the URL's host.
    QString tlsServerName = {};
    /// Limit for the whole call, from the DNS lookup to the last byte of the response.
    std::chrono::milliseconds timeout{10'000};
    /// Largest response body in bytes. A larger one is rejected while it is received.
    qint64 maxResponseSize = 1024 * 1024;
    /// When false, the call ends after the response headers.
    bool wantsBody = true;
    /// Aborts the call.
    std::stop_token stop = {};
    /// Also allows `http`, for services on this machine that the operator configured.
    bool mayBePlain = false;
    /// Bypasses the proxy, for services whose response depends on which machine is asking.
    bool isDirect = false;
};

struct HttpsResponse
{
    int status = 0;
    /// Header names are in lower case.
    Headers headers = {};
    QByteArray body = {};

    [[nodiscard]] std::optional<QByteArray> header(QByteArrayView lowerCaseName) const;
};

/// Whether connections are kept open and reused.
enum class Connections { Fresh, Kept };

/// Closes the kept connections of all clients in this process that have been unused for this long.
void closeConnectionsIdleFor(std::chrono::milliseconds time);

class CurlPool;

/// Blocks the caller. Safe for concurrent use from any thread.
class HttpsClient
{
public:
    explicit HttpsClient(NetworkRules rules, Connections connections = Connections::Fresh);

    /// Returns the response for every status, including redirects, which are not followed. Returns
    /// InvalidValue for a URL or an address that is not allowed, and PayloadTooLarge for a response
    /// that is too large. Returns Unavailable with the reason for DNS, connection, TLS and timeout
    /// errors.
    [[nodiscard]] core::Result<HttpsResponse> get(const HttpsRequest &request) const;
    [[nodiscard]] core::Result<HttpsResponse> post(const HttpsRequest &request,
                                                   const QByteArray &body) const;
    [[nodiscard]] core::Result<HttpsResponse> put(const HttpsRequest &request,
                                                  const QByteArray &body) const;
    /// Sends DELETE.
    [[nodiscard]] core::Result<HttpsResponse> remove(const HttpsRequest &request) const;

private:
    [[nodiscard]] core::Result<HttpsResponse> send(const char *method, const HttpsRequest &request,
                                                   const QByteArray *body) const;

    NetworkRules m_rules;
    /// Idle handles with their open connections. Null when connections are not kept.
    std::shared_ptr<CurlPool> m_pool;
};

/// Checks that this client accepts the URL, and fails with the reason if it doesn't. The host's IP
/// address isn't checked until the client connects.
[[nodiscard]] core::Result<void> checkHttpsUrl(const QUrl &url);

} // namespace sb::outbound
