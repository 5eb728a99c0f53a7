// A client connection, inspected before Qt's HTTP server sees it. Qt calls slots in the order they
// were connected, and ClientConnection connects first, so it can check the bytes before Qt reads
// them. It then lets them through unchanged, makes the client wait, or rejects the request and
// stops Qt from reading it.
#pragma once

#include "server/platform/http/api_server.h"
#include "server/platform/http/chunk_check.h"
#include "server/platform/http/dispatcher.h"
#include "server/platform/http/head_parser.h"
#include "server/platform/http/response.h"
#include "server/platform/http/route.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>

#include <QHttpServerResponder>
#include <QObject>
#include <QTcpSocket>

namespace sb::http {

class Server;

class ClientConnection final : public QObject
{
    Q_OBJECT

public:
    using Clock = std::chrono::steady_clock;

    /// Lives as long as the socket.
    ClientConnection(Server &server, QTcpSocket &socket);
    ~ClientConnection() override;

    /// Returns the connection that Qt's server is currently reading. This works because Qt reads in
    /// response to the same signal that ClientConnection has just handled.
    [[nodiscard]] static ClientConnection *latest();

    /// Starts reading requests. Must be called before Qt's server gets the socket.
    void open();
    /// Called when Qt's server has read the whole request.
    void take(QHttpServerResponder responder, const QByteArray &body);

    void checkDeadlines(Clock::time_point now);
    void closeWhenIdle();
    /// Closes the connection at once, even with a request in progress.
    void giveUp();

    /// Returns the memory that the connection holds while it waits for its client, or 0 if that's
    /// too little to matter.
    [[nodiscard]] qint64 droppableBytes() const;

    /// Lower ranks are dropped first. A secret value comes last, because it may not be sent again.
    [[nodiscard]] std::pair<bool, Clock::time_point> dropRank() const
    {
        return {!m_call.secret.isEmpty(), m_since};
    }

private:
    enum class State {
        Handshake,
        Head,
        Checking,
        AwaitingRoom,
        Body,
        Handling,
        Writing,
        Streaming,
        Lingering,
        Gone
    };

    struct Call
    {
        /// In the Handling state, a worker writes to this. The event loop must not read it until
        /// the dispatcher has returned the call.
        std::shared_ptr<Request> request = {};
        Head head = {};
        Clock::time_point since = {};
        /// Size of the head in bytes, as sent.
        qint64 headSize = 0;
        qint64 bodyReceived = 0;
        ChunkCheck chunks = {};
        /// True once Qt's server has read the whole request.
        bool isComplete = false;
        /// Holds a response body that contains a secret until it has been sent.
        QByteArray secret = {};
        /// If set, this response is sent and no handler runs.
        std::optional<Response> refusal = {};
        /// Computed once, because every piece of a stream needs it.
        std::optional<Sender> sender = {};
    };

    /// A response whose body is sent while it is produced.
    struct RunningStream
    {
        Stream stream = {};
        int status = 0;
        /// If false, closing the connection marks the end of the stream.
        bool isChunked = false;
        bool isPulling = false;
        qint64 bytesSent = 0;
    };

    /// The part of a response that the socket doesn't have yet.
    struct Backlog
    {
        QByteArray bytes = {};
        qsizetype offset = 0;
        /// True for a cached document, which takes no extra memory.
        bool isShared = false;
    };

    void inspectInput();
    void inspectHead();
    void inspectBody(qint64 fresh);
    [[nodiscard]] std::optional<Response> prepare();
    [[nodiscard]] qint64 maxOfBody() const;
    [[nodiscard]] bool isBodyLarge() const;
    void checkCredential();
    void makeRoom(const QString &identity);
    void letBodyIn();
    void handle();
    void dispatch(WorkerPool workerPool, Dispatcher::Work work, Dispatcher::Done done,
                  std::function<void()> ifGone = {});
    void refuse(const core::Error &error);
    void refuse(const Response &response);
    void respond(Response response);
    void noteTlsBuffers(const Response &response);
    void writeResponse(const Response &response, Headers headers, bool isCached);
    void feedSocket();
    void pull();
    void send(const Piece &piece);
    void writeStream(const QByteArray &bytes);
    void finishStream();
    [[nodiscard]] qint64 unsentInSocket() const;
    [[nodiscard]] qint64 unsent() const;
    void updateMemory();
    void written();
    void nextRequest();
    void stopQtReading();
    [[nodiscard]] bool isStillSending(Clock::time_point now) const;
    void leave();
    void end();
    void enter(State state);
    static void log(const Server &server, const Call &call, int status, qint64 bytesOut);

    Server &m_server;
    QTcpSocket &m_socket;
    QString m_peerAddress;
    State m_state = State::Handshake;
    Clock::time_point m_since = Clock::now();
    /// Buffers the start of the next request until its head is complete.
    QByteArray m_head;
    Call m_call;
    std::optional<QHttpServerResponder> m_responder;
    std::optional<RunningStream> m_stream;
    Backlog m_backlog;
    /// Only closing the connection frees these.
    qint64 m_tlsBufferBytes = 0;
    /// What the server has charged to the memory budget for this connection.
    qint64 m_heldBytes = 0;
    bool m_keepAlive = true;
    /// True if the client may still be sending data that we won't read.
    bool m_isUnread = false;
    /// Bytes received since we stopped Qt's server from reading, and when the last ones arrived.
    qint64 m_skipped = 0;
    Clock::time_point m_skippedAt;
    bool m_hasBegun = false;
    std::shared_ptr<std::atomic<bool>> m_isGone = std::make_shared<std::atomic<bool>>(false);
};

} // namespace sb::http
