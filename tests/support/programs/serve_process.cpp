#include "tests/support/programs/serve_process.h"

#include "tests/support/deadline.h"
#include "tests/support/programs/program_fixture.h"

#include <netinet/in.h>
#include <sys/socket.h>

#include <QElapsedTimer>
#include <QFile>
#include <QtEndian>

namespace sb::test {

using namespace Qt::StringLiterals;

quint16 freePort()
{
    // The socket stays bound until the test ends, so the kernel gives its port to no other test.
    // It does not listen, so a server that also sets SO_REUSEADDR can use the port.
    const int holder = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int on = 1;
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = qToBigEndian<quint32>(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    auto *const generic = reinterpret_cast<sockaddr *>(&address);
    if (holder < 0 || ::setsockopt(holder, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        ::bind(holder, generic, size) != 0 || ::getsockname(holder, generic, &size) != 0)
        qFatal("no free port");
    return qFromBigEndian(address.sin_port);
}

ServeProcess::ServeProcess(const QString &databaseUrl, quint16 port, const Environment &more)
    : m_port(port)
{
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, qEnvironmentVariable("PATH"));
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        // Keeps the options of the sanitizers.
        if (name.endsWith("SAN_OPTIONS"_L1))
            environment.insert(name, qEnvironmentVariable(name.toLatin1().constData()));
    }
    const Environment settings{
        {u"SB_ENV"_s, u"dev"_s},
        {u"DATABASE_URL"_s, databaseUrl},
        {u"PGOPTIONS"_s, u"-c statement_timeout=%1"_s.arg(deadlineMs)},
        {u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(port)},
        {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
        {u"SB_WRAP_MASTER_KEY"_s, u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s},
        {u"SB_LOGIN_RATE"_s, u"100000"_s},
        {u"SB_DRAIN_DELAY"_s, u"200ms"_s},
    };
    for (const auto &[name, value] : settings)
        environment.insert(name, value);
    for (const auto &[name, value] : more)
        environment.insert(name, value);
    m_process.setProcessEnvironment(environment);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.setStandardOutputFile(m_dir.filePath(u"output"_s), QIODevice::Append);
}

ServeProcess::~ServeProcess()
{
    if (runs())
        kill();
}

void ServeProcess::start()
{
    const qsizetype before = output().size();
    m_process.start(programPath(u"sb-server"_s), {u"serve"_s});
    QElapsedTimer timer;
    timer.start();
    while (!output().sliced(before).contains("sb-server listens on")) {
        if (timer.elapsed() > deadlineMs || m_process.waitForFinished(20))
            qFatal("sb-server does not listen: %s", output().right(2000).constData());
    }
}

void ServeProcess::kill()
{
    m_process.kill();
    m_process.waitForFinished(deadlineMs);
}

int ServeProcess::exitCode(int milliseconds)
{
    if (m_process.state() != QProcess::NotRunning && !m_process.waitForFinished(milliseconds))
        return -1;
    return m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
}

QUrl ServeProcess::url() const
{
    return QUrl(u"http://127.0.0.1:%1"_s.arg(m_port));
}

QByteArray ServeProcess::output() const
{
    QFile file(m_dir.filePath(u"output"_s));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace sb::test
