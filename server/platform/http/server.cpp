#include "server/platform/http/server.h"

#include "server/platform/http/client_connection.h"

#include <algorithm>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <ranges>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

#include <QLoggingCategory>
#include <QSslSocket>
#include <QUrl>

namespace sb::http {

using namespace Qt::StringLiterals;

namespace {

Q_LOGGING_CATEGORY(tlsLog, "sb.tls")

constexpr int backlog = 4096;

/// Keeps the kernel from buffering megabytes for a slow client. The budget can't see that memory,
/// but a container's limit includes it.
void limitUnsentBytes(qintptr descriptor)
{
    constexpr int bytes = 128 * 1024;
    (void)::setsockopt(static_cast<int>(descriptor), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes,
                       sizeof bytes);
}

} // namespace

Server::Server(ServerOptions options, const RouteTable &routes)
    : m_options(std::move(options)), m_router(routes), m_qtServer(idleTimeout()),
      m_bodies(m_options.limits),
      m_dispatcher(m_options.workers, m_options.translate, m_options.onThreadEnd)
{
    connect(&m_sweep, &QTimer::timeout, this, [this] {
        const auto now = std::chrono::steady_clock::now();
        for (ClientConnection *connection : QSet<ClientConnection *>(m_connections))
            connection->checkDeadlines(now);
        // Running calls can also fill the budget.
        dropSlowClients();
    });
    m_sweep.start(m_options.limits.sweep);
    m_drop.setSingleShot(true);
    connect(&m_drop, &QTimer::timeout, this, &Server::dropSlowClients);
}

Server::~Server()
{
    for (ClientConnection *connection : QSet<ClientConnection *>(m_connections))
        connection->giveUp();
}

core::Result<quint16> Server::listen()
{
    setListenBacklogSize(backlog);
    if (!QTcpServer::listen(m_options.address, m_options.port))
        return core::failure(core::ErrorCode::Unavailable, errorString());
    m_qtServer.bind(this);
    // `bind` made our own member `m_qtServer` the parent of this object, so undo that.
    setParent(nullptr);
    return serverPort();
}

QString Server::url() const
{
    QUrl url;
    url.setScheme(m_options.tls ? u"https"_s : u"http"_s);
    url.setHost(serverAddress().toString());
    url.setPort(serverPort());
    return url.toString();
}

Milliseconds Server::idleTimeout() const
{
    return m_options.isBehindProxy ? m_options.limits.idleBehindProxy : m_options.limits.idle;
}

void Server::incomingConnection(qintptr descriptor)
{
    if (m_connections.size() >= m_options.limits.connections) {
        ++m_refused;
        static constexpr char busy[] =
            "HTTP/1.1 503 Service Unavailable\r\nRetry-After: 1\r\nConnection: close\r\n"
            "Content-Length: 0\r\n\r\n";
        // Best effort, without blocking. During a flood the client may only see the connection
        // close.
        if (!m_options.tls)
            (void)::send(static_cast<int>(descriptor), busy, sizeof busy - 1,
                         MSG_NOSIGNAL | MSG_DONTWAIT);
        ::close(static_cast<int>(descriptor));
        return;
    }
    limitUnsentBytes(descriptor);
    auto *tls = m_options.tls ? new QSslSocket(this) : nullptr;
    QTcpSocket *socket = tls ? tls : new QTcpSocket(this);
    socket->setSocketDescriptor(descriptor);
    auto *connection = new ClientConnection(*this, *socket);
    m_connections.insert(connection);
    if (tls) {
        startHandshake(tls, connection);
    } else {
        connection->open();
        addPendingConnection(socket);
    }
}

void Server::startHandshake(QSslSocket *socket, ClientConnection *connection)
{
    // At the limit, abort the oldest handshake, because a legitimate one only takes milliseconds.
    if (m_handshakes.size() >= m_options.limits.handshakes)
        m_handshakes.first()->giveUp();
    m_handshakes.append(connection);
    connect(socket, &QSslSocket::encrypted, connection, [this, socket, connection] {
        m_handshakes.removeOne(connection);
        connection->open();
        addPendingConnection(socket);
    });
    socket->setSslConfiguration(*m_options.tls);
    socket->startServerEncryption();
    // OpenSSL rejected the handshake before it began. The client only sees the connection close.
    if (socket->error() != QAbstractSocket::UnknownSocketError) {
        qCCritical(tlsLog, "cannot start the handshake: %s", qPrintable(socket->errorString()));
        connection->giveUp();
    }
}

void Server::forget(ClientConnection *connection)
{
    m_connections.remove(connection);
    if (m_handshakes.removeOne(connection))
        ++m_failedHandshakes;
    if (m_isDraining && m_connections.isEmpty())
        finishDrain();
}

void Server::updateMemory(qint64 addedConnectionBytes)
{
    m_connectionBytes += addedConnectionBytes;
    m_memory.resize(m_connectionBytes + m_bodies.taken());
    if (holdsTooMuch() && !m_drop.isActive())
        m_drop.start(0);
}

bool Server::holdsTooMuch() const
{
    return m_connectionBytes > m_options.limits.guaranteedConnectionBytes &&
           m_options.memory->isExceeded();
}

/// Makes room in the budget, starting with the client that has kept the server waiting the longest.
void Server::dropSlowClients()
{
    if (!holdsTooMuch())
        return;
    std::vector<ClientConnection *> slow(m_connections.begin(), m_connections.end());
    std::erase_if(slow, [](const ClientConnection *each) { return each->droppableBytes() == 0; });
    std::ranges::sort(slow, {}, &ClientConnection::dropRank);
    // Only count what can be dropped. Otherwise, calls that wait for a worker could use up the
    // guarantee, and every client would be dropped as soon as it had a response to read.
    qint64 held = std::ranges::fold_left(
        slow | std::views::transform(&ClientConnection::droppableBytes), qint64{0}, std::plus());
    for (ClientConnection *connection : slow) {
        if (held <= m_options.limits.guaranteedConnectionBytes || !m_options.memory->isExceeded())
            return;
        held -= connection->droppableBytes();
        ++m_dropped;
        connection->giveUp();
    }
}

void Server::beginDrain(Milliseconds grace)
{
    if (std::exchange(m_isDraining, true))
        return;
    close();
    m_dispatcher.releaseParked();
    for (ClientConnection *connection : QSet<ClientConnection *>(m_connections))
        connection->closeWhenIdle();
    if (m_connections.isEmpty())
        finishDrain();
    QTimer::singleShot(grace, this, &Server::finishDrain);
}

void Server::finishDrain()
{
    if (!std::exchange(m_isDrained, true))
        QMetaObject::invokeMethod(this, &Server::drained, Qt::QueuedConnection);
}

ServerStats Server::figures() const
{
    return {.connections = m_connections.size(),
            .queuedNormal = m_dispatcher.queued(WorkerPool::Normal),
            .queuedAsking = m_dispatcher.queued(WorkerPool::Asking),
            .queuedReserved = m_dispatcher.queued(WorkerPool::Reserved),
            .queuedPassword = m_dispatcher.queued(WorkerPool::Password),
            .queuedIdentityProvider = m_dispatcher.queued(WorkerPool::IdentityProvider),
            .parked = m_dispatcher.parked(),
            .bodyBytesInFlight = m_bodies.taken(),
            .budgetBytesUsed = m_options.memory->used(),
            .refusedConnections = m_refused,
            .droppedConnections = m_dropped,
            .handshakes = m_handshakes.size(),
            .failedHandshakes = m_failedHandshakes};
}

} // namespace sb::http

#include "moc_server.cpp"
