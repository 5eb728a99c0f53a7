#include "server/platform/http/client_connection.h"

#include "server/platform/http/error_mapping.h"
#include "server/platform/http/server.h"
#include "server/platform/memory/call_memory.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>
#include <utility>

#include <QByteArrayList>
#include <QPointer>
#include <QSslCertificate>
#include <QSslSocket>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

/// Needs no synchronization, because ClientConnections only exist on the event loop's thread.
ClientConnection *latestConnection = nullptr;

constexpr qsizetype maxIdLength = 128;
/// A body is parsed, copied into objects and then into SQL statements.
constexpr qint64 memoryPerBodyByte = 4;
/// Closing a connection that holds less than this would free too little to matter.
constexpr qint64 minBytesToDrop = 8 * 1024;

/// Returns a header's value if it consists of visible ASCII characters, and otherwise an empty
/// string.
QString idIn(const Request &request, QByteArrayView header)
{
    const QByteArray value = request.header(header).value_or(QByteArray());
    const bool isVisible =
        std::all_of(value.begin(), value.end(), [](char c) { return c > 0x20 && c < 0x7f; });
    return isVisible && value.size() <= maxIdLength ? QString::fromLatin1(value) : QString();
}

/// Returns a call's context with the IDs that it has before authentication. The correlation ID is
/// the request ID if that is a UUID (with dashes, or as 32 digits), and random otherwise.
domain::CallContext callContextOf(const Request &request, const QString &peer)
{
    domain::CallContext call;
    call.id = QUuid::createUuid();
    call.requestId = idIn(request, "x-request-id");
    const auto dashed = core::uuidFromText(call.requestId);
    const auto given = dashed ? dashed : core::uuidFromHexText(call.requestId);
    call.correlationId = given ? *given : QUuid::createUuid();
    if (call.requestId.isEmpty())
        call.requestId = call.correlationId.toString(QUuid::Id128);
    call.traceparent = idIn(request, "traceparent");
    call.userAgent = QString::fromLatin1(request.header("user-agent").value_or(QByteArray()));
    call.peerAddress = peer;
    return call;
}

/// Returns the address as a string, with IPv4-mapped IPv6 addresses in plain IPv4 form.
QString addressText(const QHostAddress &peer)
{
    bool isMapped = false;
    const quint32 v4 = peer.toIPv4Address(&isMapped);
    return (isMapped ? QHostAddress(v4) : peer).toString();
}

/// Returns `path` with its literal segments spelled as in `routePath`, the route's template. Some
/// clients escape letters (`/%61pi/v1`), and others start a path with two slashes.
QByteArray spelledAs(const QByteArray &routePath, const QByteArray &path)
{
    if (!path.contains('%'))
        return path;
    const QByteArrayList names = routePath.split('/');
    QByteArrayList parts = path.split('/');
    for (qsizetype at = 0; at < std::min(names.size(), parts.size()); ++at) {
        if (!names[at].startsWith('{'))
            parts[at] = names[at];
    }
    return parts.join('/');
}

/// Redirects to the canonical spelling of a path. A proxy's access rules saw the path as it was
/// sent, so the client must send it again in canonical form. Status 308 preserves the method and
/// body.
Response movedTo(const QByteArray &target)
{
    return {.status = 308,
            .body = "Behind a proxy, a path must not contain // or escaped letters. Use " + target +
                    "\n",
            .contentType = "text/plain; charset=utf-8",
            .headers = {{"Location", target}}};
}

std::optional<ClientCertificate> certificateOf(const QTcpSocket &socket)
{
    const auto *tls = qobject_cast<const QSslSocket *>(&socket);
    if (!tls || tls->peerCertificate().isNull())
        return std::nullopt;
    const QSslCertificate shown = tls->peerCertificate();
    return ClientCertificate{.isVerified = tls->sslHandshakeErrors().isEmpty(),
                             .names = shown.subjectInfo(QSslCertificate::CommonName) +
                                      shown.subjectAlternativeNames().values(QSsl::DnsEntry)};
}

core::Error tooLarge(qint64 limit)
{
    return {.code = ErrorCode::PayloadTooLarge,
            .message =
                u"The body is too large. This call accepts up to %1 KiB."_s.arg(limit / 1024)};
}

/// Returns the maximum encoded size of a chunked body of `size` bytes. The allowance is enough for
/// 100-byte chunks.
qint64 chunkedSize(qint64 size)
{
    return size + size / 4 + 1024;
}

