// Runs the real programs as processes: `sb-server dev`, and an agent with its files. Tests can
// stop, kill and restart them.
#pragma once

#include "tests/support/deadline.h"
#include "tests/support/programs/http_caller.h"

#include <map>
#include <memory>

#include <QProcess>
#include <QTemporaryDir>

namespace sb::test {

/// Returns the path of a program under test, in the directory SB_BINARY_DIR.
[[nodiscard]] QString programPath(const QString &name);

/// Returns this process's environment without variables such as SB_BINARY_DIR, which the server and
/// the agent would refuse.
[[nodiscard]] QProcessEnvironment environmentWithoutSettings();

class ProgramFixture
{
public:
    using Environment = std::map<QString, QString>;

    /// `environment` has more settings. Each program gets only its own.
    explicit ProgramFixture(Environment environment = {});
    ProgramFixture(const ProgramFixture &) = delete;
    ProgramFixture &operator=(const ProgramFixture &) = delete;
    ~ProgramFixture();

    /// Starts the server and waits until it is ready. An error aborts the test.
    void startServer();
    void stopServer();
    void killServer();
    /// Sends SIGKILL to the main process of the server's private PostgreSQL.
    void killPostgres();

    [[nodiscard]] bool serverRuns() const { return m_server.state() == QProcess::Running; }

    /// Starts the agent. The first call also mints it.
    void startAgent();
    void stopAgent();
    void killAgent();

    [[nodiscard]] bool agentRuns() const { return m_agent.state() == QProcess::Running; }

    [[nodiscard]] Reply call(const QByteArray &method, const QString &path, const QString &role,
                             const QByteArray &body = {}, client::HttpHeaders headers = {});
    /// Waits until the request has one of these states. Returns the last state seen.
    QString waitForStatus(const QString &requestId, const QStringList &wanted,
                          int milliseconds = deadlineMs);
    [[nodiscard]] QString filePath(const QString &ref) const;

    [[nodiscard]] QString directory() const { return m_dir.path(); }

    [[nodiscard]] QString databaseUrl() const { return m_databaseUrl; }

    [[nodiscard]] QUrl url() const { return m_url; }

    [[nodiscard]] QByteArray bearerOf(const QString &role) { return tokenOf(role); }

    /// Returns the e-mail address and password of the user with that role.
    [[nodiscard]] const std::pair<QString, QString> &loginOf(const QString &role) const
    {
        return m_logins.at(role);
    }

    [[nodiscard]] qint64 serverPid() const { return m_server.processId(); }

    /// Returns everything that the programs have written to standard output and error so far.
    [[nodiscard]] QByteArray logs() const;

private:
    enum class Program { Server, Agent };

    void forgetToken(const QString &role) { m_tokens.erase(role); }

    [[nodiscard]] QByteArray tokenOf(const QString &role);
    [[nodiscard]] QProcessEnvironment environmentFor(Program program) const;

    QTemporaryDir m_dir;
    Environment m_environment;
    QProcess m_server;
    QProcess m_agent;
    quint16 m_port = 0;
    QString m_databaseUrl;
    QUrl m_url;
    std::unique_ptr<HttpCaller> m_http;
    std::map<QString, std::pair<QString, QString>> m_logins;
    std::map<QString, QByteArray> m_tokens;
    QString m_agentId;
    QString m_agentSecret;
};

} // namespace sb::test
