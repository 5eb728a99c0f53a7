// `sb-server doctor`: checks the environment of this server and prints one line per check.
#include "server/agents/agent_repository.h"
#include "server/agents/store_naming.h"
#include "server/agents/store_repository.h"
#include "server/app/notifier_settings.h"
#include "server/app/service_set.h"
#include "server/app/tls_reloader.h"
#include "server/audit/audit_stream_repository.h"
#include "server/commands/dependency_checks.h"
#include "server/commands/service_settings.h"
#include "server/config/environment_reader.h"
#include "server/config/serve_refusals.h"
#include "server/inventory/mount_rules.h"
#include "server/kms/vault_transit_kms.h"
#include "server/maintenance/overdue_work_repository.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/storage_error.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/environment_repository.h"
#include "shared/api/store_names.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"
#include "shared/process/settings_file.h"

#include <algorithm>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <utility>

#include <QDateTime>
#include <QFile>
#include <QSet>

namespace sb::app {

using namespace Qt::StringLiterals;
using storage::Transaction;

namespace {

constexpr qint64 soonDays = 14;
/// The settings file's mode as installed by the packages. `init` uses a stricter one.
constexpr int maxSettingsMode = 0640;
constexpr double minFreePart = 0.05;
constexpr std::chrono::minutes sweeperTolerance{10};
/// Default for STATE_DIRECTORY, as in the systemd unit of the packages.
const QString stateDirectory = QStringLiteral("/var/lib/secret-broker");
const QString usualDatabaseFiles = QStringLiteral("/var/lib/postgresql");

void checkTls(CheckReport &report, const config::ServerConfig &config)
{
    if (!config.tls)
        return;
    const auto tls = config::loadTls(*config.tls);
    if (!tls) {
        report.bad(u"certificate"_s, tls.error().message);
        return;
    }
    const qint64 days = QDateTime::currentDateTimeUtc().daysTo(tls->notAfter);
    const QString until = u"valid until "_s + tls->notAfter.toString(Qt::ISODate);
    if (days < soonDays)
        report.warn(u"certificate"_s, until);
    else
        report.good(u"certificate"_s, until);
}

/// Fetches the identity provider's keys, then tests the client by starting a login that can never
/// succeed.
void checkIdentityProvider(CheckReport &report, const config::ServerConfig &config)
{
    if (config.providerLogin.client.issuer.isEmpty())
        return;
    const oidc::Provider provider(config.providerLogin.client.clone());
    if (const auto keys = provider.keys(); !keys) {
        report.bad(u"login"_s, keys.error().message);
        return;
    }
    const auto known =
        provider.tryClient({.redirectUrl = callbackUrlFrom(config),
                            .scopes = config.providerLogin.scopes,
                            .state = "sb-server-doctor",
                            .nonce = "sb-server-doctor",
                            .challenge = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"});
    if (known)
        report.good(u"login"_s, u"the identity provider is responding. The client secret can only "
                                u"be verified by logging in"_s);
    else
        report.bad(u"login"_s, known.error().message);
}

void checkMailServer(CheckReport &report, const config::ServerConfig &config)
{
    const config::MailServer &mail = config.notifications.mail;
    if (mail.url.isEmpty())
        return;
    if (const auto works = notify::Notifier(notifierSettings(config)).checkMailServer())
        report.good(u"mail"_s, u"the mail server accepts email from "_s + mail.from);
    else
        report.bad(u"mail"_s, u"Cannot send email through %1. Check SB_SMTP_*. Error: %2"_s.arg(
                                  mail.url.host(), works.error().message));
}

void checkMessages(CheckReport &report, const storage::Database &database)
{
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto failed = storage::overdue_work::failedMessages(tx);
    tx.commit();
    if (failed.empty())
        report.good(u"messages"_s, u"none awaiting a retry, and none abandoned in the last day"_s);
    for (const storage::FailedMessages &messages : failed) {
        const QString receiver =
            messages.receiver == "email"_L1 ? u"the mail server"_s : messages.receiver;
        const QString outcome = messages.areGivenUp
                                    ? u"failed in the last day and will not be retried"_s
                                    : u"failed and will be retried"_s;
        report.warn(u"messages"_s,
                    u"%1 for %2 %3. Error: %4"_s.arg(QString::number(messages.count), receiver,
                                                     outcome, messages.fault));
    }
}

void checkVaultToken(CheckReport &report, const config::KmsSettings &keys)
{
    if (keys.backend == config::KmsBackend::VaultTransit &&
        kms::VaultTransitKms(keys.vault.clone()).hasRootToken())
        report.bad(u"kms token"_s,
                   u"The token in SB_KMS_VAULT_TOKEN%1 has the “root” policy, so this machine can "
                   u"read everything in Vault. Replace it with a token that can only use the "
                   u"transit key. See “The key service” in docs/tutorial.md."_s.arg(
                       keys.vault.login.tokenFile.isEmpty() ? QString() : u"_FILE"_s));
}

/// Checks that agents are alive and that no job waits too long for one.
void checkAgents(CheckReport &report, const storage::Database &database)
{
    static const QString count = uR"(
        SELECT count(*) AS waiting FROM sync_jobs
        WHERE status = 'queued' AND NOT is_automatic AND created_at < now() - interval '1 minute')"_s;
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto row = tx.queryRow(count).value();
    const api::AgentStats agents = storage::agents::countByStatus(tx);
    tx.commit();
    const int all = agents.active + agents.stale + agents.neverConnected;
    if (agents.stale > 0)
        report.warn(u"agents"_s, u"%1 of %2 are offline. Run “sbctl agent list” to see which."_s
                                     .arg(agents.stale)
                                     .arg(all));
    if (agents.neverConnected > 0)
        report.warn(u"agents"_s,
                    u"%1 of %2 have never connected. Run “sbctl agent list” to see which."_s
                        .arg(agents.neverConnected)
                        .arg(all));
    if (agents.active == all)
        report.good(u"agents"_s, all == 0 ? u"none yet"_s : u"%1 online"_s.arg(all));
    if (const qint64 waiting = row.integer("waiting"_L1); waiting > 0)
        report.warn(u"agents"_s,
                    u"%1 been waiting for an agent for over a minute. Check that each store has an "
                    u"agent online. Run “sbctl job list --status queued” for details."_s.arg(
                        waiting == 1 ? u"1 job has"_s : u"%1 jobs have"_s.arg(waiting)));
}

void checkStoreNames(CheckReport &report, const storage::Database &database)
{
    std::vector<api::Agent> agents;
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    domain::PageRequest wanted{.limit = 1000};
    do {
        const auto page = storage::agents::list(tx, wanted);
        agents.append_range(page.items);
        wanted.after = page.next;
    } while (wanted.after);
    tx.commit();
    for (const QString &warning : api::storeNameWarnings(agents))
        report.warn(u"stores"_s, warning);
    for (const api::Agent &agent : agents) {
        if (agent.status != api::AgentStatus::Revoked && !agent.storeNote.isEmpty())
            report.warn(u"agents"_s, u"%1: %2"_s.arg(agent.name, agent.storeNote));
    }
}

void checkStoreNotes(CheckReport &report, const storage::Database &database)
{
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    std::vector<storage::StoreRow> stores = storage::stores::listAll(tx);
    tx.commit();
    for (storage::StoreRow &store : stores) {
        domain::judgeMounts(store, store.agentMounts);
        const QString name = core::quoted(store.name);
        for (const QString &note :
             {store.needsAttention() ? store.healthText : QString(),
              domain::nameNoteOf(store.naming), store.mountNote,
              domain::mountErrorsText(store.mountErrors), store.databaseUserNote}) {
            if (!note.isEmpty())
                report.warn(u"stores"_s,
                            u"Store %1 for %2: %3"_s.arg(name, store.providerType, note));
        }
    }
}

/// Checks that some server runs the sweepers.
void checkSweepers(CheckReport &report, const config::ServerConfig &config,
                   const storage::Database &database)
{
    const auto &sweeps = config.sweeps;
    const auto tolerance = sweeperTolerance + std::max<std::chrono::milliseconds>(
                                                  {sweeps.requestsExpired, sweeps.wrapsExpired,
                                                   config.notifications.interval});
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(tolerance);
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const storage::OverdueWork overdue = storage::overdue_work::count(tx, seconds);
    tx.commit();
    if (overdue.total() == 0)
        report.good(u"sweepers"_s, u"no overdue work"_s);
    else
        report.bad(
            u"sweepers"_s,
            u"Some background tasks are more than %1 minutes overdue (requests: %2, values: %3, "
            u"notifications: %4). Make sure a server is running, and check its log for the cause."_s
                .arg(seconds.count() / 60)
                .arg(overdue.requests)
                .arg(overdue.wraps)
                .arg(overdue.notifications));
}

void checkHeldEvents(CheckReport &report, const storage::Database &database)
{
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto held = storage::audit_stream::firstHeldBack(
        tx, {.until = core::SystemClock().now().plusSeconds(-5 * 60)});
    tx.commit();
    if (held)
        report.warn(
            u"audit trail"_s,
            u"Events have been held back from exports and live updates for more than 5 minutes. "_s +
                storage::audit_stream::whyHeldBack);
}

/// Checks the settings that matter only together with the rules in the database.
void checkRuleSettings(CheckReport &report, const config::ServerConfig &config,
                       const storage::Database &database)
{
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto workflows = storage::workflows::list(tx);
    const auto environments = storage::environments::listAll(tx);
    tx.commit();
    for (const api::Workflow &workflow : workflows) {
        if (!config.notifications.mail.url.isEmpty() && workflow.enabled &&
            workflow.minApprovers > 0 && workflow.notificationChannels.isEmpty())
            report.warn(u"workflows"_s,
                        u"The workflow %1 does not notify anyone about its requests. To send "
                        u"emails, add the channels email:approvers and email:requester."_s.arg(
                            core::quoted(workflow.name)));
    }
    const auto isProduction = [](const api::Environment &environment) {
        return environment.type == api::EnvironmentType::Prod;
    };
    if (config.adminFreshLogin.count() == 0 && std::ranges::any_of(environments, isProduction))
        report.warn(
            u"fresh login"_s,
            u"Anyone who steals an administrator's session could change production rules. Set "
            u"SB_ADMIN_FRESH_LOGIN=15m, unless you apply your configuration from a pipeline."_s);
}

/// Returns the data directory of a database on this machine, or an empty string for a remote one.
/// Returns `usualDatabaseFiles` when this role may not read the setting.
QString databaseDirectory(const storage::Database &database)
{
    static const QString sql = uR"(
        SELECT coalesce((SELECT setting FROM pg_settings WHERE name = 'data_directory'), ?) AS directory
        WHERE inet_server_addr() IS NULL OR inet_server_addr() << inet '127.0.0.0/8' OR inet_server_addr() = inet '::1')"_s;
    Transaction tx(database.connection(), storage::Access::ReadOnly);
    const auto row = tx.queryRow(sql, {usualDatabaseFiles});
    tx.commit();
    return row ? row->text("directory"_L1) : QString();
}

/// Checks the free space and the free inodes of each relevant file system once.
void checkDisks(CheckReport &report, const QString &databaseFiles)
{
    QStringList places{u"/"_s, qEnvironmentVariable("STATE_DIRECTORY", stateDirectory),
                       u"/var/log"_s};
    if (!databaseFiles.isEmpty())
        places.append(databaseFiles);
    QString unseen;
    if (!QFile::exists(databaseFiles))
        unseen = u". The database’s disk was not checked"_s;
    else if (databaseFiles == usualDatabaseFiles)
        unseen = u". The database’s disk was not checked unless it is the one containing "_s +
                 databaseFiles;
    QSet<quint64> seen;
    for (const QString &place : places) {
        const QByteArray path = QFile::encodeName(place);
        struct stat where = {};
        struct statvfs facts = {};
        if (::stat(path.constData(), &where) != 0 || ::statvfs(path.constData(), &facts) != 0 ||
            facts.f_blocks == 0 || seen.contains(where.st_dev))
            continue;
        seen.insert(where.st_dev);
        const auto part = [](fsblkcnt_t left, fsblkcnt_t all) {
            return all == 0 ? 1.0 : static_cast<double>(left) / static_cast<double>(all);
        };
        const double space = part(facts.f_bavail, facts.f_blocks);
        const double files = part(facts.f_favail, facts.f_files);
        const QString text = u"%1: %2% of space and %3% of inodes free"_s.arg(place)
                                 .arg(space * 100, 0, 'f', 0)
                                 .arg(files * 100, 0, 'f', 0) +
                             std::exchange(unseen, {});
        if (std::min(space, files) < minFreePart)
            report.warn(u"disk"_s, text);
        else
            report.good(u"disk"_s, text);
    }
}

/// Checks the permissions and syntax of the settings file, which contains secrets. A missing file
/// is fine, because all settings can come from the environment. Returns false if a line is
/// malformed.
bool checkSettingsFile(CheckReport &report, ServiceSettings &settings)
{
    const QString &path = settings.path();
    struct stat facts = {};
    if (::stat(QFile::encodeName(path).constData(), &facts) != 0)
        return true;
    const int mode = static_cast<int>(facts.st_mode & 07777);
    if ((mode & ~maxSettingsMode) != 0)
        report.bad(u"settings"_s,
                   u"%1 contains secrets, but its mode is %2. Run: chmod 0640 %1"_s.arg(
                       path, u'0' + QString::number(mode, 8)));
    else
        report.good(u"settings"_s, path + u" is not accessible to other users"_s);
    const QStringList problems = process::settingsFileProblems(
        settings.content().value_or(QByteArray()), path, config::settingNames());
    for (const QString &problem : problems)
        report.bad(u"settings"_s, problem);
    return problems.isEmpty();
}

void checkEnvironment(CheckReport &report, const config::ServerConfig &config)
{
    if (config.environment == config::Environment::Production)
        return;
    report.warn(u"production"_s,
                u"SB_ENV=dev allows unsafe settings. Remove it unless this is a trial."_s);
    for (const QString &refusal : config::refusalsOfProduction(config))
        report.warn(u"production"_s,
                    u"The server would refuse to start in production: "_s + refusal);
}

/// Returns whether the other checks can run with this configuration.
bool checkConfiguration(CheckReport &report, const config::EnvironmentReading &reading)
{
    QStringList problems = reading.problems;
    if (problems.isEmpty())
        problems = config::refusalsToServe(reading.config);
    if (!reading.config.databaseUrl.isEmpty()) {
        const QString fault = storage::validateConninfo(reading.config.databaseUrl);
        if (!fault.isEmpty())
            problems << u"DATABASE_URL "_s + fault;
    }
    for (const QString &problem : problems)
        report.bad(u"configuration"_s, problem);
    for (const QString &warning : reading.warnings)
        report.warn(u"configuration"_s, warning);
    if (problems.isEmpty())
        report.good(u"configuration"_s, u"complete"_s);
    return reading.problems.isEmpty();
}

void reportService(CheckReport &report, const ServiceState &state)
{
    switch (state.kind) {
    case ServiceState::Kind::Running:
        report.good(u"service"_s, state.text);
        break;
    case ServiceState::Kind::Waiting:
        report.warn(u"service"_s, state.text);
        break;
    case ServiceState::Kind::Down:
        report.bad(u"service"_s, state.text);
        break;
    }
}

/// Checks the database, its overdue work and the key service. Returns the database's data
/// directory, or an empty string when it is unknown.
QString checkStorage(CheckReport &report, const config::ServerConfig &config)
{
    std::optional<storage::Database> database;
    QString files;
    if (!config.databaseUrl.isEmpty()) {
        if (storage::hasUnverifiedRemoteHost(config.databaseUrl))
            report.warn(
                u"database TLS"_s,
                u"The remote database's identity is not verified, so the connection could be "
                "intercepted. Set sslmode=verify-full and sslrootcert=CA_FILE in DATABASE_URL."_s);
        try {
            database.emplace(storage::DatabaseOptions{.url = config.databaseUrl,
                                                      .applicationName = u"sb-server doctor"_s});
            if (checkDatabase(report, *database, MissingMigrations::Fault)) {
                checkSweepers(report, config, *database);
                checkHeldEvents(report, *database);
                checkRuleSettings(report, config, *database);
                checkMessages(report, *database);
                checkAgents(report, *database);
                checkStoreNames(report, *database);
                checkStoreNotes(report, *database);
                files = databaseDirectory(*database);
            } else {
                database.reset();
            }
        } catch (const storage::StorageError &error) {
            report.bad(u"database"_s, u"DATABASE_URL: "_s + QString::fromUtf8(error.what()));
            database.reset();
        }
    }
    try {
        checkKeyService(report, config, database ? &*database : nullptr);
    } catch (const storage::StorageError &error) {
        report.bad(u"stored keys"_s, QString::fromUtf8(error.what()));
    }
    return files;
}

} // namespace

int runDoctor(const CommandLine &line)
{
    CheckReport report;
    const auto state = serviceState();
    if (state)
        reportService(report, *state);
    ServiceSettings settings(line);
    if (!checkSettingsFile(report, settings))
        return exit_codes::failed;
    auto service = settings.becomeService(u"DATABASE_URL"_s);
    if (!service && service.error().code == core::ErrorCode::NotFound) {
        report.bad(u"settings"_s, service.error().message);
        return exit_codes::failed;
    }
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    const auto reading = config::readEnvironment(QProcessEnvironment::systemEnvironment());
    if (!checkConfiguration(report, reading))
        return exit_codes::failed;
    const config::ServerConfig &config = reading.config;
    outbound::useProxy(reading.proxy);
    applyTlsDefault(config, config.databaseUrl);
    checkEnvironment(report, config);
    checkTls(report, config);
    checkIdentityProvider(report, config);
    checkMailServer(report, config);
    const QString databaseFiles = checkStorage(report, config);
    checkVaultToken(report, config.kms);
    const auto refusal = refusalToListen(config.listen);
    // Return to root, because only root can see which process uses the port.
    service->reset();
    reportListener(report, config.listen, refusal, state);
    checkDisks(report, databaseFiles);
    return report.exitCode() == exit_codes::done ? exit_codes::done : exit_codes::failed;
}

} // namespace sb::app
