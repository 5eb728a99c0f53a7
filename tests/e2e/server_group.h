// Three servers with one database behind haproxy, and an agent that connects through haproxy.
#pragma once

#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/people.h"
#include "tests/support/programs/serve_process.h"

#include <array>

namespace sb::test {

class ServerGroup
{
public:
    static constexpr std::size_t count = 3;

    /// Creates a database with users and starts all processes. An error aborts the test.
    ServerGroup();
    ServerGroup(const ServerGroup &) = delete;
    ServerGroup &operator=(const ServerGroup &) = delete;
    ~ServerGroup();

    [[nodiscard]] ServeProcess &server(std::size_t at) { return *m_servers.at(at); }

    /// Returns the URL of the proxy.
    [[nodiscard]] QUrl url() const;

    [[nodiscard]] QString ownerUrl() const;

    /// Returns the directory of the agent's files.
    [[nodiscard]] QString files() const { return m_files.path(); }

    /// Returns the output of all servers and the agent.
    [[nodiscard]] QByteArray logs();

private:
    void startProxy();
    void startAgent();

    QString m_databaseUrl;
    QTemporaryDir m_files;
    QTemporaryDir m_proxyDir;
    quint16 m_proxyPort = freePort();
    std::array<std::unique_ptr<ServeProcess>, count> m_servers;
    QProcess m_proxy;
    std::unique_ptr<AgentProcess> m_agent;
};

} // namespace sb::test
