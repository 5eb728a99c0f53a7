#include "tests/support/programs/program_fixture.h"

#include "tests/support/deadline.h"
#include "tests/support/programs/serve_process.h"

#include <csignal>

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void waitForEnd(QProcess &process)
{
    if (process.state() != QProcess::NotRunning && !process.waitForFinished(deadlineMs))
        qFatal("%s does not end", qPrintable(process.program()));
}

QString outputOf(QProcess &process, const QString &program, const QStringList &arguments)
{
    process.start(program, arguments);
    // Another test may be creating the instance.
    if (!process.waitForFinished(2 * deadlineMs) || process.exitCode() != 0)
        qFatal("%s failed: %s", qPrintable(program), process.readAllStandardError().constData());
    return QString::fromUtf8(process.readAll()).trimmed();
}

/// Returns the directory of the stopped instance that tests/support/harness/dev_instance.py keeps.
QString keptInstance()
{
    QProcess python;
    python.setWorkingDirectory(qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/support"_s);
    return outputOf(python, u"python3"_s,
                    {u"-Bm"_s, u"harness.dev_instance"_s,
                     QCoreApplication::applicationDirPath() + u"/instances"_s});
}

/// Copies the development instance and its output to an empty directory.
void copyInstance(const QString &directory)
{
    static const QString kept = keptInstance();
    QProcess copy;
    outputOf(copy, u"cp"_s,
             {u"-a"_s, u"--reflink=auto"_s, kept + u"/data"_s, kept + u"/server.out"_s,
              kept + u"/server.log"_s, directory});
    if (!QDir(directory).rename(u"data"_s, u"server"_s))
        qFatal("cannot rename the copy of %s", qPrintable(kept));
}

} // namespace

QString programPath(const QString &name)
{
    return qEnvironmentVariable("SB_BINARY_DIR") + u'/' + name;
}

ProgramFixture::ProgramFixture(Environment environment)
    : m_environment(std::move(environment)), m_port(freePort())
{
    QDir(m_dir.path()).mkdir(u"files"_s);
}

ProgramFixture::~ProgramFixture()
{
    if (agentRuns())
        killAgent();
    if (serverRuns())
        stopServer();
}

QProcessEnvironment environmentWithoutSettings()
{
    QProcessEnvironment made = QProcessEnvironment::systemEnvironment();
    for (const QString &name : made.keys()) {
        if (name.startsWith("SB_"_L1))
            made.remove(name);
    }
    return made;
}

QProcessEnvironment ProgramFixture::environmentFor(Program program) const
{
    static const QRegularExpression agentSetting(
        u"\\ASB_(CLAIM_|HEARTBEAT_|CLUSTER_NAME|REPORT_KEY_NAMES|SHUTDOWN_GRACE)"_s);
    QProcessEnvironment made = environmentWithoutSettings();
    if (program == Program::Server) {
        made.insert(u"SB_LOGIN_RATE"_s, u"100000"_s);
        made.insert(u"SB_RATE_LIMIT"_s, u"0"_s);
        made.insert(u"PGOPTIONS"_s, u"-c statement_timeout=%1"_s.arg(deadlineMs));
    }
    for (const auto &[name, value] : m_environment) {
        if (!name.startsWith("SB_"_L1) ||
            name.contains(agentSetting) == (program == Program::Agent))
            made.insert(name, value);
    }
    return made;
}

void ProgramFixture::startServer()
{
    // Only a first start reads the password for the first users. They get real hashes then.
    if (!QFile::exists(m_dir.filePath(u"server"_s)) &&
        !m_environment.contains(u"SB_DEV_SEED_PASSWORD"_s))
        copyInstance(m_dir.path());
    const QString readyFile = m_dir.filePath(u"ready.json"_s);
    QFile::remove(readyFile);
    m_server.setProcessEnvironment(environmentFor(Program::Server));
    m_server.setStandardOutputFile(m_dir.filePath(u"server.out"_s), QIODevice::Append);
    m_server.setStandardErrorFile(m_dir.filePath(u"server.log"_s), QIODevice::Append);
    m_server.start(programPath(u"sb-server"_s),
                   {u"dev"_s, u"--data-dir"_s, m_dir.filePath(u"server"_s), u"--listen"_s,
                    u"127.0.0.1:%1"_s.arg(m_port), u"--ready-file"_s, readyFile});
    QElapsedTimer timer;
    timer.start();
    while (!QFile::exists(readyFile)) {
        if (timer.elapsed() > deadlineMs || m_server.waitForFinished(20))
            qFatal("sb-server is not ready: %s %s",
                   contentOf(m_dir.filePath(u"server.out"_s)).constData(),
                   contentOf(m_dir.filePath(u"server.log"_s)).right(2000).constData());
    }
    const QJsonObject ready = QJsonDocument::fromJson(contentOf(readyFile)).object();
    m_databaseUrl = ready.value("database_url"_L1).toString();
    m_url = QUrl(ready.value("url"_L1).toString());
    m_http = std::make_unique<HttpCaller>(m_url);
    for (const QJsonValue &user : ready.value("users"_L1).toArray())
        m_logins[user[u"role"].toString()] = {user[u"email"].toString(),
                                              user[u"password"].toString()};
}

