#include "server/platform/http/api_server.h"

#include "server/platform/http/client_connection.h"

#include <QHttpServerRequest>
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
#include <QHttpHeaders>
#endif

namespace sb::http {

namespace {

using Status = QHttpServerResponder::StatusCode;

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)

QHttpHeaders asQt(const Headers &headers)
{
    QHttpHeaders made;
    for (const auto &[name, value] : headers)
        made.append(name, value);
    return made;
}

/// Makes Qt write no body and no Content-Length.
class NoBody final : public QIODevice
{
public:
    [[nodiscard]] bool isSequential() const override { return true; }

protected:
    qint64 readData(char *, qint64) override { return 0; }

    qint64 writeData(const char *, qint64) override { return -1; }
};

#endif

} // namespace

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)

bool ApiServer::handleRequest(const QHttpServerRequest &request, QHttpServerResponder &responder)
{
    ClientConnection::latest()->take(std::move(responder), request.body());
    return true;
}

void ApiServer::write(QHttpServerResponder &responder, int status, const Headers &headers,
                      const QByteArray &body)
{
    responder.write(body, asQt(headers), Status(status));
}

void ApiServer::writeHead(QHttpServerResponder &responder, int status, const Headers &headers)
{
    responder.write(new NoBody, asQt(headers), Status(status));
}

#else

bool ApiServer::handleRequest(const QHttpServerRequest &request, QTcpSocket *socket)
{
    ClientConnection::latest()->take(makeResponder(request, socket), request.body());
    return true;
}

void ApiServer::write(QHttpServerResponder &responder, int status, const Headers &headers,
                      const QByteArray &body)
{
    Headers all = headers;
    all.emplace_back("Content-Length", QByteArray::number(body.size()));
    writeHead(responder, status, all);
    responder.writeBody(body);
}

void ApiServer::writeHead(QHttpServerResponder &responder, int status, const Headers &headers)
{
    responder.writeStatusLine(Status(status));
    for (const auto &[name, value] : headers)
        responder.writeHeader(name, value);
    // Ends the head.
    responder.writeBody(QByteArray());
}

#endif

} // namespace sb::http
