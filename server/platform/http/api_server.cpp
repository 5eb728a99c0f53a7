#include "server/platform/http/api_server.h"

#include "server/platform/http/client_connection.h"
#include "server/platform/http/error_mapping.h"

#include <algorithm>

#include <QHttpServerRequest>
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
#include <QHttpHeaders>
#endif
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
#include <QHttpServerConfiguration>
#endif

namespace sb::http {

QByteArray headBytes(int status, const Headers &headers)
{
    QByteArray bytes =
        "HTTP/1.1 " + QByteArray::number(status) + ' ' + reasonPhrase(status) + "\r\n";
    for (const auto &[name, value] : headers)
        bytes += name + ": " + value + "\r\n";
    return bytes + "\r\n";
}

ApiServer::ApiServer([[maybe_unused]] std::chrono::milliseconds idle)
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    QHttpServerConfiguration settings;
    // By default, Qt closes an idle connection after 15 s, and announces that time to clients in a
    // header. Qt also treats a connection as idle once we've rejected its request, so this timeout
    // can cut `maxLinger` short.
    settings.setKeepAliveTimeout(std::chrono::ceil<std::chrono::seconds>(idle));
#if QT_VERSION >= QT_VERSION_CHECK(6, 11, 0)
    // Disable Qt's body limit, because ClientConnection enforces a limit per route, with a helpful
    // error. Qt's limits for the head are higher than those in limits.h.
    settings.setMaximumBodySize(-1);
#endif
    setConfiguration(settings);
#endif
}

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)

bool ApiServer::handleRequest(const QHttpServerRequest &request, QHttpServerResponder &responder)
{
    ClientConnection::latest()->take(std::move(responder), request.body());
    return true;
}

void ApiServer::write(QHttpServerResponder &responder, QIODevice &socket, int status,
                      Headers headers, const QByteArray &body)
{
    // Write `Connection: close` responses ourselves, because newer Qt versions decide whether to
    // keep the connection based only on the request. They would contradict this header with
    // `Connection: keep-alive`, or close the socket before the client has stopped sending.
    if (std::ranges::contains(headers, Headers::value_type("Connection", "close"))) {
        headers.emplace_back("Content-Length", QByteArray::number(body.size()));
        socket.write(headBytes(status, headers));
        socket.write(body);
        return;
    }
    QHttpHeaders qtHeaders;
    for (const auto &[name, value] : headers)
        qtHeaders.append(name, value);
    responder.write(body, qtHeaders, QHttpServerResponder::StatusCode(status));
}

// Writes directly to the socket, because every function of the responder would also add body
// framing, either a length or chunks.
void ApiServer::writeHead(QHttpServerResponder &, QIODevice &socket, int status,
                          const Headers &headers)
{
    socket.write(headBytes(status, headers));
}

#else

bool ApiServer::handleRequest(const QHttpServerRequest &request, QTcpSocket *socket)
{
    ClientConnection::latest()->take(makeResponder(request, socket), request.body());
    return true;
}

void ApiServer::write(QHttpServerResponder &responder, QIODevice &socket, int status,
                      Headers headers, const QByteArray &body)
{
    headers.emplace_back("Content-Length", QByteArray::number(body.size()));
    writeHead(responder, socket, status, headers);
    responder.writeBody(body);
}

void ApiServer::writeHead(QHttpServerResponder &responder, QIODevice &, int status,
                          const Headers &headers)
{
    responder.writeStatusLine(QHttpServerResponder::StatusCode(status));
    for (const auto &[name, value] : headers)
        responder.writeHeader(name, value);
    // Ends the head.
    responder.writeBody(QByteArray());
}

#endif

} // namespace sb::http
