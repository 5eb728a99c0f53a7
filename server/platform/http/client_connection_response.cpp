// The second half of handling a request: sending the response and moving the connection to its next
// state.
#include "server/platform/http/client_connection.h"
#include "server/platform/http/error_mapping.h"
#include "server/platform/http/server.h"

#include <algorithm>
#include <sys/socket.h>
#include <utility>

#include <QDateTime>
#include <QLocale>
#include <QMetaMethod>
#include <QSslSocket>

namespace sb::http {

using namespace Qt::StringLiterals;

namespace {

/// The next piece of a stream is fetched when the socket has fewer unsent bytes than this.
constexpr qint64 lowWater = 32 * 1024;
/// Responses with a secret are padded to this size with trailing spaces, which JSON allows. The
/// socket copies smaller responses into a block that it keeps. For larger ones, it shares our
/// buffer instead, so the secret's memory can be wiped and freed once it's sent.
constexpr qsizetype minShared = 4096;
/// The socket gets a response in slices of this size. It copies what it's given, and OpenSSL's
/// buffers keep their largest size for as long as the connection is open.
constexpr qsizetype sliceBytes = 32 * 1024;

QByteArray cacheControlOf(const Response &response, const Request &request)
{
    const bool usesRouteValue =
        request.route && response.status < 400 && !request.route->cacheControl.isEmpty();
    return usesRouteValue ? request.route->cacheControl : QByteArray("no-store");
}

/// Returns the value of the Date header (RFC 9110, section 5.6.7). Agents use it to measure their
/// lease.
QByteArray httpDate()
{
    return QLocale::c()
        .toString(QDateTime::currentDateTimeUtc(), u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s)
        .toLatin1();
}

/// Returns all headers except Content-Length and Transfer-Encoding.
Headers headersOf(const Response &response, const Request &request, bool keepAlive, bool isTls)
{
    Headers headers{{"Date", httpDate()}, {"X-Request-Id", request.call.requestId.toLatin1()}};
    // A 204 and a 304 have no content to describe.
    if (response.status != 204 && response.status != 304)
        headers.emplace_back("Content-Type", response.contentType);
    if (request.path.startsWith("/api/v1") ||
        (request.route && !request.route->cacheControl.isEmpty()))
        headers.emplace_back("Cache-Control", cacheControlOf(response, request));
    headers.append_range(response.headers);
    headers.emplace_back("X-Content-Type-Options", "nosniff");
    // Pages set their own policy. Don't send the default with a 304, because it would replace the
    // page's policy in the browser's cache.
    if (response.status != 304 &&
        !std::ranges::contains(headers, "Content-Security-Policy"_ba, &Headers::value_type::first))
        headers.emplace_back("Content-Security-Policy", "frame-ancestors 'none'");
    if (isTls)
        headers.emplace_back("Strict-Transport-Security", "max-age=31536000");
    if (!keepAlive)
        headers.emplace_back("Connection", "close");
    return headers;
}

/// Returns a complete response for a request that Qt's server has not read.
QByteArray refusalBytes(const Response &response, const Request &request, bool isTls)
{
    Headers headers = headersOf(response, request, false, isTls);
    headers.emplace_back("Content-Length", QByteArray::number(response.body.size()));
    return headBytes(response.status, headers) + response.body;
}

/// Sets whether closing the socket resets the connection. This also applies if the process is
/// killed.
void setResetOnClose(const QTcpSocket &socket, bool resets)
{
    const linger option{.l_onoff = resets ? 1 : 0, .l_linger = 0};
    (void)::setsockopt(static_cast<int>(socket.socketDescriptor()), SOL_SOCKET, SO_LINGER, &option,
                       sizeof option);
}

} // namespace

/// Responds to a request that Qt's server hasn't read completely, and stops reading it.
void ClientConnection::refuse(const Response &response)
{
    stopQtReading();
    m_keepAlive = false;
    m_isUnread = true;
    const QByteArray bytes =
        refusalBytes(response, *m_call.request, m_server.m_options.tls.has_value());
    log(m_server, m_call, response.status, bytes.size());
    m_server.m_bodies.leave(this);
    enter(State::Writing);
    m_socket.write(bytes);
    updateMemory();
}

void ClientConnection::respond(Response response)
{
    const Request &request = *m_call.request;
    // No other thread is involved in such a route, so only a cache can share the body.
    const bool isCached = request.route && request.route->workerPool == WorkerPool::Loop &&
                          !response.body.isDetached();
    // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of a stream. But
    // nginx, which uses HTTP/1.0 by default, treats any end of a TLS connection as a clean one,
    // even a reset. It does understand chunks, so we send them to proxies despite RFC 9112, section
    // 6.1. Over TLS, we reject exports for all other HTTP/1.0 callers, because we can't tell nginx
    // from a client that would save the chunk sizes as data.
    const bool readsChunks =
        !m_call.head.isOldVersion || (m_server.m_options.tls && m_call.request->hasProxyHeader());
    if (response.stream && !response.stream.isEndless && m_server.m_options.tls && !readsChunks) {
        response =
            problem({.code = core::ErrorCode::BadRequest,
                     .message = u"Exports require HTTP/1.1, because a truncated export can look "
                                u"complete over HTTP/1.0. If the server is behind nginx, add "
                                u"“proxy_http_version 1.1;” to the nginx configuration."_s},
                    request);
        m_keepAlive = false;
    }
    const bool isStream = static_cast<bool>(response.stream);
    const bool isHead = request.method == Method::Head;
    const bool hasContent = response.status != 204 && response.status != 304;
    const bool isChunked = isStream && readsChunks;
    if (m_server.m_options.tls)
        noteTlsBuffers(response);
    if (m_server.m_isDraining || (isStream && m_call.head.isOldVersion))
        m_keepAlive = false;
    Headers headers = headersOf(response, request, m_keepAlive, m_server.m_options.tls.has_value());
    if (isChunked)
        headers.emplace_back("Transfer-Encoding", "chunked");
    else if (isHead && hasContent && !isStream)
        headers.emplace_back("Content-Length", QByteArray::number(response.body.size()));
    const qint64 before = unsent();
    if (isStream || isHead || !hasContent)
        ApiServer::writeHead(*m_responder, m_socket, response.status, headers);
    else
        writeResponse(response, std::move(headers), isCached);
    feedSocket();
    if (!isStream || isHead) {
        log(m_server, m_call, response.status, unsent() - before);
        enter(State::Writing);
        return;
    }
    // Without chunks, only a reset can signal to the client that the response is incomplete.
    if (!isChunked)
        setResetOnClose(m_socket, true);
    enter(State::Streaming);
    m_stream = {
        .stream = std::move(response.stream), .status = response.status, .isChunked = isChunked};
    if (m_server.m_isDraining && m_stream->stream.isEndless)
        finishStream();
    else
        pull();
}

/// Estimates how far this call makes OpenSSL's buffers grow.
void ClientConnection::noteTlsBuffers(const Response &response)
{
    // A request's body passes through them in pieces no larger than the kernel's receive buffer.
    constexpr qint64 maxPieceBytes = 6 * memory::mebibyte;
    const qint64 received = std::min<qint64>(m_call.request->body.size(), maxPieceBytes);
    const qint64 sent =
        response.secretBody ? response.body.size() : std::min(response.body.size(), sliceBytes);
    m_tlsBufferBytes = std::max(m_tlsBufferBytes, received + sent);
    // The connection's next call could be a long poll, which can't be dropped to free them.
    constexpr qint64 maxKeptBytes = 128 * 1024;
    if (m_tlsBufferBytes > maxKeptBytes)
        m_keepAlive = false;
}

void ClientConnection::writeResponse(const Response &response, Headers headers, bool isCached)
{
    if (!response.secretBody && response.body.size() <= sliceBytes) {
        ApiServer::write(*m_responder, m_socket, response.status, std::move(headers),
                         response.body);
        return;
    }
    const QByteArray body = response.body.size() < minShared
                                ? response.body.leftJustified(minShared, ' ')
                                : response.body;
    headers.emplace_back("Content-Length", QByteArray::number(body.size()));
    ApiServer::writeHead(*m_responder, m_socket, response.status, headers);
    if (response.secretBody) {
        m_call.secret = body;
        m_socket.write(m_call.secret);
    } else {
        m_backlog = {.bytes = body, .isShared = isCached};
    }
}

/// Passes the next slice of the backlog to the socket, once that has nearly run out of bytes to
/// send.
void ClientConnection::feedSocket()
{
    if (!m_backlog.bytes.isEmpty() && unsentInSocket() < sliceBytes / 2) {
        const QByteArrayView slice =
            QByteArrayView(m_backlog.bytes)
                .sliced(m_backlog.offset,
                        std::min(sliceBytes, m_backlog.bytes.size() - m_backlog.offset));
        m_socket.write(slice.data(), slice.size());
        m_backlog.offset += slice.size();
        if (m_backlog.offset == m_backlog.bytes.size())
            m_backlog = {};
    }
    updateMemory();
}

/// Fetches the next piece once the client has received most of the previous ones, so that a slow
/// client ties up only a bounded number of bytes and no thread.
void ClientConnection::pull()
{
    if (m_stream->isPulling || unsent() > lowWater)
        return;
    m_stream->isPulling = true;
    auto piece = std::make_shared<Piece>();
    dispatch(
        WorkerPool::Stream,
        [source = m_stream->stream.source, piece] {
            *piece = source->next();
            const bool waits = piece->bytes.isEmpty() && !piece->isLast && !piece->isBroken;
            return Response{.wait = {waits ? piece->timeout : Milliseconds(0)}};
        },
        [this, piece](const Response &response) {
            if (!m_stream)
                return;
            // Abort the connection, so that the client doesn't mistake a partial response for a
            // complete one.
            if (response.status != 200 || piece->isBroken)
                giveUp();
            else
                send(*piece);
        });
}

void ClientConnection::send(const Piece &piece)
{
    m_stream->isPulling = false;
    // Chunk framing as in RFC 9112, section 7.1.
    if (!piece.bytes.isEmpty())
        writeStream(m_stream->isChunked
                        ? QByteArray::number(piece.bytes.size(), 16) + "\r\n" + piece.bytes + "\r\n"
                        : piece.bytes);
    if (piece.isLast)
        finishStream();
    else
        pull();
}

void ClientConnection::writeStream(const QByteArray &bytes)
{
    if (unsent() == 0)
        m_since = Clock::now();
    m_stream->bytesSent += bytes.size();
    m_backlog = {.bytes = QByteArray(m_backlog.bytes.sliced(m_backlog.offset) + bytes)};
    feedSocket();
}

/// Ends the stream, and writes one access log entry for all of it.
void ClientConnection::finishStream()
{
    if (m_stream->isChunked)
        writeStream("0\r\n\r\n");
    log(m_server, m_call, m_stream->status, m_stream->bytesSent);
    m_stream.reset();
    enter(State::Writing);
    written();
}

qint64 ClientConnection::unsentInSocket() const
{
    const auto *tls = qobject_cast<const QSslSocket *>(&m_socket);
    return m_socket.bytesToWrite() + (tls ? tls->encryptedBytesToWrite() : 0);
}

/// Returns the number of bytes, encrypted or not, that have not reached the kernel.
qint64 ClientConnection::unsent() const
{
    return unsentInSocket() + m_backlog.bytes.size() - m_backlog.offset;
}

void ClientConnection::written()
{
    m_since = Clock::now();
    feedSocket();
    if (m_stream)
        pull();
    if (m_state != State::Writing || unsent() > 0)
        return;
    if (m_keepAlive && !m_server.m_isDraining)
        nextRequest();
    else
        leave();
}

void ClientConnection::nextRequest()
{
    m_server.m_bodies.leave(this);
    m_call = {};
    enter(State::Head);
    updateMemory();
    m_socket.setReadBufferSize(m_server.m_options.limits.headBytes);
    m_responder.reset();
    // Make Qt's server discard the last request by emitting readyRead. Without new bytes, the
    // signal has no other effect.
    static const QMetaMethod readyRead = QMetaMethod::fromSignal(&QIODevice::readyRead);
    readyRead.invoke(&m_socket, Qt::DirectConnection);
}

/// Stops Qt's server from reading this connection. Any further input is read and discarded, because
/// unread bytes would cause a TCP reset, and the client would lose its response.
void ClientConnection::stopQtReading()
{
    disconnect(&m_socket, &QIODevice::readyRead, nullptr, nullptr);
    connect(&m_socket, &QIODevice::readyRead, this, [this] {
        m_skipped += m_socket.skip(m_socket.bytesAvailable());
        m_skippedAt = Clock::now();
    });
    if (m_socket.isTransactionStarted())
        m_socket.commitTransaction();
    m_socket.skip(m_socket.bytesAvailable());
    // A socket whose buffer was full only resumes reading when the buffer size changes.
    m_socket.setReadBufferSize(0);
    m_socket.setReadBufferSize(m_server.m_options.limits.headBytes);
}

void ClientConnection::leave()
{
    // The kernel has the whole response, so there's no more need to reset the connection.
    setResetOnClose(m_socket, false);
    stopQtReading();
    enter(State::Lingering);
    auto *tls = qobject_cast<QSslSocket *>(&m_socket);
    if (!tls)
        (void)::shutdown(static_cast<int>(m_socket.socketDescriptor()), SHUT_WR);
    // Close TLS properly, because without the closing alert, the client would treat the response as
    // truncated.
    else if (!m_isUnread)
        tls->disconnectFromHost();
}

void ClientConnection::closeWhenIdle()
{
    m_keepAlive = false;
    if (m_state == State::Handshake)
        giveUp();
    else if (m_state == State::Head && m_head.isEmpty())
        leave();
    else if (m_stream && m_stream->stream.isEndless)
        finishStream();
}

void ClientConnection::log(const Server &server, const Call &call, int status, qint64 bytesOut)
{
    if (!server.m_options.accessLog)
        return;
    const bool hasBegun = call.since != Clock::time_point();
    const auto took = hasBegun ? Clock::now() - call.since : Clock::duration::zero();
    const Request &request = *call.request;
    server.m_options.accessLog(
        {.method = call.head.methodName,
         .route = request.route ? request.route->path : QByteArray(),
         .status = status,
         .microseconds = std::chrono::duration_cast<std::chrono::microseconds>(took).count(),
         .bytesIn = request.body.size(),
         .bytesOut = bytesOut,
         .call = request.call});
}

} // namespace sb::http