bool isTooSlow(qint64 received, Milliseconds age, const Limits &limits)
{
    return age > limits.bodyGrace && received < age.count() * limits.bodyBytesPerSecond / 1000;
}

} // namespace

ClientConnection::ClientConnection(Server &server, QTcpSocket &socket)
    : QObject(&socket), m_server(server), m_socket(socket),
      m_peerAddress(addressText(socket.peerAddress()))
{
    socket.setReadBufferSize(server.m_options.limits.headBytes);
    // Without TCP_NODELAY, the kernel would delay the last part of a long response.
    socket.setSocketOption(QAbstractSocket::LowDelayOption, 1);
    connect(&socket, &QAbstractSocket::disconnected, this, &ClientConnection::end);
    // Use `encryptedBytesWritten` for TLS sockets, which emit `bytesWritten` in the middle of
    // encrypting. Closing the socket at that point would free buffers that Qt still reads.
    if (auto *tls = qobject_cast<QSslSocket *>(&socket))
        connect(tls, &QSslSocket::encryptedBytesWritten, this, &ClientConnection::written);
    else
        connect(&socket, &QIODevice::bytesWritten, this, &ClientConnection::written);
}

ClientConnection::~ClientConnection()
{
    if (latestConnection == this)
        latestConnection = nullptr;
}

ClientConnection *ClientConnection::latest()
{
    return latestConnection;
}

void ClientConnection::enter(State state)
{
    m_state = state;
    m_since = Clock::now();
}

void ClientConnection::open()
{
    enter(State::Head);
    connect(&m_socket, &QIODevice::readyRead, this, &ClientConnection::inspectInput);
}

void ClientConnection::inspectInput()
{
    latestConnection = this;
    const qint64 fresh = m_socket.bytesAvailable();
    if (fresh == 0)
        return;
    if (m_state == State::Head) {
        inspectHead();
    } else if (!m_call.isComplete) {
        inspectBody(fresh);
    } else {
        // The client sent another request without waiting for its response. We close the
        // connection, and the client retries such requests on a new one (RFC 9112, section 9.3.2).
        m_keepAlive = false;
        m_isUnread = true;
        stopQtReading();
    }
    updateMemory();
}

void ClientConnection::inspectHead()
{
    const Limits &limits = m_server.m_options.limits;
    if (m_call.headSize == 0)
        m_since = Clock::now();
    const QByteArray fresh = m_socket.peek(m_socket.bytesAvailable());
    m_call.headSize += fresh.size();
    m_head += fresh;
    // RFC 9112, section 2.2: empty lines before a request are skipped.
    while (m_head.startsWith("\r\n"))
        m_head.remove(0, 2);
    const qsizetype end =
        endOfHead(QByteArrayView(m_head).first(std::min(m_head.size(), limits.headBytes)));
    if (end < 0) {
        // The skipped empty lines count toward the limit, because they take up room in the socket's
        // buffer.
        if (m_call.headSize >= limits.headBytes)
            refuse({.code = ErrorCode::HeaderTooLarge,
                    .message = u"The request line and headers are larger than 32 KiB."_s});
        return;
    }
    const QByteArray text = std::exchange(m_head, {});
    const qint64 bodyStart = text.size() - end;
    m_call.headSize -= bodyStart;
    m_call.since = Clock::now();
    m_hasBegun = true;
    auto head = parseHead(QByteArrayView(text).first(end), limits);
    if (!head) {
        refuse(head.error());
        return;
    }
    m_call.head = std::move(*head);
    m_keepAlive = m_call.head.keepAlive;
    m_call.refusal = prepare();
    const bool hasBody = m_call.head.chunked || m_call.head.contentLength > 0;
    if (m_call.refusal && (hasBody || m_call.refusal->status == 400)) {
        refuse(*m_call.refusal);
        return;
    }
    inspectBody(bodyStart);
    if (m_state != State::Head)
        return;
    // Public routes accept only small bodies, so only authenticated callers use the memory budget
    // for large bodies.
    const bool needsCheck = !m_call.refusal && maxOfBody() > 0 &&
                            (isBodyLarge() || m_call.head.expectsContinue) &&
                            m_call.request->route->auth != AuthClass::Public;
    if (needsCheck && m_server.m_options.headCheck)
        checkCredential();
    else
        makeRoom(m_peerAddress);
}

