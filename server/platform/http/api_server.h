// Qt's HTTP server. It reads every request that a ClientConnection lets through, and writes the
// response. This is the only server code that depends on the Qt version.
#pragma once

#include <chrono>
#include <utility>
#include <vector>

#include <QAbstractHttpServer>
#include <QByteArray>
#include <QHttpServerResponder>

namespace sb::http {

using Headers = std::vector<std::pair<QByteArray, QByteArray>>;

/// Returns the status line and the headers, for a response that Qt's server cannot write.
[[nodiscard]] QByteArray headBytes(int status, const Headers &headers);

class ApiServer final : public QAbstractHttpServer
{
public:
    /// Qt 6.8 and later send `100 Continue` automatically.
    static constexpr bool sendsContinue = QT_VERSION >= QT_VERSION_CHECK(6, 8, 0);

    /// `idle` is how long a ClientConnection waits for the next request.
    explicit ApiServer(std::chrono::milliseconds idle);

    /// Writes a complete response. Adds its Content-Length.
    static void write(QHttpServerResponder &responder, QIODevice &socket, int status,
                      Headers headers, const QByteArray &body);
    /// Writes status and headers only.
    static void writeHead(QHttpServerResponder &responder, QIODevice &socket, int status,
                          const Headers &headers);

protected:
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    bool handleRequest(const QHttpServerRequest &request, QHttpServerResponder &responder) override;

    void missingHandler(const QHttpServerRequest &, QHttpServerResponder &) override
    {}
#else
    bool handleRequest(const QHttpServerRequest &request, QTcpSocket *socket) override;

    void missingHandler(const QHttpServerRequest &, QTcpSocket *) override
    {}
#endif
};

} // namespace sb::http
