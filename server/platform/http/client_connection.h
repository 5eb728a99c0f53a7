// One client connection, as seen before Qt's HTTP server sees it. Qt calls slots in the order of
// their connection, and ClientConnection connects first. So it checks the bytes before Qt reads
// them. It lets them through unchanged, makes the client wait, or refuses the request and keeps Qt
// out.
#pragma once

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

    /// Returns the connection that Qt's server is reading. Qt does so within
    /// the signal that ClientConnection got just before.
    [[nodiscard]] static ClientConnection *latest();

    /// Reads requests from now on. Must be called before Qt's server gets the socket.
    void open();
    /// Qt's server has read the whole request.
    void take(QHttpServerResponder responder, const QByteArray &body);

    void checkDeadlines(Clock::time_point now);
    void closeWhenIdle();
    /// Closes the connection at once, even with a request in progress.
    void giveUp();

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
        /// A worker writes to it in the state Handling. The event loop must not read it until the
        /// dispatcher has returned the call.
        std::shared_ptr<Request> request = {};
        Head head = {};
        Clock::time_point since = {};
        /// Bytes of the head as they were sent.
        qint64 headSize = 0;
        qint64 bodyReceived = 0;
        ChunkCheck chunks = {};
        /// Qt's server has read it.
        bool isComplete = false;
        /// Response that has a secret, until it is sent.
        QByteArray secret = {};
        /// Response without a handler.
        std::optional<Response> refusal = {};
        /// Computed once, because every piece of a stream needs it.
        std::optional<Sender> sender = {};
    };

    /// A response whose body is sent while it is produced.
    struct RunningStream
    {
        Stream stream = {};
        int status = 0;
        /// Otherwise, the end of the connection marks the end of the stream.
        bool isChunked = false;
        bool isPulling = false;
        qint64 bytesSent = 0;
    };

    void inspectInput();
    void inspectHead();
    void inspectBody(qint64 fresh);
    [[nodiscard]] std::optional<Response> prepare();
    [[nodiscard]] bool hasProxyHeader() const;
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
    void pull();
    void send(const Piece &piece);
    void writeStream(const QByteArray &bytes);
    void finishStream();
    [[nodiscard]] qint64 unsent() const;
    void written();
    void nextRequest();
    void keepQtOut();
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
    /// Start of the next request, until its head is complete.
    QByteArray m_head;
    Call m_call;
    std::optional<QHttpServerResponder> m_responder;
    std::optional<RunningStream> m_stream;
    bool m_keepAlive = true;
    /// The client may still be sending something that nobody will read.
    bool m_isUnread = false;
    /// Bytes that have arrived since Qt's server is kept out, and the time of the last ones.
    qint64 m_skipped = 0;
    Clock::time_point m_skippedAt;
    bool m_hasBegun = false;
    std::shared_ptr<std::atomic<bool>> m_isGone = std::make_shared<std::atomic<bool>>(false);
};

} // namespace sb::http
