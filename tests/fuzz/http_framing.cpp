#include "tests/fuzz/http_framing.h"

#include "server/platform/http/chunk_check.h"
#include "server/platform/http/epoll_loop.h"
#include "server/platform/http/head_parser.h"
#include "server/platform/http/server.h"
#include "tests/fuzz/fuzz.h"

#include <array>
#include <sys/socket.h>
#include <unistd.h>

#include <QByteArrayList>
#include <QCoreApplication>

namespace sb::fuzz {

namespace {

struct WholeCall
{
    qsizetype end = 0;
    QByteArray body = {};
};

/// Takes chunks that ChunkCheck has accepted.
QByteArray joinChunks(QByteArray chunks)
{
    QByteArray body;
    for (;;) {
        const qsizetype start = chunks.indexOf('\n') + 1;
        const qsizetype size = chunks.first(start - 2).split(';').first().toLongLong(nullptr, 16);
        if (size == 0)
            return body;
        body += chunks.sliced(start, size);
        chunks.remove(0, start + size + 2);
    }
}

/// Returns the first call as our parsers see it, or nullopt if it is malformed or incomplete.
std::optional<WholeCall> firstCallIn(const QByteArray &input)
{
    QByteArray rest = input;
    while (rest.startsWith("\r\n"))
        rest.remove(0, 2);
    const qsizetype headSize = http::endOfHead(rest);
    const auto head = http::parseHead(rest.left(headSize), {});
    if (!head)
        return std::nullopt;
    rest.remove(0, headSize);
    // The further byte counts only if the chunks have not ended.
    const qsizetype size =
        head->chunked ? http::ChunkCheck().read(QByteArray(rest + '0')) : *head->contentLength;
    if (size < 0 || size > rest.size())
        return std::nullopt;
    return WholeCall{.end = input.size() - rest.size() + size,
                     .body = head->chunked ? joinChunks(rest) : rest.first(size)};
}

/// A server that handles each call on the event loop, so that no timing matters.
struct LoopServer
{
    int argumentCount = 0;
    std::optional<QCoreApplication> application;
    http::RouteTable routes;
    std::optional<http::Server> server;
    QByteArrayList handledBodies;
    QList<int> statuses;

    LoopServer()
    {
        QCoreApplication::setEventDispatcher(new http::EpollLoop);
        application.emplace(argumentCount, nullptr);
        for (const auto method : {http::Method::Get, http::Method::Post, http::Method::Put})
            routes.push_back(
                {.method = method, .path = "/a", .workerPool = http::WorkerPool::Loop});
        http::ServerOptions options;
        options.limits.sweep = std::chrono::hours(24);
        options.accessLog = [this](const auto &record) { statuses.append(record.status); };
        options.pipeline = [this](const http::Request &request) {
            handledBodies.append(request.body);
            return http::Response::noContent();
        };
        require(server.emplace(options, routes).listen().has_value(), "the server listens");
    }
};

/// Uses a pair of sockets. Unlike TCP, it has delivered the bytes when `send` returns.
class PairedClient
{
public:
    explicit PairedClient(LoopServer &to) : m_server(*to.server)
    {
        struct Access : QTcpServer
        {
            using QTcpServer::incomingConnection;
        };

        to.handledBodies.clear();
        to.statuses.clear();
        require(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, m_ends.data()) == 0,
                "sockets are left");
        (m_server.*&Access::incomingConnection)(m_ends[1]);
    }

    ~PairedClient()
    {
        ::close(m_ends[0]);
        runServer();
        require(m_server.figures().connections == 0, "the server forgets a closed connection");
    }

    Q_DISABLE_COPY_MOVE(PairedClient)

    void send(QByteArrayView bytes)
    {
        // It fails if the server has closed the connection, which the missing response shows.
        (void)::send(m_ends[0], bytes.data(), charsOf(bytes).size(), MSG_NOSIGNAL);
        m_sentBytes += bytes.size();
        runServer();
        std::array<char, 16384> buffer{};
        if (const auto size = ::read(m_ends[0], buffer.data(), buffer.size()); size > 0)
            m_received.append(buffer.data(), size);
    }

    [[nodiscard]] bool has(QByteArrayView text) const { return m_received.contains(text); }

private:
    void runServer() const
    {
        // One round each to read, to write, and to end the call. Large inputs take several reads.
        const qsizetype rounds = 3 + m_sentBytes / 8192;
        for (qsizetype round = 0; round < rounds; ++round)
            QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    http::Server &m_server;
    std::array<int, 2> m_ends{};
    qsizetype m_sentBytes = 0;
    QByteArray m_received;
};

void checkResponse(LoopServer &server, PairedClient &client, const std::optional<WholeCall> &call)
{
    if (!call) {
        require(server.handledBodies.isEmpty(), "a malformed or incomplete call does not run");
        return;
    }
    require(server.statuses.size() == 1, "a whole call gets one response");
    require(!client.has("is not valid HTTP"), "Qt reads the announced length");
    require(server.handledBodies.value(0, call->body) == call->body, "Qt reads the same body");
    const bool staysOpen = !client.has("\r\nConnection: close\r\n");
    server.handledBodies.clear();
    client.send("PUT /a HTTP/1.1\r\nHost: h\r\nContent-Length: 4\r\n\r\nnext");
    require(server.handledBodies == QByteArrayList(staysOpen ? 1 : 0, "next"),
            "the next call runs exactly if the connection stays open");
}

} // namespace

void checkFraming(const QByteArray &input)
{
    // It is never destroyed, because libFuzzer exits after Qt's own data of this thread has ended.
    static LoopServer &server = *new LoopServer;
    const auto call = firstCallIn(input);
    {
        PairedClient client(server);
        client.send(input);
        checkResponse(server, client, call);
    }
    const QByteArray start = call ? input.first(call->end - 1) : input;
    const auto cut = static_cast<qsizetype>(qHash(input) % (charsOf(start).size() + 1));
    PairedClient client(server);
    client.send(start.first(cut));
    client.send(start.sliced(cut));
    require(server.handledBodies.isEmpty(), "a call does not run before its last byte");
    client.send(input.mid(start.size(), 1));
    checkResponse(server, client, call);
}

} // namespace sb::fuzz
