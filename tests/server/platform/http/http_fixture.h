// A server with a few routes and a raw client, for the tests of the HTTP server.
#pragma once

#include "server/config/tls_configuration.h"
#include "server/platform/http/epoll_loop.h"
#include "server/platform/http/error_mapping.h"
#include "server/platform/http/server.h"
#include "tests/support/await_events.h"
#include "tests/support/deadline.h"
#include "tests/support/fakes/test_authority.h"

#include <algorithm>
#include <atomic>
#include <memory>
#include <unistd.h>

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QSslSocket>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QThread>

namespace sb::test {

using namespace Qt::StringLiterals;
using http::AuthClass;
using http::Method;
using http::Milliseconds;
using http::Response;
using http::WorkerPool;

/// For a time limit that must not be the reason for what a test sees.
constexpr Milliseconds never = std::chrono::hours(1);

/// Lifts the timeouts that a test has not set. They would end a slow connection on a busy machine,
/// and also one that the server has failed to close.
inline http::Limits withoutUsualTimeouts(http::Limits limits)
{
    using http::Limits;
    const Limits usual;
    for (const auto timeout : {&Limits::handshake, &Limits::bodyRoom, &Limits::head,
                               &Limits::bodyGrace, &Limits::writeStall, &Limits::idle}) {
        if (limits.*timeout == usual.*timeout)
            limits.*timeout = never;
    }
    return limits;
}

/// Counters of the running streams. `ticks` controls the streams that wait.
struct StreamCounts
{
    std::atomic<int> sources = 0;
    std::atomic<qint64> bytes = 0;
    std::atomic<int> running = 0;
    std::atomic<int> ticks = 0;
};

/// Produces `pieces` pieces of 16 KiB. -1 streams without end, -2 waits for ticks, -3 fails after
/// one piece.
class TestSource final : public http::StreamSource
{
public:
    TestSource(StreamCounts &counts, int pieces) : m_counts(counts), m_pieces(pieces)
    {
        ++m_counts.sources;
    }

    ~TestSource() override { --m_counts.sources; }

    http::Piece next() override
    {
        if (m_running.exchange(true))
            qFatal("two at once");
        http::Piece piece = make();
        m_counts.bytes += piece.bytes.size();
        m_running = false;
        return piece;
    }

private:
    http::Piece make()
    {
        ++m_made;
        if (m_pieces == -2) {
            const int ticks = m_counts.ticks;
            if (m_seen == ticks)
                return {.bytes = m_made == 1 ? "open\n"_ba : QByteArray(), .timeout = never};
            m_seen = ticks;
            return {.bytes = "tick " + QByteArray::number(ticks) + '\n'};
        }
        if (m_pieces == -3 && m_made == 2)
            throw std::runtime_error("inside text");
        return {.bytes = QByteArray(16 * 1024, static_cast<char>('a' + m_made % 26)),
                .isLast = m_made == m_pieces};
    }

    StreamCounts &m_counts;
    int m_pieces;
    int m_made = 0;
    int m_seen = 0;
    std::atomic<bool> m_running = false;
};

/// A server with test handlers that record their calls.
struct HttpFixture
{
    const QUuid caller = QUuid::createUuid();
    StreamCounts streams;
    std::vector<http::AccessRecord> log;
    std::atomic<int> handled = 0;
    std::atomic<int> slowRunning = 0;
    std::atomic<bool> workArrived = false;
    /// Calls that block their worker until `released`.
    std::atomic<int> hanging = 0;
    std::atomic<bool> released = false;
    std::atomic<int> asked = 0;
    const std::shared_ptr<memory::Budget> budget =
        std::make_shared<memory::Budget>(memory::Limits{.maxWait = Milliseconds(0)});
    http::RouteTable routes;
    std::unique_ptr<http::Server> server;

