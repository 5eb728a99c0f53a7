// A PostgreSQL with the access rules of Debian's package. The socket accepts a system user with the
// name of the role. Network connections need a password.
#pragma once

#include <QProcess>
#include <QString>
#include <QTemporaryDir>

namespace sb::test {

class PeerCluster
{
public:
    /// Aborts the test if PostgreSQL is not installed.
    PeerCluster();
    PeerCluster(const PeerCluster &) = delete;
    PeerCluster &operator=(const PeerCluster &) = delete;
    ~PeerCluster();

    /// Starts or restarts the server with one extra line at the top of pg_hba.conf.
    void start(const QByteArray &firstRule = {});

    /// Returns the directory of the socket.
    [[nodiscard]] QString directory() const { return m_dir.path(); }

    [[nodiscard]] quint16 port() const { return m_port; }

private:
    void stop();
    void runUnprivileged(QProcess &process) const;

    QTemporaryDir m_dir;
    quint16 m_port = 0;
    QProcess m_server;
};

} // namespace sb::test
