// The HTTP server. Accepts connections, gives each one a ClientConnection, and passes them to Qt's
// server. Enforces deadlines and tracks resource usage across all connections (invariant S11).
#pragma once

#include "server/platform/http/api_server.h"
#include "server/platform/http/body_budget.h"
#include "server/platform/http/dispatcher.h"
#include "server/platform/http/router.h"
#include "server/platform/memory/budget.h"
#include "shared/core/result.h"

#include <functional>
#include <memory>
#include <optional>

#include <QHostAddress>
#include <QList>
#include <QSet>
#include <QSslConfiguration>
#include <QTcpServer>
#include <QTimer>

namespace sb::http {

class ClientConnection;

/// One entry of the access log, written when the final status is known. Contains no query and no
/// body.
struct AccessRecord
{
    QByteArray method = {};
    /// The route's path template. Empty if no route matched.
    QByteArray route = {};
    int status = 0;
    qint64 microseconds = 0;
    qint64 bytesIn = 0;
    qint64 bytesOut = 0;
    domain::CallContext call = {};
};

struct ServerOptions
{
    QHostAddress address = QHostAddress::LocalHost;
    quint16 port = 0;
    /// Absent for plain HTTP.
    std::optional<QSslConfiguration> tls = {};
    /// True if all requests come through a proxy, whether or not their headers show it.
    bool isBehindProxy = false;
    Limits limits = {};
    std::shared_ptr<memory::Budget> memory = std::make_shared<memory::Budget>();
    WorkerSettings workers = {};
    Pipeline pipeline = {};
    /// If not set, large bodies are read without a credential check.
    HeadCheck headCheck = {};
    /// Runs on the event loop. If not set, calls run in arrival order with no per-sender limit.
    std::function<Sender(const Request &)> senderOf = {};
    /// Called for each request whose path matches no route. If it returns nullopt, the client gets
    /// a problem document.
    std::function<std::optional<Response>(const Request &)> unknownPath = {};
    ExceptionTranslator translate = {};
    std::function<void(const AccessRecord &)> accessLog = {};
    std::function<void()> onThreadEnd = {};
};

struct ServerStats
{
    qsizetype connections = 0;
    qsizetype queuedNormal = 0;
    qsizetype queuedAsking = 0;
    qsizetype queuedReserved = 0;
    qsizetype queuedPassword = 0;
    qsizetype queuedIdentityProvider = 0;
    qsizetype parked = 0;
    qint64 bodyBytesInFlight = 0;
    qint64 budgetBytesUsed = 0;
    quint64 refusedConnections = 0;
    quint64 droppedConnections = 0;
    qsizetype handshakes = 0;
    quint64 failedHandshakes = 0;
};

class Server final : public QTcpServer
{
    Q_OBJECT

public:
    /// `routes` must outlive the server.
    Server(ServerOptions options, const RouteTable &routes);
    ~Server() override;

    /// Starts accepting connections and returns the port. Returns Unavailable with the system's
    /// error text on failure.
    [[nodiscard]] core::Result<quint16> listen();
    /// For example `https://127.0.0.1:8080`.
    [[nodiscard]] QString url() const;

    /// Applies to new connections. Open connections keep their settings. Only for a server created
    /// with TLS.
    void setTls(const QSslConfiguration &tls) { m_options.tls = tls; }

    /// Stops accepting connections, closes idle ones, responds to parked calls and finishes running
    /// ones. Emits `drained` when no connections are left or the grace period is over.
    void beginDrain(Milliseconds grace);

    /// Runs parked calls again soon. Callable from any thread.
    void wake() { m_dispatcher.wake(); }

    /// Call only in the server's thread.
    [[nodiscard]] ServerStats figures() const;

Q_SIGNALS:
    void drained();

protected:
    void incomingConnection(qintptr descriptor) override;

private:
    friend class ClientConnection;

    [[nodiscard]] Milliseconds idleTimeout() const;
    void startHandshake(QSslSocket *socket, ClientConnection *connection);
    void forget(ClientConnection *connection);
    void updateMemory(qint64 addedConnectionBytes);
    [[nodiscard]] bool holdsTooMuch() const;
    void dropSlowClients();
    void finishDrain();

    ServerOptions m_options;
    Router m_router;
    ApiServer m_qtServer;
    BodyBudget m_bodies;
    /// What the connections hold, apart from large bodies.
    qint64 m_connectionBytes = 0;
    /// Both of the above.
    memory::Claim m_memory{*m_options.memory};
    /// Defers dropSlowClients(), because Qt's server may be in the middle of reading a connection.
    QTimer m_drop;
    QSet<ClientConnection *> m_connections;
    /// Connections in their TLS handshake, oldest first.
    QList<ClientConnection *> m_handshakes;
    QTimer m_sweep;
    quint64 m_refused = 0;
    quint64 m_dropped = 0;
    quint64 m_failedHandshakes = 0;
    bool m_isDraining = false;
    bool m_isDrained = false;
    Dispatcher m_dispatcher;
};

} // namespace sb::http
