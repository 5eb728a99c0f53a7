// A small HTTP/1.1 server on loopback, for one agent under test.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QJsonObject>
#include <QObject>
#include <QTcpServer>

class QTcpSocket;

namespace sb::cli::conformance {

struct PlainRequest
{
    QByteArray method = {};
    QByteArray target = {};
    /// Names are in lower case.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArray body = {};

    /// Returns an empty value for a missing header.
    [[nodiscard]] QByteArray header(QByteArrayView lowerCaseName) const;
};

struct PlainResponse
{
    int status = 200;
    /// Not sent with status 204.
    QJsonObject body = {};
    int retryAfterSeconds = 0;
    /// Closes the connection instead of responding.
    bool isCut = false;
};

/// Input that isn't valid HTTP or is larger than 8 MiB reaches the handler as a request without a
/// method. The connection is closed after the response.
class HttpListener : public QObject
{
public:
    using Handler = std::function<PlainResponse(const PlainRequest &)>;

    explicit HttpListener(Handler handler);

    /// Listens on a free port of 127.0.0.1. Returns 0 if there is none.
    [[nodiscard]] quint16 listen();

private:
    void serve(QTcpSocket *socket);

    Handler m_handler;
    QTcpServer m_server;
};

} // namespace sb::cli::conformance