/// Evaluates the head: target, route and declared body size. Returns a response if the request must
/// not reach a handler.
std::optional<Response> ClientConnection::prepare()
{
    const Head &head = m_call.head;
    m_call.request = std::make_shared<Request>();
    Request &request = *m_call.request;
    request.method = head.method;
    request.headers = head.headers;
    request.call = callContextOf(request, m_peerAddress);
    request.clientCertificate = certificateOf(m_socket);

    auto target = parseTarget(head.target);
    if (!target)
        return problem(target.error(), request);
    request.path = target->path;
    request.query = std::move(target->query);
    Match match = m_server.m_router.find(head.method, *target);
    if (!match.route && match.allow.isEmpty()) {
        const auto &unknownPath = m_server.m_options.unknownPath;
        if (auto page = unknownPath ? unknownPath(request) : std::nullopt)
            return page;
        return problem(
            {.code = ErrorCode::NotFound,
             .message =
                 u"There is no such path. See /api/v1/openapi.json for the available paths."_s},
            request);
    }
    if (!match.route) {
        const QStringList allowed = QString::fromLatin1(match.allow).split(u", "_s);
        Response response =
            problem({.code = ErrorCode::MethodNotAllowed,
                     .message = u"This path does not support %1. Use %2."_s.arg(
                         QString::fromLatin1(head.methodName), core::alternatives(allowed))},
                    request);
        response.headers.emplace_back("Allow", match.allow);
        return response;
    }
    if (target->hadControls && !match.route->anyQuery)
        return problem(
            {.code = ErrorCode::BadRequest, .message = u"The request target is not valid."_s},
            request);
    request.route = match.route;
    request.pathArguments = std::move(match.arguments);
    request.path = spelledAs(match.route->path, target->path);
    const bool isRespelled = target->hadDoubleSlashes || request.path != target->path;
    if (isRespelled && (m_server.m_options.isBehindProxy || request.hasProxyHeader()))
        return movedTo(request.path + target->rawQuery);
    if (head.contentLength.value_or(0) > match.route->bodyLimit)
        return problem(tooLarge(match.route->bodyLimit), request);
    return std::nullopt;
}

void ClientConnection::refuse(const core::Error &error)
{
    if (!m_call.request) {
        // We don't trust any header in a malformed head, so the error gets a new request ID for the
        // log.
        m_call.request = std::make_shared<Request>();
        m_call.request->call = callContextOf(*m_call.request, m_peerAddress);
    }
    refuse(problem(error, *m_call.request));
}

void ClientConnection::inspectBody(qint64 fresh)
{
    const Head &head = m_call.head;
    const qint64 own =
        head.chunked ? m_call.chunks.read(m_socket.peek(m_socket.bytesAvailable()).last(fresh))
                     : std::min(fresh, *head.contentLength - m_call.bodyReceived);
    m_call.bodyReceived += own;
    if (own < 0)
        refuse({.code = ErrorCode::BadRequest,
                .message = u"The body's chunked encoding is not valid."_s});
    else if (head.chunked && m_call.bodyReceived > chunkedSize(maxOfBody()))
        refuse(tooLarge(maxOfBody()));
    // The remaining bytes are the start of another request. See `inspectInput`.
    if (own < fresh)
        m_keepAlive = false;
}

/// Returns the body's maximum size. For a chunked body, that's the route's limit.
qint64 ClientConnection::maxOfBody() const
{
    return m_call.head.chunked ? m_call.request->route->bodyLimit : *m_call.head.contentLength;
}

bool ClientConnection::isBodyLarge() const
{
    return maxOfBody() > m_server.m_options.limits.uncheckedBodyBytes;
}

/// Checks the credential using only the head. Until the check is done, Qt's server receives no more
/// than fits in the head buffer.
void ClientConnection::checkCredential()
{
    enter(State::Checking);
    const auto identity = std::make_shared<QString>();
    dispatch(
        m_call.request->route->workerPool,
        // Copy the request, because a small body can arrive while the check runs.
        [request = *m_call.request, identity, &check = m_server.m_options.headCheck] {
            const auto passed = check(request);
            if (!passed)
                return problem(passed.error(), request);
            *identity = *passed;
            return Response::noContent();
        },
        [this, identity](const Response &response) {
            // While the check was running, the request may have been rejected because the start of
            // its body was invalid.
            if (m_state != State::Checking)
                return;
            if (response.status == 204)
                makeRoom(*identity);
            else
                refuse(response);
        });
}

