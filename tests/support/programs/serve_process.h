// Runs `sb-server serve` as a separate process that is configured only by its environment.
#pragma once

#include "tests/support/deadline.h"

#include <map>

#include <QProcess>
#include <QString>
#include <QTemporaryDir>
#include <QUrl>

namespace sb::test {

class ServeProcess
{
public:
    using Environment = std::map<QString, QString>;

    /// Configures a development server on `port` of this machine with the database at
    /// `databaseUrl`. The settings in `more` override the others. Servers with the same settings
    /// share their keys. The constructor does not start the server.
    ServeProcess(const QString &databaseUrl, quint16 port, const Environment &more = {});
    ServeProcess(const ServeProcess &) = delete;
    ServeProcess &operator=(const ServeProcess &) = delete;
    ~ServeProcess();

    /// Returns when the server listens. An error aborts the test.
    void start();

    /// Sends SIGTERM and returns immediately.
    void terminate() { m_process.terminate(); }

    void kill();

    [[nodiscard]] bool runs() const { return m_process.state() == QProcess::Running; }

    /// Returns the exit code, or -1 after a crash, a kill or a timeout.
    [[nodiscard]] int exitCode(int milliseconds = deadlineMs);

    [[nodiscard]] QUrl url() const;

    [[nodiscard]] quint16 port() const { return m_port; }

    [[nodiscard]] qint64 pid() const { return m_process.processId(); }

    /// Returns the output of all runs so far.
    [[nodiscard]] QByteArray output() const;

private:
    quint16 m_port;
    QTemporaryDir m_dir;
    QProcess m_process;
};

/// Returns an unused port of this machine.
[[nodiscard]] quint16 freePort();

} // namespace sb::test
