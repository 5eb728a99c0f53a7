#include "tests/cli/sbctl_fixture.h"

#include "tests/support/deadline.h"
#include "tests/support/programs/terminal.h"

#include <QDir>
#include <QFile>
#include <QJsonObject>

namespace sb::test {

using namespace Qt::StringLiterals;

QProcessEnvironment sbctlEnvironment()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"QT_FATAL_WARNINGS"_s, u"1"_s);
    return environment;
}

QJsonValue SbctlRun::json() const
{
    const QJsonDocument document = QJsonDocument::fromJson(out);
    return document.isArray() ? QJsonValue(document.array()) : QJsonValue(document.object());
}

QString SbctlRun::ending() const
{
    return QString::number(exitCode) + u' ' + QString::fromUtf8(error);
}

SbctlFixture::SbctlFixture()
{
    start();
}

SbctlFixture::SbctlFixture(const ProgramFixture::Environment &environment) : programs(environment)
{
    start();
}

void SbctlFixture::start()
{
    programs.startServer();
    server = programs.url().toString();
}

void SbctlFixture::startAgent()
{
    programs.startAgent();
    const auto hasStore = [&] {
        return programs.call("GET", u"/api/v1/stores"_s, u"admin"_s).body.contains(R"("file")");
    };
    if (!waitUntil(hasStore))
        qFatal("The agent didn't report its store");
}

QStringList SbctlFixture::submitSet(const QString &type, const QJsonArray &bodies)
{
    const QJsonObject set{{u"type"_s, type}, {u"requests"_s, bodies}};
    const Reply reply = programs.call("POST", u"/api/v1/request-sets"_s, u"developer"_s,
                                      QJsonDocument(set).toJson());
    if (reply.status != 201)
        qFatal("The set was refused: %s", reply.body.constData());
    QStringList ids;
    for (const QJsonValue member : QJsonDocument::fromJson(reply.body).array())
        ids.append(member[u"id"].toString());
    return ids;
}

QString SbctlFixture::runtimeDirectory(const QString &person) const
{
    const QString path = m_dir.filePath(person);
    QDir().mkpath(path);
    QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return path;
}

QProcessEnvironment SbctlFixture::environmentOf(const QString &person) const
{
    QProcessEnvironment environment = sbctlEnvironment();
    environment.insert(u"SB_SERVER"_s, server);
    environment.insert(u"XDG_RUNTIME_DIR"_s, runtimeDirectory(person));
    environment.insert(u"XDG_CONFIG_HOME"_s, runtimeDirectory(person) + u"-config"_s);
    for (const auto &[name, value] : variables)
        environment.insert(name, value);
    return environment;
}

SbctlRun SbctlFixture::run(const QString &person, const QStringList &arguments,
                           const QByteArray &input)
{
    QProcess process;
    process.setProcessEnvironment(environmentOf(person));
    process.start(programPath(u"sbctl"_s), arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!process.waitForFinished(deadlineMs))
        qFatal("sbctl %s does not end", qPrintable(arguments.join(u' ')));
    return {.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
            .out = process.readAllStandardOutput(),
            .error = process.readAllStandardError()};
}

SbctlRun SbctlFixture::runLine(const QString &person, const QString &line, const QByteArray &input)
{
    return run(person, QProcess::splitCommand(line), input);
}

QString SbctlFixture::shownBy(const QString &person, const QString &line) const
{
    constexpr unsigned short columns = 100;
    Terminal terminal(programPath(u"sbctl"_s), QProcess::splitCommand(line), environmentOf(person),
                      columns);
    if (terminal.exitCode() != 0)
        qFatal("%s: %s", qPrintable(line), terminal.shown());
    return terminal.lines().join(u'\n');
}

QString SbctlFixture::passwordOf(const QString &role) const
{
    QFile file(programs.directory() + u"/server/keys/password-"_s + role);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

void SbctlFixture::login(const QString &role)
{
    const SbctlRun done =
        run(role, {u"login"_s, role + u"@secret-broker.dev"_s, u"--password-stdin"_s},
            passwordOf(role).toUtf8() + "\n");
    if (done.exitCode != 0)
        qFatal("login: %s", done.error.constData());
}

} // namespace sb::test
