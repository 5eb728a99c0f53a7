// Serves the agent's probes: /healthz, /readyz and /metrics. They need no authentication, so each
// connection is limited to one request of bounded size and duration, and the number of connections
// is capped.
#pragma once

#include "agent/app/agent.h"
#include "shared/process/listen_address.h"

#include <QList>
#include <QTcpServer>

class QTcpSocket;

namespace sb::agent {

class LocalServer : public QObject
{
    Q_OBJECT

public:
    /// Other machines only get the metrics, because /readyz includes the stores' error messages.
    enum class Paths { All, OnlyMetrics };

    /// `agent` must outlive this object.
    LocalServer(const Agent &agent, Paths paths);

    /// Returns the port, or Unavailable if the address is in use.
    [[nodiscard]] core::Result<quint16> listen(const process::ListenAddress &address);

private:
    void acceptConnections();
    void drop(QTcpSocket *socket);
    void serve(QTcpSocket *socket);
    [[nodiscard]] QByteArray responseTo(const QByteArray &requestLine) const;

    const Agent &m_agent;
    Paths m_paths;
    /// The open connections, oldest first. Declared before m_server, whose destructor closes them.
    QList<QTcpSocket *> m_sockets;
    QTcpServer m_server;
};

} // namespace sb::agent
