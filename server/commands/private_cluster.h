// The PostgreSQL instance that `sb-server dev` creates and runs. It listens only on a Unix socket.
// If the program runs as root, PostgreSQL runs as an unprivileged user.
#pragma once

#include <stdexcept>

#include <QProcess>
#include <QString>
#include <QTemporaryDir>

namespace sb::cluster {

/// PostgreSQL is not installed or does not start. The text is for the operator.
class ClusterError : public std::runtime_error
{
public:
    explicit ClusterError(const QString &text) : std::runtime_error(text.toStdString()) {}
};

class PrivateCluster
{
public:
    /// `directory` is created if it is missing; its parent must exist. It contains all files of the
    /// cluster.
    explicit PrivateCluster(QString directory);
    PrivateCluster(const PrivateCluster &) = delete;
    PrivateCluster &operator=(const PrivateCluster &) = delete;
    ~PrivateCluster();

    /// Creates the cluster if needed, starts it and waits until it accepts connections. Recovers
    /// from an earlier crash of this program or of PostgreSQL. Throws ClusterError.
    /// Call this on a thread that lives as long as the program: PostgreSQL stops when that thread
    /// ends.
    void start();
    /// From now on, restarts PostgreSQL one second after an unexpected exit, such as one caused by
    /// a full disk. Needs the event loop of the thread that called start().
    void keepRunning();
    /// Stops PostgreSQL, and kills it if it hasn't exited after 10 seconds.
    void stop();

    [[nodiscard]] bool isRunning() const { return m_server.state() == QProcess::Running; }

    /// Returns the connection URL for `role` and `database`. Valid after start().
    [[nodiscard]] QString url(const QString &role, const QString &database) const;
    /// The role that initdb creates. It owns the cluster.
    static const QString &owner();

private:
    void prepareDirectory();
    void initialise();
    void launch();
    [[nodiscard]] bool waitUntilReady();
    void chooseSocketPath();
    void confine(QProcess &process) const;
    [[nodiscard]] QString logTail() const;

    QString m_directory;
    /// Open descriptor of the cluster directory. PostgreSQL's user may lack access to the parent
    /// directories, so PostgreSQL reaches the directory through this descriptor.
    int m_descriptor = -1;
    /// Temporary directory with a short symlink to the socket directory. Used if the real path is
    /// too long for a socket or contains a comma.
    QTemporaryDir m_link;
    QString m_socketPath;
    QProcess m_server;
};

} // namespace sb::cluster
