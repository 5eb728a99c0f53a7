#include "server/commands/commands.h"

#include "server/app/application.h"
#include "server/app/file_limit.h"
#include "server/app/log_setup.h"
#include "server/commands/service_settings.h"
#include "server/config/environment_reader.h"
#include "server/config/serve_refusals.h"
#include "server/config/tls_configuration.h"
#include "server/identity/users/user_service.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/provisioning.h"
#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/core/wording.h"
#include "shared/crypto/random_source.h"
#include "shared/process/process_signals.h"
#include "shared/process/service_notifier.h"

#include <cstdio>
#include <unistd.h>

#include <QCoreApplication>
#include <QEventLoop>
#include <QFile>
#include <QTimer>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// Time allowed after the last request for stopping sweepers and deliveries and closing database
/// connections.
constexpr std::chrono::seconds lastStepsTime{30};
/// Time allowed for the rest of startup after waiting for the key service. Matches TimeoutStartSec=
/// in the systemd unit.
constexpr std::chrono::minutes restOfStartTime{10};
/// Longer than the longest valid password.
constexpr qint64 maxPasswordLineLength = 4096;

/// Returns whether the settings themselves caused the error, so that a restart cannot help. Other
/// errors can be temporary, such as an unreachable database.
bool isPermanentFailure(core::ErrorCode code)
{
    return code == core::ErrorCode::Forbidden || code == core::ErrorCode::InvalidValue ||
           code == core::ErrorCode::NotFound;
}

/// Starts the application, and keeps retrying while Vault rejects the secret ID. If we exited
/// instead, each restart would send the ID again and soon lock the role for all servers. Returns
/// std::nullopt if a signal interrupts the wait.
std::optional<core::Result<void>> startWithRetry(Application &application,
                                                 const process::ProcessSignals &signals_,
                                                 process::ServiceNotifier &notifier)
{
    bool isStopped = false;
    QEventLoop pause;
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &pause,
                     [&] { isStopped = true; });
    QString lastMessage;
    while (!isStopped) {
        auto started = application.start();
        if (started || started.error().code != core::ErrorCode::RateLimited)
            return started;
        if (lastMessage != started.error().message) {
            lastMessage = started.error().message;
            printError(u"Waiting for the key service before starting. "_s + lastMessage);
        }
        notifier.extendTimeout(restOfStartTime);
        QTimer::singleShot(std::chrono::seconds(1), &pause, &QEventLoop::quit);
        pause.exec();
    }
    return std::nullopt;
}

} // namespace

core::SecretBytes passwordFromStdin()
{
    QFile input;
    QByteArray line;
    if (input.open(stdin, QIODevice::ReadOnly))
        line = input.readLine(maxPasswordLineLength);
    while (line.endsWith('\n') || line.endsWith('\r'))
        line.chop(1);
    return core::SecretBytes::takeFrom(line);
}

void printError(const QString &text)
{
    const QByteArray line = "sb-server: " + text.toUtf8() + '\n';
    std::fwrite(line.constData(), 1, static_cast<std::size_t>(line.size()), stderr);
}

void print(const QString &text)
{
    const QByteArray line = text.toUtf8() + '\n';
    std::fwrite(line.constData(), 1, static_cast<std::size_t>(line.size()), stdout);
    std::fflush(stdout);
}

namespace {

core::Result<config::ServerConfig> configurationOf(config::EnvironmentReading reading)
{
    for (const QString &warning : reading.warnings)
        printError(u"warning: "_s + warning);
    for (const QString &problem : reading.problems)
        printError(problem);
    if (!reading.problems.isEmpty())
        return core::failure(reading.hasProblemInFile ? core::ErrorCode::Unavailable
                                                      : core::ErrorCode::InvalidValue,
                             reading.problems.join(u'\n'));
    outbound::useProxy(std::move(reading.proxy));
    applyTlsDefault(reading.config, reading.config.databaseUrl);
    return std::move(reading.config);
}

} // namespace

core::Result<config::ServerConfig> readConfiguration()
{
    return configurationOf(config::readEnvironment(QProcessEnvironment::systemEnvironment()));
}

core::Result<config::ServerConfig> readDatabaseConfiguration()
{
    return configurationOf(config::readDatabaseSettings(QProcessEnvironment::systemEnvironment()));
}

core::Result<config::ServerConfig> readConfigurationToServe()
{
    config::EnvironmentReading reading =
        config::readEnvironment(QProcessEnvironment::systemEnvironment());
    if (!reading.problems.isEmpty()) {
        // A malformed setting counts as missing, so without this filter it would be reported twice.
        const auto isReported = [known = reading.problems](const QString &refusal) {
            const QString name = refusal.section(u' ', 0, 0);
            return std::any_of(known.begin(), known.end(),
                               [&](const QString &problem) { return problem.startsWith(name); });
        };
        for (const QString &refusal : config::refusalsToServe(reading.config)) {
            if (!isReported(refusal))
                reading.problems.append(refusal);
        }
    }
    return configurationOf(std::move(reading));
}

bool hasDatabase(const config::ServerConfig &config)
{
    if (config.databaseUrl.isEmpty()) {
        printError(u"DATABASE_URL must be set."_s);
        return false;
    }
    const QString fault = storage::validateConninfo(config.databaseUrl);
    if (!fault.isEmpty())
        printError(u"DATABASE_URL "_s + fault);
    return fault.isEmpty();
}