void ProgramFixture::stopServer()
{
    m_server.terminate();
    waitForEnd(m_server);
}

void ProgramFixture::killServer()
{
    m_server.kill();
    waitForEnd(m_server);
}

void ProgramFixture::killPostgres()
{
    const QByteArray pidFile = contentOf(m_dir.filePath(u"server/postgres/data/postmaster.pid"_s));
    const auto pid = static_cast<pid_t>(pidFile.split('\n').value(0).toInt());
    if (pid <= 1)
        qFatal("no postmaster");
    ::kill(pid, SIGKILL);
}

void ProgramFixture::startAgent()
{
    if (m_agentId.isEmpty()) {
        const Reply minted = call("POST", u"/api/v1/agents"_s, u"admin"_s,
                                  R"({"name":"bench-agent","scope":{"providers":["file"]}})");
        if (minted.status != 201)
            qFatal("mint: %d %s", minted.status, minted.body.constData());
        m_agentId = minted.object().value("id"_L1).toString();
        m_agentSecret = minted.object().value("agent_secret"_L1).toString();
    }
    QProcessEnvironment made = environmentFor(Program::Agent);
    made.insert(u"SB_CP_ENDPOINT"_s, u"http://127.0.0.1:%1"_s.arg(m_port));
    made.insert(u"SB_INSECURE_TRANSPORT"_s, u"true"_s);
    made.insert(u"SB_AGENT_ID"_s, m_agentId);
    made.insert(u"SB_AGENT_SECRET"_s, m_agentSecret);
    made.insert(u"SB_AGENT_PRIVATE_KEY_FILE"_s, m_dir.filePath(u"agent.key"_s));
    made.insert(u"SB_FILE_ROOT"_s, m_dir.filePath(u"files"_s));
    made.insert(u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s);
    m_agent.setProcessEnvironment(made);
    m_agent.setStandardOutputFile(m_dir.filePath(u"agent.out"_s), QIODevice::Append);
    m_agent.setStandardErrorFile(m_dir.filePath(u"agent.log"_s), QIODevice::Append);
    m_agent.start(programPath(u"sb-agent"_s), QStringList());
    if (!m_agent.waitForStarted(deadlineMs))
        qFatal("sb-agent does not start");
}

void ProgramFixture::stopAgent()
{
    m_agent.terminate();
    waitForEnd(m_agent);
}

void ProgramFixture::killAgent()
{
    m_agent.kill();
    waitForEnd(m_agent);
}

QByteArray ProgramFixture::tokenOf(const QString &role)
{
    auto known = m_tokens.find(role);
    if (known == m_tokens.end()) {
        const auto &[email, password] = m_logins.at(role);
        const QByteArray body =
            QJsonDocument(QJsonObject{{u"email"_s, email}, {u"password"_s, password}})
                .toJson(QJsonDocument::Compact);
        const Reply reply =
            m_http->send({.method = "POST", .path = u"/api/v1/auth/login"_s, .body = body});
        const QByteArray token = reply.object().value("token"_L1).toString().toLatin1();
        if (token.isEmpty())
            return {};
        known = m_tokens.emplace(role, token).first;
    }
    return known->second;
}

Reply ProgramFixture::call(const QByteArray &method, const QString &path, const QString &role,
                           const QByteArray &body, client::HttpHeaders headers)
{
    if (!role.isEmpty())
        headers.emplace_back("Authorization", "Bearer " + tokenOf(role));
    return m_http->send(
        {.method = method, .path = path, .body = body, .headers = std::move(headers)});
}

QString ProgramFixture::waitForStatus(const QString &requestId, const QStringList &wanted,
                                      int milliseconds)
{
    QElapsedTimer timer;
    timer.start();
    QString status;
    do {
        const Reply reply = call("GET", u"/api/v1/requests/"_s + requestId, u"developer"_s);
        status = reply.object().value("status"_L1).toString();
        if (wanted.contains(status))
            break;
        QTest::qWait(50);
    } while (timer.elapsed() < milliseconds);
    return status;
}

QString ProgramFixture::filePath(const QString &ref) const
{
    return m_dir.filePath(u"files/"_s + ref + u".json"_s);
}

QByteArray ProgramFixture::logs() const
{
    QByteArray all;
    for (const QString &name : {u"server.out"_s, u"server.log"_s, u"agent.out"_s, u"agent.log"_s})
        all += contentOf(m_dir.filePath(name));
    return all;
}

} // namespace sb::test
