#include "cli/conformance/http_listener.h"

#include <optional>

#include <QJsonDocument>
#include <QTcpSocket>

namespace sb::cli::conformance {

namespace {

constexpr qsizetype largestHead = 32 * 1024;
constexpr qsizetype largestBody = 8 * 1024 * 1024;
constexpr char bufferName[] = "buffer";

PlainRequest headFrom(const QByteArray &head)
{
    const QList<QByteArray> lines = head.split('\n');
    const QList<QByteArray> start = lines.first().trimmed().split(' ');
    PlainRequest request{.method = start.value(0), .target = start.value(1)};
    for (const QByteArray &line : lines.mid(1)) {
        const qsizetype colon = line.indexOf(':');
        if (colon > 0)
            request.headers.emplace_back(line.first(colon).toLower(),
                                         line.sliced(colon + 1).trimmed());
    }
    return request;
}

enum class Taken { Whole, Unfinished, Malformed };

/// Appends the next `length` bytes to `body` and advances `at`.
Taken takeBytes(const QByteArray &buffer, qsizetype &at, qsizetype length, QByteArray &body)
{
    if (length < 0 || body.size() + length > largestBody)
        return Taken::Malformed;
    if (buffer.size() < at + length)
        return Taken::Unfinished;
    body += buffer.mid(at, length);
    at += length;
    return Taken::Whole;
}

/// Skips the trailers up to the empty line.
Taken skipTrailers(const QByteArray &buffer, qsizetype &at)
{
    for (;;) {
        const qsizetype lineEnd = buffer.indexOf("\r\n", at);
        if (lineEnd < 0)
            return Taken::Unfinished;
        const bool isLast = lineEnd == at;
        at = lineEnd + 2;
        if (isLast)
            return Taken::Whole;
    }
}

/// Reads a chunked body (RFC 9112, section 7.1) at `at` and advances `at`.
Taken takeChunks(const QByteArray &buffer, qsizetype &at, QByteArray &body)
{
    for (;;) {
        const qsizetype lineEnd = buffer.indexOf("\r\n", at);
        if (lineEnd < 0)
            return Taken::Unfinished;
        bool isNumber = false;
        const QByteArray size = buffer.mid(at, lineEnd - at).split(';').first().trimmed();
        const qsizetype length = size.toLongLong(&isNumber, 16);
        if (!isNumber)
            return Taken::Malformed;
        at = lineEnd + 2;
        if (length == 0)
            return skipTrailers(buffer, at);
        if (const Taken taken = takeBytes(buffer, at, length, body); taken != Taken::Whole)
            return taken;
        at += 2;
    }
}

/// Removes the first complete request from `buffer`.
Taken takeRequest(QByteArray &buffer, PlainRequest &request)
{
    const qsizetype headEnd = buffer.indexOf("\r\n\r\n");
    if (headEnd < 0)
        return buffer.size() > largestHead ? Taken::Malformed : Taken::Unfinished;
    PlainRequest found = headFrom(buffer.first(headEnd));
    qsizetype at = headEnd + 4;
    Taken taken = Taken::Malformed;
    if (found.header("transfer-encoding").toLower() == "chunked") {
        taken = takeChunks(buffer, at, found.body);
    } else if (found.header("transfer-encoding").isEmpty()) {
        const QByteArray length = found.header("content-length");
        bool isNumber = true;
        const qsizetype bytes = length.isEmpty() ? 0 : length.toLongLong(&isNumber);
        if (isNumber)
            taken = takeBytes(buffer, at, bytes, found.body);
    }
    if (taken != Taken::Whole)
        return taken;
    buffer.remove(0, at);
    request = std::move(found);
    return Taken::Whole;
}

QByteArray wireFormOf(const PlainResponse &response)
{
    QByteArray text = "HTTP/1.1 " + QByteArray::number(response.status) + " Answer\r\n";
    if (response.retryAfterSeconds > 0)
        text += "Retry-After: " + QByteArray::number(response.retryAfterSeconds) + "\r\n";
    if (response.status == 204)
        return text + "\r\n";
    const QByteArray body = QJsonDocument(response.body).toJson(QJsonDocument::Compact);
    const QByteArray type = response.status < 400 ? "application/json" : "application/problem+json";
    return text + "Content-Type: " + type +
           "\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

} // namespace

QByteArray PlainRequest::header(QByteArrayView lowerCaseName) const
{
    for (const auto &[name, value] : headers) {
        if (name == lowerCaseName)
            return value;
    }
    return {};
}

HttpListener::HttpListener(Handler handler) : m_handler(std::move(handler))
{
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *socket = m_server.nextPendingConnection()) {
            connect(socket, &QTcpSocket::readyRead, this, [this, socket] { serve(socket); });
            connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
        }
    });
}

quint16 HttpListener::listen()
{
    return m_server.listen(QHostAddress::LocalHost) ? m_server.serverPort() : 0;
}

void HttpListener::serve(QTcpSocket *socket)
{
    QByteArray buffer = socket->property(bufferName).toByteArray() + socket->readAll();
    for (;;) {
        PlainRequest request;
        const Taken taken = takeRequest(buffer, request);
        if (taken == Taken::Unfinished)
            break;
        const PlainResponse response = m_handler(request);
        if (response.isCut) {
            socket->abort();
            return;
        }
        socket->write(wireFormOf(response));
        if (taken == Taken::Malformed) {
            socket->disconnect(this);
            socket->disconnectFromHost();
            return;
        }
    }
    socket->setProperty(bufferName, buffer);
}

} // namespace sb::cli::conformance
