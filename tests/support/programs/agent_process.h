// Runs sb-agent as a separate process.
#pragma once

#include <map>
#include <memory>

#include <QProcess>
#include <QString>
#include <QStringList>
#include <QUrl>

namespace sb::test {

class AgentProcess
{
public:
    /// The process gets only these variables and PATH. The constructor does not wait for the start.
    explicit AgentProcess(const std::map<QString, QString> &variables,
                          const QStringList &arguments = {});
    AgentProcess(const AgentProcess &) = delete;
    AgentProcess &operator=(const AgentProcess &) = delete;
    ~AgentProcess();

    /// Returns the address of the agent's health probes, or an empty URL if the agent ended before
    /// it printed it.
    [[nodiscard]] QUrl probes();
    /// Returns status and body of a probe, with status 0 if there is no answer.
    [[nodiscard]] std::pair<int, QByteArray> probe(const QString &path);

    void terminate() { m_process.terminate(); }

    /// Returns the exit code, or -1 after a crash, a kill or a timeout.
    [[nodiscard]] int exitCode();

    [[nodiscard]] qint64 pid() const { return m_process.processId(); }

    /// Returns everything written to standard output and error so far.
    [[nodiscard]] QByteArray output();

private:
    QProcess m_process;
    QByteArray m_output;
};

} // namespace sb::test