/// Waits until the large bodies of other connections leave room for this one.
void ClientConnection::makeRoom(const QString &identity)
{
    if (m_call.refusal || !isBodyLarge()) {
        letBodyIn();
        return;
    }
    enter(State::AwaitingRoom);
    m_server.m_bodies.ask(this, identity, *m_call.request->route, maxOfBody(),
                          [this] { letBodyIn(); });
}

/// Lets the client send the body by enlarging the socket's read buffer. Qt keeps an unfinished
/// request in that buffer, so its size determines how much the client can send.
void ClientConnection::letBodyIn()
{
    enter(State::Body);
    updateMemory();
    if (m_call.isComplete) {
        handle();
        return;
    }
    const qint64 most = m_call.refusal ? 0 : maxOfBody();
    if (most == 0)
        return;
    if (m_call.head.expectsContinue && !ApiServer::sendsContinue)
        m_socket.write("HTTP/1.1 100 Continue\r\n\r\n");
    m_socket.setReadBufferSize(m_call.headSize +
                               (m_call.head.chunked ? chunkedSize(most) + 1 : most));
    // Makes a TLS socket decrypt the bytes that it has held back.
    (void)m_socket.peek(1);
}

void ClientConnection::take(QHttpServerResponder responder, const QByteArray &body)
{
    m_responder.emplace(std::move(responder));
    m_call.isComplete = true;
    m_call.request->body = body;
    // Flush the last block from the socket's buffer, which would otherwise retain the body.
    m_socket.ungetChar('\0');
    (void)m_socket.read(1);
    if (m_call.head.chunked && body.size() > maxOfBody())
        m_call.refusal = problem(tooLarge(maxOfBody()), *m_call.request);
    if (body.size() !=
        (m_call.head.chunked ? m_call.chunks.bodySize() : m_call.head.contentLength)) {
        // Qt's server disagrees with our check about where the request ends.
        m_keepAlive = false;
        m_call.refusal =
            problem({.code = ErrorCode::BadRequest, .message = u"The request is not valid HTTP."_s},
                    *m_call.request);
    }
    if (m_state == State::Body)
        handle();
}

void ClientConnection::handle()
{
    enter(State::Handling);
    if (m_call.refusal) {
        respond(*std::exchange(m_call.refusal, std::nullopt));
        return;
    }
    // A chunked body reserved the route's whole limit. The unused part is released here.
    const qint64 size = m_call.request->body.size();
    if (m_call.head.chunked && isBodyLarge())
        m_server.m_bodies.keep(this,
                               size > m_server.m_options.limits.uncheckedBodyBytes ? size : 0);
    const Pipeline &pipeline = m_server.m_options.pipeline;
    if (m_call.request->route->workerPool == WorkerPool::Loop)
        respond(pipeline(*m_call.request));
    else
        dispatch(
            m_call.request->route->workerPool,
            [request = m_call.request, &pipeline] {
                memory::CallMemory::require(request->body.size() * memoryPerBodyByte);
                return pipeline(*request);
            },
            [this](Response response) { respond(std::move(response)); },
            [&server = m_server, call = m_call] { log(server, call, clientClosed, 0); });
}

/// `ifGone` runs instead of `done` if the connection has ended. It must not use this object.
void ClientConnection::dispatch(WorkerPool workerPool, Dispatcher::Work work, Dispatcher::Done done,
                                std::function<void()> ifGone)
{
    const auto &senderOf = m_server.m_options.senderOf;
    if (senderOf && !m_call.sender)
        m_call.sender = senderOf(*m_call.request);
    // Probes share their workers with streams, so those must never wait. Neither must an agent's
    // calls for a job, or the job could lose its claim after the write.
    const bool isForJob = m_server.m_bodies.isForJob(*m_call.request->route);
    const auto whenFull = workerPool == WorkerPool::Stream || isForJob ? memory::WhenFull::Continue
                                                                       : memory::WhenFull::Wait;
    auto chargedWork = [&budget = *m_server.m_options.memory, whenFull, work = std::move(work)] {
        const memory::CallMemory charged(budget, whenFull);
        return work();
    };
    m_server.m_dispatcher.run({.workerPool = workerPool,
                               .sender = m_call.sender.value_or(Sender()),
                               .work = std::move(chargedWork),
                               .done =
                                   [self = QPointer<ClientConnection>(this), done = std::move(done),
                                    ifGone = std::move(ifGone)](Response response) {
                                       if (self && self->m_state != State::Gone)
                                           done(std::move(response));
                                       else if (ifGone)
                                           ifGone();
                                   },
                               .isGone = [gone = m_isGone] { return gone->load(); },
                               .requestId = m_call.request->call.requestId});
}

