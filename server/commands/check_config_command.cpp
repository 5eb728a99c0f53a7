// `sb-server check-config`: checks whether `serve` would start with the current settings.
#include "server/commands/dependency_checks.h"
#include "server/commands/service_settings.h"
#include "server/config/environment_reader.h"
#include "server/platform/database/storage_error.h"
#include "shared/process/settings_file.h"

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

void checkStorageSettings(CheckReport &report, const config::ServerConfig &config)
{
    const storage::Database database(
        {.url = config.databaseUrl, .applicationName = u"sb-server check-config"_s});
    bool isCurrent = false;
    try {
        isCurrent = checkDatabase(report, database, MissingMigrations::Awaited);
    } catch (const storage::StorageError &error) {
        report.bad(u"database"_s, u"DATABASE_URL: "_s + QString::fromUtf8(error.what()));
    }
    checkKeyService(report, config, isCurrent ? &database : nullptr);
}

/// Checks the syntax of the settings file. The systemd unit runs this as root before each start,
/// because the service can't read the file.
int checkSyntax(ServiceSettings &settings)
{
    const core::Result<QByteArray> &content = settings.content();
    const QStringList problems =
        content ? process::settingsFileProblems(*content, settings.path(), config::settingNames())
                : QStringList{content.error().message};
    for (const QString &problem : problems)
        printError(problem);
    return problems.isEmpty() ? exit_codes::done : exit_codes::usage;
}

} // namespace

int runCheckConfig(const CommandLine &line)
{
    ServiceSettings settings(line);
    if (line.checksSyntaxOnly)
        return checkSyntax(settings);
    auto service = settings.becomeService(u"DATABASE_URL"_s);
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    if (*service)
        print(u"Checking the service settings in %1."_s.arg(line.envFile));
    else if (settings.isNamed())
        print(u"Checking the environment instead of %1, because DATABASE_URL or DATABASE_URL_FILE "
              u"is set."_s.arg(line.envFile));
    const auto config = readConfigurationToServe();
    if (const int refused = exitCodeBeforeServing(config); refused != exit_codes::done)
        return refused;
    print(u"The settings are complete."_s);
    CheckReport report;
    checkStorageSettings(report, *config);
    const auto refusal = refusalToListen(config->listen);
    // Return to root, because only root can see which process uses the port.
    service->reset();
    reportListener(report, config->listen, refusal, serviceState());
    return report.exitCode();
}

} // namespace sb::app