    explicit HttpFixture(http::Limits limits = {}, http::WorkerSettings workers = {},
                         const std::optional<QSslConfiguration> &tls = {},
                         bool isBehindProxy = false)
    {
        if (!dynamic_cast<http::EpollLoop *>(QCoreApplication::eventDispatcher()))
            qFatal("the test must call useServerLoop, or its server runs on Qt's own event loop");
        const auto add = [&](Method method, const char *path, WorkerPool workerPool, auto handler) {
            http::Route route{.method = method, .path = path, .auth = AuthClass::Bearer};
            route.handler = handler;
            route.workerPool = workerPool;
            routes.push_back(std::move(route));
        };
        add(Method::Get, "/static", WorkerPool::Loop,
            [](const http::Request &) { return Response::json("{\"static\":1}"); });
        add(Method::Post, "/api/v1/echo/{id}", WorkerPool::Normal,
            [](const http::Request &request) {
                return Response::json(request.pathText(u"id").toUtf8() + '|' + request.body);
            });
        add(Method::Get, "/slow", WorkerPool::Normal, [this](const http::Request &) {
            ++slowRunning;
            QThread::msleep(200);
            --slowRunning;
            return Response::json("\"slow\"");
        });
        add(Method::Get, "/reserved", WorkerPool::Reserved,
            [](const http::Request &) { return Response::json("\"reserved\""); });
        add(Method::Get, "/ask", WorkerPool::Asking, [this](const http::Request &) {
            ++asked;
            return Response::noContent();
        });
        add(Method::Get, "/pause/{milliseconds}", WorkerPool::Asking,
            [](const http::Request &request) {
                Response idle = Response::noContent();
                idle.pause = Milliseconds(request.pathText(u"milliseconds").toInt());
                return idle;
            });
        add(Method::Post, "/reserved", WorkerPool::Reserved, [](const http::Request &request) {
            return Response::json(QByteArray::number(request.body.size()) + " reserved");
        });
        add(Method::Post, "/report", WorkerPool::Reserved, [](const http::Request &request) {
            return Response::json(QByteArray::number(request.body.size()) + " reported");
        });
        routes.back().bodyLimit = 32LL * 1024 * 1024;
        add(Method::Get, "/hang/{seconds}", WorkerPool::Normal,
            [this](const http::Request &request) {
                ++hanging;
                while (!released)
                    QThread::msleep(1);
                --hanging;
                Response idle = Response::noContent();
                idle.wait.timeout = Milliseconds(1000 * request.pathText(u"seconds").toInt());
                return idle;
            });
        add(Method::Get, "/large/{mebibytes}", WorkerPool::Normal,
            [](const http::Request &request) {
                Response response = Response::json(
                    '{' +
                    QByteArray(request.pathText(u"mebibytes").toInt() * memory::mebibyte, ' ') +
                    '}');
                response.secretBody = request.header("x-secret").has_value();
                return response;
            });
        add(Method::Get, "/none", WorkerPool::Normal,
            [](const http::Request &) { return Response::noContent(); });
        add(Method::Get, "/worker", WorkerPool::Normal, [](const http::Request &) {
            return Response::json('[' + QByteArray::number(::gettid()) + ']');
        });
        add(Method::Get, "/throw", WorkerPool::Normal,
            [](const http::Request &) -> Response { throw std::runtime_error("inside text"); });
        add(Method::Get, "/wait/{milliseconds}", WorkerPool::Normal,
            [this](const http::Request &request) {
                if (workArrived)
                    return Response::json("\"work\"");
                Response idle = Response::noContent();
                idle.wait.timeout = Milliseconds(request.pathText(u"milliseconds").toInt());
                return idle;
            });
        add(Method::Get, "/stream/{pieces}", WorkerPool::Normal,
            [this](const http::Request &request) {
                const int pieces = request.pathText(u"pieces").toInt();
                Response response{.contentType = "text/plain"};
                response.stream = {.source = std::make_shared<TestSource>(streams, pieces),
                                   .isEndless = pieces < 0};
                return response;
            });
        http::ServerOptions options;
        options.accessLog = [this](const http::AccessRecord &record) { log.push_back(record); };
        options.limits = withoutUsualTimeouts(limits);
        options.memory = budget;
        options.tls = tls;
        options.isBehindProxy = isBehindProxy;
        options.workers = workers;
        options.pipeline = [this](http::Request &request) {
            ++handled;
            Response response = *request.route->handler(request);
            // The real pipeline writes to the request, too.
            request.call.actor.id = caller;
            return response;
        };
        options.headCheck = [this](const http::Request &request) -> core::Result<QString> {
            // The text after `good` distinguishes accounts.
            const QByteArray credential = request.header("authorization").value_or(QByteArray());
            if (credential.endsWith("hang")) {
                ++hanging;
                while (!released)
                    QThread::msleep(1);
                --hanging;
            }
            if (credential.startsWith("good"))
                return QString::fromLatin1(credential);
            return core::failure(core::ErrorCode::Unauthenticated, u"authentication required"_s);
        };
        options.translate = [](const std::exception &, const QString &requestId) {
            return http::problem({.code = core::ErrorCode::Internal, .message = u"boom"_s},
                                 requestId);
        };
        server = std::make_unique<http::Server>(std::move(options), routes);
        if (!server->listen())
            qFatal("cannot listen");
    }