/// Tells the server how much this connection holds. Large bodies are counted by BodyBudget.
void ClientConnection::updateMemory()
{
    // The socket, Qt's server and this class each keep a copy of the request.
    const qint64 input =
        3 * (m_call.headSize + std::clamp<qint64>(m_call.bodyReceived, 0,
                                                  m_server.m_options.limits.uncheckedBodyBytes));
    // A buffer is only freed once all of it has been sent.
    const qint64 output =
        unsentInSocket() + (m_backlog.isShared ? 0 : m_backlog.bytes.size()) + m_call.secret.size();
    const qint64 held = m_state == State::Gone ? 0 : input + output + m_tlsBufferBytes;
    m_server.updateMemory(held - std::exchange(m_heldBytes, held));
}

qint64 ClientConnection::droppableBytes() const
{
    // A large body has reserved its room, so it may finish.
    const bool waitsForClient =
        m_state == State::Head || m_state == State::Lingering || unsent() > 0 ||
        (m_state == State::Body &&
         m_call.bodyReceived <= m_server.m_options.limits.uncheckedBodyBytes);
    return waitsForClient && m_heldBytes >= minBytesToDrop ? m_heldBytes : 0;
}

void ClientConnection::checkDeadlines(Clock::time_point now)
{
    const Limits &limits = m_server.m_options.limits;
    const auto age = std::chrono::duration_cast<Milliseconds>(now - m_since);
    bool isLate = false;
    if (m_state == State::Handshake) {
        isLate = age > limits.handshake;
    } else if (m_state == State::Head) {
        isLate = age > (m_call.headSize == 0 && m_hasBegun ? m_server.idleTimeout() : limits.head);
    } else if (m_state == State::AwaitingRoom && age > limits.bodyRoom) {
        refuse({.code = ErrorCode::Unavailable,
                .message = u"The server is receiving too many large requests. Try again."_s,
                .retryAfterSeconds = 1});
    } else if (m_state == State::Body) {
        isLate = isTooSlow(m_call.bodyReceived, age, limits);
    } else if (m_state == State::Writing) {
        isLate = age > limits.writeStall;
    } else if (m_state == State::Streaming) {
        isLate = unsent() > 0 && age > limits.writeStall;
    } else if (m_state == State::Lingering) {
        isLate = age > limits.linger && !isStillSending(now);
    }
    if (isLate)
        giveUp();
}

/// Returns whether the client is still sending the rest of a rejected request, and is within the
/// lingering limits.
bool ClientConnection::isStillSending(Clock::time_point now) const
{
    const Limits &limits = m_server.m_options.limits;
    // Don't keep waiting if Qt's server has read much of the body, because those bytes stay in
    // memory until the connection ends.
    if (m_call.isComplete || m_call.bodyReceived > limits.uncheckedBodyBytes ||
        m_server.m_isDraining)
        return false;
    const auto age = std::chrono::duration_cast<Milliseconds>(now - m_since);
    return m_skipped > 0 && m_skipped <= limits.lingerBytes && age <= limits.maxLinger &&
           now - m_skippedAt <= limits.bodyGrace && !isTooSlow(m_skipped, age, limits);
}

void ClientConnection::giveUp()
{
    m_socket.abort();
    // `abort` emits `disconnected` only if the socket was still connected.
    end();
}

void ClientConnection::end()
{
    if (m_state == State::Gone)
        return;
    if (m_stream)
        log(m_server, m_call, m_stream->status, m_stream->bytesSent);
    m_stream.reset();
    m_state = State::Gone;
    *m_isGone = true;
    // Qt 6.8 requires the responder to be destroyed before it deletes the socket.
    m_responder.reset();
    m_backlog = {};
    m_server.m_bodies.leave(this);
    updateMemory();
    m_server.forget(this);
    m_socket.deleteLater();
}

} // namespace sb::http

#include "moc_client_connection.cpp"
