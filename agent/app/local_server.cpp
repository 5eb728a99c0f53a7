#include "agent/app/local_server.h"

#include "shared/codec/json_writer.h"

#include <chrono>

#include <QTcpSocket>
#include <QTimer>

namespace sb::agent {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype largestHead = 8 * 1024;
constexpr qsizetype maxConnections = 16;
constexpr std::chrono::seconds maxStay(5);

QByteArray httpResponse(const QByteArray &status, const QByteArray &type, const QByteArray &body)
{
    return "HTTP/1.1 " + status + "\r\nContent-Type: " + type +
           "\r\nContent-Length: " + QByteArray::number(body.size()) +
           "\r\nConnection: close\r\n\r\n" + body;
}

QByteArray statusResponse(const QByteArray &status, const QByteArray &word)
{
    return httpResponse(status, "application/json", R"({"status":")" + word + R"("})");
}

/// Builds the 503 response for /readyz, which lists the lock's fault and each faulty store with its
/// cause.
QByteArray notReady(const QMap<QString, QString> &stores, const QString &lockFault)
{
    codec::JsonWriter json;
    json.beginObject().field(u"status", u"not_ready"_s).fieldIfPresent(u"lock", lockFault);
    if (!stores.isEmpty()) {
        json.key(u"stores").beginObject();
        for (auto store = stores.begin(); store != stores.end(); ++store)
            json.field(store.key(), store.value());
        json.endObject();
    }
    json.endObject();
    return httpResponse("503 Service Unavailable", "application/json", json.take());
}

} // namespace

LocalServer::LocalServer(const Agent &agent, Paths paths) : m_agent(agent), m_paths(paths)
{
    connect(&m_server, &QTcpServer::newConnection, this, &LocalServer::acceptConnections);
}

core::Result<quint16> LocalServer::listen(const process::ListenAddress &address)
{
    if (!m_server.listen(address.host, address.port))
        return core::failure(
            core::ErrorCode::Unavailable,
            u"The agent cannot listen on %1 (%2): %3"_s.arg(
                address.toText(),
                m_paths == Paths::All ? u"SB_LOCAL_ADDR"_s : u"SB_AGENT_METRICS_ADDR"_s,
                m_server.errorString()));
    return m_server.serverPort();
}

void LocalServer::acceptConnections()
{
    while (QTcpSocket *socket = m_server.nextPendingConnection()) {
        // Close the oldest connection, so that idle connections cannot block a probe.
        if (m_sockets.size() >= maxConnections)
            drop(m_sockets.first());
        m_sockets.append(socket);
        socket->setReadBufferSize(largestHead + 1);
        connect(socket, &QTcpSocket::readyRead, this, [this, socket] { serve(socket); });
        connect(socket, &QTcpSocket::disconnected, this, [this, socket] { drop(socket); });
        QTimer::singleShot(maxStay, socket, [this, socket] { drop(socket); });
    }
}

void LocalServer::drop(QTcpSocket *socket)
{
    m_sockets.removeOne(socket);
    socket->disconnect(this);
    socket->abort();
    socket->deleteLater();
}

void LocalServer::serve(QTcpSocket *socket)
{
    // If the connection is closing, we have already sent its response.
    if (socket->state() != QTcpSocket::ConnectedState)
        return;
    const QByteArray head = socket->peek(largestHead + 1);
    const bool isWhole = head.contains("\r\n\r\n");
    if (!isWhole && head.size() <= largestHead)
        return;
    // Drain the socket. Closing it with unread bytes would reset the connection before the response
    // arrives.
    socket->readAll();
    socket->write(isWhole ? responseTo(head.first(head.indexOf("\r\n")))
                          : statusResponse("431 Request Header Fields Too Large", "too_large"));
    socket->disconnectFromHost();
}

QByteArray LocalServer::responseTo(const QByteArray &requestLine) const
{
    const QList<QByteArray> words = requestLine.split(' ');
    if (words.size() != 3 || !words[2].startsWith("HTTP/1."))
        return statusResponse("400 Bad Request", "bad_request");
    if (words[0] != "GET")
        return statusResponse("405 Method Not Allowed", "method_not_allowed");
    const QByteArray path = words[1].split('?').first();
    if (path == "/healthz" && m_paths == Paths::All)
        return statusResponse("200 OK", "ok");
    if (path == "/readyz" && m_paths == Paths::All)
        return m_agent.isReady() ? statusResponse("200 OK", "ready")
                                 : notReady(m_agent.storeTroubles(), m_agent.lockFault());
    if (path == "/metrics")
        return httpResponse("200 OK", "text/plain; version=0.0.4; charset=utf-8",
                            m_agent.metricsText());
    return statusResponse("404 Not Found", "not_found");
}

} // namespace sb::agent

#include "moc_local_server.cpp"