void applyTlsDefault(const config::ServerConfig &config, const QString &url)
{
    if (config.environment == config::Environment::Production && !url.isEmpty())
        storage::requireTlsIfRemote(url);
}

bool refusesForeignDatabase(const QString &url)
{
    const QString fault = storage::foreignTablesFault(
        storage::Database({.url = url, .applicationName = u"sb-server settings"_s}));
    if (!fault.isEmpty())
        printError(fault + u" Nothing was changed."_s);
    return !fault.isEmpty();
}

int exitCodeBeforeServing(const core::Result<config::ServerConfig> &config)
{
    if (!config)
        return config.error().code == core::ErrorCode::Unavailable ? exit_codes::failed
                                                                   : exit_codes::usage;
    const QStringList refusals = config::refusalsToServe(*config);
    for (const QString &refusal : refusals)
        printError(refusal);
    const auto tls =
        config->tls ? config::loadTls(*config->tls) : core::Result<config::LoadedTls>();
    if (!tls)
        printError(u"SB_TLS_CERT_FILE, SB_TLS_KEY_FILE: "_s + tls.error().message);
    if (!refusals.isEmpty())
        return exit_codes::usage;
    if (!hasDatabase(*config))
        return qEnvironmentVariableIsEmpty("DATABASE_URL_FILE") ? exit_codes::usage
                                                                : exit_codes::failed;
    return tls ? exit_codes::done : exit_codes::failed;
}

int runServe(const CommandLine &line)
{
    if (!line.envFile.isEmpty()) {
        ServiceSettings settings(line);
        const auto ignored = settings.load();
        if (!ignored) {
            printError(ignored.error().message);
            return exitCodeBeforeServing(core::failure(ignored));
        }
        if (!ignored->isEmpty())
            printError(u"warning: Ignoring %1 from the environment because the settings are read "
                       u"from %2."_s.arg(core::enumeration(*ignored), line.envFile));
    }
    auto config = readConfigurationToServe();
    if (const int refused = exitCodeBeforeServing(config); refused != exit_codes::done)
        return refused;
    for (const QString &name : config::secretVariables())
        qunsetenv(name.toLatin1().constData());
    installLog(config->logLevel);
    if (!raiseFileLimit(config->maxConnections))
        printError(
            u"warning: The open file limit (ulimit -n) is too low for SB_MAX_CONNECTIONS."_s);
    process::ProcessSignals signals_;
    process::ServiceNotifier notifier;
    notifier.setStopTime(config->drainDelay + config->shutdownGrace + lastStepsTime);
    process::blockReloadSignal();
    process::ReloadSignal reload;
    Application application(std::move(*config));
    const auto started = startWithRetry(application, signals_, notifier);
    if (!started)
        return exit_codes::done;
    if (!*started) {
        // Show the operator the internal cause, and drop the second sentence ("Try again."), which
        // is only for API clients.
        const core::Error &error = started->error();
        printError(error.internal.isEmpty()
                       ? error.message
                       : error.message.section(u'.', 0, 0) + u": "_s + error.internal);
        return isPermanentFailure(error.code) ? exit_codes::refused : exit_codes::failed;
    }
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &application,
                     &Application::stop);
    QObject::connect(&signals_, &process::ProcessSignals::stopRequested, &notifier,
                     &process::ServiceNotifier::stopping);
    QObject::connect(&reload, &process::ReloadSignal::reloadRequested, &application, [&] {
        notifier.reloading();
        application.reloadTls();
        notifier.ready();
    });
    QObject::connect(&application, &Application::stopped, qApp, &QCoreApplication::quit);
    print(u"sb-server listens on "_s + application.url());
    notifier.ready();
    return QCoreApplication::exec();
}

int runUserAdd(const CommandLine &line)
{
    ServiceSettings settings(line);
    const auto service = settings.becomeService(u"DATABASE_URL"_s);
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    const auto config = readDatabaseConfiguration();
    if (!config || !hasDatabase(*config))
        return exit_codes::usage;
    if (refusesForeignDatabase(config->databaseUrl))
        return exit_codes::failed;
    const storage::Database database(
        {.url = config->databaseUrl, .applicationName = u"sb-server user"_s});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    crypto::SystemRandom random;
    services::NewUser user{.user = {.email = line.email,
                                    .displayName = line.displayName,
                                    .mustChangePassword = !line.passwordFromStdin},
                           .role = line.role};
    user.password = line.passwordFromStdin ? passwordFromStdin() : services::makePassword(random);
    const auto added = services::UserService(unitOfWork).add(sweepers::systemCall(), user);
    if (!added) {
        printError(core::textOf(added.error()));
        return exit_codes::failed;
    }
    print(u"Created %1 with ID %2."_s.arg(added->email, added->id.toString(QUuid::WithoutBraces)));
    if (!line.passwordFromStdin)
        print(u"Password, shown once, to be changed at the first login: "_s +
              QString::fromLatin1(user.password.view().data(),
                                  static_cast<qsizetype>(user.password.size())));
    return exit_codes::done;
}

} // namespace sb::app
