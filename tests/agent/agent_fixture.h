// sb-agent between a scripted server and a directory of secrets.
#pragma once

#include "tests/support/deadline.h"
#include "tests/support/fakes/scripted_control_plane.h"
#include "tests/support/programs/agent_process.h"

#include <memory>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace sb::test {

struct AgentFixture
{
    AgentFixture()
        : variables{
              {QStringLiteral("SB_CP_ENDPOINT"), plane.url().toString()},
              {QStringLiteral("SB_INSECURE_TRANSPORT"), QStringLiteral("true")},
              {QStringLiteral("SB_AGENT_ID"), plane.agentId().toString(QUuid::WithoutBraces)},
              {QStringLiteral("SB_AGENT_SECRET"), QString::fromLatin1(plane.agentSecret())},
              {QStringLiteral("SB_FILE_ROOT"), root.path()},
              {QStringLiteral("SB_LOCAL_ADDR"), QStringLiteral("127.0.0.1:0")},
              {QStringLiteral("SB_CLAIM_INTERVAL"), QStringLiteral("50ms")},
              {QStringLiteral("SB_HEARTBEAT_INTERVAL"), QStringLiteral("200ms")},
          }
    {}

    void start() { agent = std::make_unique<AgentProcess>(variables); }

    void writeSecret(const QString &ref, const QByteArray &content) const
    {
        QFile file(pathOf(ref));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("cannot write %s", qPrintable(file.fileName()));
    }

    /// Returns an empty array when the secret does not exist.
    [[nodiscard]] QByteArray secret(const QString &ref) const
    {
        QFile file(pathOf(ref));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    [[nodiscard]] QString pathOf(const QString &ref) const
    {
        return root.path() + u'/' + ref + QStringLiteral(".json");
    }

    /// Waits for the end of the job.
    [[nodiscard]] JobEnd endOf(const QUuid &job) const
    {
        const bool isOver = waitUntil([&] { return plane.endOf(job).has_value(); });
        if (isOver)
            return *plane.endOf(job);
        qWarning("the job %s is %s", qPrintable(job.toString(QUuid::WithoutBraces)),
                 plane.isClaimed(job) ? "claimed" : "not claimed");
        // Qt Test cuts a long message.
        for (const QByteArray &line : agent->output().split('\n'))
            qWarning("%s", line.constData());
        return {.status = QStringLiteral("none"), .error = QString::fromUtf8(agent->output())};
    }

    ScriptedControlPlane plane;
    QTemporaryDir root;
    std::map<QString, QString> variables;
    std::unique_ptr<AgentProcess> agent;
};

} // namespace sb::test
