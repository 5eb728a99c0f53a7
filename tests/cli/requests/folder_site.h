// A server with real agents for Parameter Store, Azure, Google and files. Only /shop/prod/ needs an
// approval.
#pragma once

#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/fakes/aws_parameters_server.h"
#include "tests/support/fakes/azure_vault_server.h"
#include "tests/support/fakes/google_secrets_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <list>

#include <QJsonObject>

namespace sb::test {

using namespace Qt::StringLiterals;

class FolderSite
{
public:
    FolderSite()
    {
        for (const QString &role : {u"admin"_s, u"developer"_s, u"approver"_s})
            sbctl.login(role);
        runSql(sbctl.programs.databaseUrl(), "UPDATE workflow_definitions SET min_approvers = 0");
    }

    /// Starts the agents and discovers what the test has put in the stores.
    void start()
    {
        startAgent(u"aws-params"_s, u"params"_s, parameters.settings());
        startAgent(u"azure-kv"_s, u"azure"_s, azure.settings());
        startAgent(u"gcp-sm"_s, u"google"_s, google.settings());
        startAgent(u"file"_s, u"files"_s, {{u"SB_FILE_ROOT"_s, files.path()}});
        VERIFY_MATCH(asAdmin(u"protect params:/shop/prod/ --production --yes --approver "
                             u"approver@secret-broker.dev"_s),
                     u"^0 "_s);
    }

    /// Starts an agent for another store, and discovers its secrets.
    void startAgent(const QString &type, const QString &store, std::map<QString, QString> settings)
    {
        const QString identity = sbctl.runtimeDirectory(store) + u"/identity"_s;
        VERIFY_MATCH(asAdmin(u"agent create %2 --provider %1 --store %2 --identity-file %3"_s.arg(
                         type, store, identity)),
                     u"^0 "_s);
        settings.insert({{u"SB_CP_ENDPOINT"_s, sbctl.server},
                         {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                         {u"SB_IDENTITY_FILE"_s, identity},
                         {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                         {u"SB_CLUSTER_NAME"_s, store}});
        m_agents.emplace_back(settings);
        QTRY_COMPARE(sql(u"SELECT count(*) FROM stores"_s).toLongLong(), std::ssize(m_agents));
        VERIFY_MATCH(asAdmin(u"job discover %1 --store %2 --wait"_s.arg(type, store)), u"^0 "_s);
    }

    /// These two return the exit code, followed by both output streams.
    QString asAdmin(const QString &line) { return outputOf(sbctl.runLine(u"admin"_s, line)); }

    QString run(const QString &line, const QByteArray &input = {})
    {
        return outputOf(sbctl.runLine(u"developer"_s, line, input));
    }

    QJsonObject json(const QString &line)
    {
        const SbctlRun done = sbctl.runLine(u"developer"_s, u"-o json "_s + line);
        if (done.exitCode != 0)
            qWarning("%s: %s", qPrintable(line), done.error.constData());
        return done.json().toObject();
    }

    std::unique_ptr<Terminal> open(const QString &line)
    {
        constexpr unsigned short columns = 200;
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                                          sbctl.environmentOf(u"developer"_s), columns);
    }

    QString sql(const QString &query)
    {
        return sqlValue(sbctl.programs.databaseUrl(), query.toUtf8());
    }

    /// Has the agent report a secret's keys now, because sbctl only waits a few seconds for them.
    void lookUpKeys(const QString &name)
    {
        const QString row = u" FROM secrets WHERE secret_ref = '%1'"_s.arg(name);
        const QString path = u"/api/v1/secrets/%1/refresh"_s.arg(sql(u"SELECT id"_s + row));
        QCOMPARE(sbctl.programs.call("POST", path, u"developer"_s).status / 100, 2);
        QTRY_COMPARE(sql(u"SELECT count(key_names)"_s + row), u"1"_s);
    }

    int requestCount() { return sql(u"SELECT count(*) FROM access_requests"_s).toInt(); }

    /// Returns the IDs of the pending requests, oldest first.
    QStringList pending()
    {
        return sql(u"SELECT coalesce(string_agg(id::text, ' ' ORDER BY created_at), '') "
                   u"FROM access_requests WHERE status = 'pending'"_s)
            .split(u' ', Qt::SkipEmptyParts);
    }

    void approve(const QStringList &ids)
    {
        for (const QString &id : ids)
            QCOMPARE(
                sbctl.programs
                    .call("POST", u"/api/v1/requests/%1/approve"_s.arg(id), u"approver"_s, "{}")
                    .status,
                200);
    }

    /// Returns the path of a new file with this content.
    QString fileWith(const QByteArray &content)
    {
        QFile file(m_inputs.filePath(QString::number(++m_inputCount)));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
            qFatal("cannot write %s", qPrintable(file.fileName()));
        return file.fileName();
    }

    AwsParametersServer parameters;
    AzureVaultServer azure;
    GoogleSecretsServer google;
    QTemporaryDir files;
    SbctlFixture sbctl{ProgramFixture::Environment()};

private:
    static QString outputOf(const SbctlRun &run)
    {
        return run.ending() + QString::fromUtf8(run.out);
    }

    QTemporaryDir m_inputs;
    int m_inputCount = 0;
    std::list<AgentProcess> m_agents;
};

/// Types the value at the prompt, and again when asked to repeat it.
[[nodiscard]] inline bool enterTwice(Terminal &terminal, const QByteArray &prompt,
                                     const QByteArray &value)
{
    for (const QByteArray &text : {QByteArray(prompt + ": "), "again: "_ba}) {
        if (!terminal.hasNext(text))
            return false;
        terminal.type(value + '\n');
    }
    return true;
}

[[nodiscard]] inline bool replyTo(Terminal &terminal, const QByteArray &question,
                                  const QByteArray &reply)
{
    if (!terminal.hasNext(question))
        return false;
    terminal.type(reply + '\n');
    return true;
}

} // namespace sb::test