    /// A blocked call would keep the server from stopping.
    ~HttpFixture() { released = true; }

    HttpFixture(const HttpFixture &) = delete;
    HttpFixture &operator=(const HttpFixture &) = delete;

    [[nodiscard]] bool isTls() const { return server->url().startsWith("https:"_L1); }

    [[nodiscard]] quint16 port() const
    {
        return static_cast<quint16>(server->url().section(u':', -1).toUInt());
    }
};

/// Issues the server's certificate. `connected` trusts it.
inline const TestAuthority &authority()
{
    static const TestAuthority made;
    return made;
}

inline QSslConfiguration tlsOf(const Issued &issued)
{
    const QTemporaryDir dir;
    const auto loaded = config::loadTls(
        {.certificateFile = writeFile(dir.path(), u"cert.pem"_s, issued.certificate),
         .keyFile = writeFile(dir.path(), u"key.pem"_s, issued.key)});
    if (!loaded)
        qFatal("%s", qPrintable(loaded.error().message));
    return loaded->configuration;
}

inline QSslConfiguration clientTls()
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setCaCertificates(authority().certificates());
    return tls;
}

/// Returns a socket after its TLS handshake, or null after an error or timeout.
inline std::unique_ptr<QSslSocket> handshaken(quint16 port, const QSslConfiguration &tls,
                                              int milliseconds = deadlineMs)
{
    auto socket = std::make_unique<QSslSocket>();
    socket->setSslConfiguration(tls);
    socket->connectToHostEncrypted(u"127.0.0.1"_s, port);
    QElapsedTimer timer;
    timer.start();
    while (!socket->isEncrypted() && timer.elapsed() < milliseconds) {
        awaitEvents();
        if (socket->error() != QAbstractSocket::UnknownSocketError)
            break;
    }
    if (!socket->isEncrypted())
        return nullptr;
    return socket;
}

/// Connects without sending anything, not even a TLS handshake.
inline std::unique_ptr<QTcpSocket> mutelyConnected(const HttpFixture &fixture)
{
    auto socket = std::make_unique<QTcpSocket>();
    socket->connectToHost(QHostAddress::LocalHost, fixture.port());
    if (!socket->waitForConnected(deadlineMs))
        qFatal("cannot connect");
    return socket;
}

inline std::unique_ptr<QTcpSocket> connected(const HttpFixture &fixture)
{
    if (!fixture.isTls())
        return mutelyConnected(fixture);
    // The server may have to accept hundreds of other connections first.
    auto socket = handshaken(fixture.port(), clientTls());
    if (!socket)
        qFatal("no TLS");
    return socket;
}

/// Returns all received bytes up to a timeout, the end of the connection or the text `until`.
inline QByteArray receive(QTcpSocket &socket, const QByteArray &until,
                          int milliseconds = deadlineMs)
{
    QByteArray received;
    QElapsedTimer timer;
    timer.start();
    // Searches new bytes only, because a stream can have many megabytes.
    qsizetype searched = 0;
    while (received.indexOf(until, searched) < 0 && timer.elapsed() < milliseconds) {
        searched = std::max<qsizetype>(0, received.size() - until.size());
        awaitEvents();
        received += socket.readAll();
        if (socket.state() != QAbstractSocket::ConnectedState && socket.bytesAvailable() == 0)
            break;
    }
    return received;
}

inline QByteArray ask(const HttpFixture &fixture, const QByteArray &bytes,
                      const QByteArray &until = "}")
{
    const auto socket = connected(fixture);
    socket->write(bytes);
    return receive(*socket, until);
}

/// From 6.8 on, Qt writes the names of headers in lower case.
inline bool hasHeader(const QByteArray &response, const QByteArray &start)
{
    return response.toLower().contains("\r\n" + start.toLower());
}

} // namespace sb::test
