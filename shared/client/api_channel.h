// Calls one server's API with paths instead of URLs, and turns error statuses into ApiError.
// AgentApi and BrokerClient are built on it.
#pragma once

#include "shared/client/http_client.h"

namespace sb::client {

struct ApiCall
{
    QByteArray method = QByteArrayLiteral("GET");
    /// Output of contract::pathOf, with the query if there is one.
    QString path = {};
    HttpHeaders headers = {};
    QByteArray body = {};
    std::chrono::milliseconds timeout = std::chrono::seconds(30);
};

/// Ignores the body. ApiChannel has already checked that the response confirms the call.
[[nodiscard]] inline ApiResult<void> noContent(const HttpResponse &)
{
    return {};
}

class ApiChannel
{
public:
    /// `server` is scheme, host and port, plus a base path if a reverse proxy adds one. `client`
    /// must outlive this object.
    ApiChannel(HttpClient &client, const QUrl &server);

    /// Sends a call with its own X-Request-Id. The callback receives the server's 2xx responses,
    /// and an error for anything else (see errorIn() and isExpectedResponse()). `context` works as
    /// in HttpClient::send.
    void call(const ApiCall &call, QObject *context, HttpCallback callback) const;

private:
    HttpClient &m_client;
    QString m_base;
};

} // namespace sb::client
