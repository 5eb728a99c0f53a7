#include "server/app/application.h"
#include "server/app/file_limit.h"
#include "server/app/log_setup.h"
#include "server/commands/commands.h"
#include "server/commands/dev_instance.h"
#include "server/config/environment_reader.h"
#include "server/platform/database/conninfo.h"
#include "shared/process/process_signals.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::Result;

namespace {

/// Reads the environment like `serve`, with defaults for development.
std::optional<config::ServerConfig> devConfiguration(const CommandLine &line)
{
    qputenv("SB_ENV", "dev");
    auto config = readConfiguration();
    if (!config)
        return std::nullopt;
    if (qEnvironmentVariableIsEmpty("SB_DRAIN_DELAY"))
        config->drainDelay = std::chrono::milliseconds(0);
    if (!line.listen.isEmpty() || qEnvironmentVariableIsEmpty("API_ADDR")) {
        const QString text = line.listen.isEmpty() ? u"127.0.0.1:8080"_s : line.listen;
        const auto address = process::listenAddressFromText(text);
        if (!address) {
            printError(u"--listen must be in the form ADDRESS:PORT, not “%1”."_s.arg(text));
            return std::nullopt;
        }
        config->listen = *address;
    }
    // Invitation links need a public URL, so derive one. With port 0, the address isn't known yet.
    if (config->publicUrl.isEmpty() && config->listen.isLoopback() && config->listen.port != 0) {
        config->publicUrl = (config->tls ? u"https://"_s : u"http://"_s) + config->listen.toText();
        config->pagesUrl = config->hasPages ? config->publicUrl : QString();
    }
    return std::move(*config);
}

/// Unsets libpq's environment variables, which could make a connection to the private PostgreSQL
/// fail or reach another server. Keeps PGOPTIONS, which only configures the session.
void unsetPostgresVariables()
{
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        if (name.startsWith("PG"_L1) && name != "PGOPTIONS"_L1)
            qunsetenv(name.toLocal8Bit().constData());
    }
}

void printDatabaseChoice(const QString &url)
{
    printError(u"Using %1 because %2 is set. Unset it to use a private database."_s.arg(
        storage::databaseAddressOf(url, QProcessEnvironment::systemEnvironment()).text(),
        qEnvironmentVariableIsEmpty("DATABASE_URL_FILE") ? u"DATABASE_URL"_s
                                                         : u"DATABASE_URL_FILE"_s));
}

void printReady(const QString &url, const std::vector<SeededUser> &users)
{
    print(u"sb-server listens on "_s + url);
    for (const SeededUser &user : users) {
        if (user.isNew)
            print(u"  %1  %2  password %3"_s.arg(user.role, -9)
                      .arg(user.email, -30)
                      .arg(user.password));
    }
    print(u"Press Ctrl+C to stop."_s);
}

Result<void> prepare(DevInstance &instance, config::ServerConfig &config, const QString &readyFile)
{
    if (const auto opened = instance.open(); !opened)
        return opened;
    // Remove the ready file of an earlier run, so that a process waiting for it doesn't read stale
    // data.
    if (QFile::exists(readyFile) && !QFile::remove(readyFile))
        return core::failure(
            core::ErrorCode::WrongState,
            u"%1 is left over from an earlier run and cannot be deleted."_s.arg(readyFile));
    if (const auto keys = instance.provideKeys(config); !keys)
        return keys;
    if (config.databaseUrl.isEmpty())
        config.databaseUrl = instance.startDatabase();
    return {};
}

} // namespace

int runDev(const CommandLine &line)
{
    // Check the open file limit first. If it's too low, PostgreSQL retries for a minute without an
    // error message.
    if (!raiseFileLimit(0)) {
        printError(u"The open file limit (ulimit -n) must be at least 256."_s);
        return exit_codes::failed;
    }
    auto config = devConfiguration(line);
    if (!config)
        return exit_codes::usage;
    if (config->databaseUrl.isEmpty())
        unsetPostgresVariables();
    else
        printDatabaseChoice(config->databaseUrl);
    for (const QString &name : config::secretVariables())
        qunsetenv(name.toLatin1().constData());
    installLog(config->logLevel);
    process::ProcessSignals signals_;
    // Declared before the application, so that the database stops last.
    DevInstance instance(QFileInfo(line.dataDirectory).absoluteFilePath());
    if (const auto prepared = prepare(instance, *config, line.readyFile); !prepared) {
        printError(prepared.error().message);
        return exit_codes::failed;
    }
    const QString databaseUrl = config->databaseUrl;
    const core::SecretBytes seedPassword = config->devSeedPassword.clone();
    Application application(std::move(*config));
    if (const auto started = application.start(); !started) {
        printError(started.error().message);
        return exit_codes::failed;
    }
    const auto users = instance.seedUsers(application.users(), seedPassword);
    if (!users) {
        printError(users.error().message);
        return exit_codes::failed;
    }
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &application,
                     &Application::stop);
    QObject::connect(&application, &Application::stopped, qApp, &QCoreApplication::quit);
    printReady(application.url(), *users);
    if (!line.readyFile.isEmpty()) {
        const auto written =
            writeReadyFile(line.readyFile,
                           {.url = application.url(), .databaseUrl = databaseUrl, .users = *users});
        if (!written) {
            printError(written.error().message);
            return exit_codes::failed;
        }
    }
    return QCoreApplication::exec();
}

} // namespace sb::app
