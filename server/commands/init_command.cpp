// `sb-server init`: prepares database, keys and settings for the first start of a server.
#include "server/app/kms_factory.h"
#include "server/commands/commands.h"
#include "server/commands/owner_login.h"
#include "server/commands/peer_user.h"
#include "server/commands/service_user.h"
#include "server/commands/trial.h"
#include "server/commands/trial_mark.h"
#include "server/config/environment_reader.h"
#include "server/config/serve_refusals.h"
#include "server/identity/users/user_service.h"
#include "server/platform/common/email_rules.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "server/platform/database/provisioning.h"
#include "server/platform/sweepers/sweeper.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"
#include "shared/core/wording.h"
#include "shared/process/settings_file.h"

#include <cstdio>
#include <unistd.h>

#include <QFile>

namespace sb::app {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr std::size_t jwtSecretBytes = 48;
constexpr qint64 maxLineSize = 4096;

const QString startOfTrial =
    u"To start an existing trial, run: systemctl enable --now sb-server sb-agent"_s;
/// Advice for when a trial finds existing data. That data may be in production use, and ending a
/// trial would delete it.
const QString existingDataAdvice =
    u"If that server is in use, run the trial on another machine. If it is an earlier "
    u"trial,\nfollow “Ending the trial” in docs/install.md to delete its data."_s;

/// Prompts for the administrator's email address. Returns an empty string if there is no terminal.
QString askForEmail()
{
    if (::isatty(STDIN_FILENO) == 0)
        return {};
    std::fputs("Email address for the first administrator: ", stdout);
    std::fflush(stdout);
    QFile input;
    return input.open(stdin, QIODevice::ReadOnly)
               ? QString::fromUtf8(input.readLine(maxLineSize)).trimmed()
               : QString();
}

/// Returns the current content of the settings file. The packages install one that contains only
/// comments. Returns Conflict when the file names a database, because then the server is already
/// configured.
Result<QByteArray> contentBefore(const CommandLine &line)
{
    const QString &path = line.envFile;
    const auto read = process::readSettingsFile(path);
    if (!read && read.error().code == ErrorCode::NotFound)
        return QByteArray();
    if (!read)
        return failure(ErrorCode::Unavailable, read.error().message + u" Run this as root."_s);
    QByteArray content = viewOf(codec::plainBytes(*read)).toByteArray();
    const auto known = process::settingsIn(content);
    if (known.contains(u"DATABASE_URL"_s) || known.contains(u"DATABASE_URL_FILE"_s))
        return failure(ErrorCode::Conflict,
                       path + u" already contains settings. "_s +
                           (line.trialEmail.isEmpty() ? u"Move or rename it first."_s
                                                      : existingDataAdvice + u'\n' + startOfTrial));
    if (const QStringList problems =
            process::settingsFileProblems(content, path, config::settingNames());
        !problems.isEmpty())
        return failure(ErrorCode::InvalidValue, problems.join(u'\n'));
    if (!content.isEmpty() && !content.endsWith('\n'))
        content += '\n';
    return content;
}

/// Adds the settings to the environment of this process, because the service will use them too.
/// Existing variables take precedence.
void adopt(const std::map<QString, QString> &settings)
{
    for (const auto &[name, value] : settings) {
        const QByteArray variable = name.toUtf8();
        if (qEnvironmentVariableIsEmpty(variable.constData()))
            qputenv(variable.constData(), value.toUtf8());
    }
}

QByteArray newJwtSecret()
{
    crypto::SystemRandom random;
    const SecretBytes secret = random.bytes(jwtSecretBytes);
    return core::toBase64(QByteArrayView(secret.data(), static_cast<qsizetype>(secret.size())));
}

/// Returns the new settings file: the old content, the settings from the environment and the
/// generated ones.
QByteArray envFile(const QByteArray &before, const QString &databaseUrl)
{
    const QProcessEnvironment given = QProcessEnvironment::systemEnvironment();
    const auto known = process::settingsIn(before);
    const auto isKnown = [&](const QString &name) {
        const auto there = known.find(name);
        return there != known.end() && there->second == given.value(name);
    };
    QByteArray content = before + "# Created by sb-server init.\n" +
                         process::settingLine(u"DATABASE_URL"_s, databaseUrl);
    if (given.value(u"SB_JWT_SECRET"_s).isEmpty() && given.value(u"SB_JWT_SECRET_FILE"_s).isEmpty())
        content += process::settingLine(u"SB_JWT_SECRET"_s, QString::fromLatin1(newJwtSecret()));
    const bool usesAws = given.value(u"SB_KMS_BACKEND"_s) == "aws-kms"_L1;
    QStringList names = given.keys();
    names.sort();
    for (const QString &name : names) {
        // Don't copy AWS_* variables unless the key service is AWS KMS, because the administrator
        // uses those credentials for something else.
        const bool isForeign = name.startsWith("AWS_"_L1) && !usesAws;
        // An empty variable counts as unset.
        if (process::isSetting(name) && !isForeign && !given.value(name).isEmpty() &&
            !isKnown(name))
            content += process::settingLine(name, given.value(name));
    }
    return content;
}

Result<void> checkKeys(const config::ServerConfig &config)
{
    crypto::SystemRandom random;
    auto kms = makeKms(config, random);
    if (!kms)
        return failure(kms);
    if (const auto works = crypto::tryKms(**kms); !works)
        return failure(ErrorCode::Unavailable,
                       u"SB_KMS_BACKEND: "_s + (works.error().internal.isEmpty()
                                                    ? works.error().message
                                                    : works.error().internal));
    print(u"ok: the key service can encrypt and decrypt"_s);
    return {};
}

/// Returns whether a server would start with these settings plus the generated ones. Listener
/// settings can be added later. The key service must already be the final one, because it wraps the
/// first keys in the database.
bool isFit(const config::ServerConfig &config)
{
    bool isFit = true;
    for (const QString &refusal : config::refusalsToServe(config)) {
        if (refusal.startsWith("DATABASE_URL"_L1) || refusal.startsWith("SB_JWT_SECRET"_L1))
            continue;
        if (refusal.startsWith("API_ADDR"_L1) || refusal.startsWith("SB_METRICS_ADDR"_L1)) {
            print(u"Before you start the server: "_s + refusal);
            continue;
        }
        printError(refusal);
        isFit = false;
    }
    if (config.kms.backend == config::KmsBackend::AwsKms &&
        !qEnvironmentVariableIsEmpty("AWS_SESSION_TOKEN")) {
        printError(u"AWS_SESSION_TOKEN is set, so these credentials are temporary. When they "
                   u"expire in a few hours, the server will lose access to its key service. Unset "
                   u"AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, and give the "
                   u"server an instance role or permanent keys."_s);
        isFit = false;
    }
    return isFit;
}

/// Tests the settings as the service's user, because root can access more files and may have its
/// own AWS credentials. Also applies their TLS default to `maintenanceUrl`. Returns the exit code.
int checkSettings(const QString &serviceUser, const QString &maintenanceUrl)
{
    const ServiceUser service(serviceUser);
    const auto config = readConfiguration();
    if (config && !isFit(*config))
        return exit_codes::usage;
    if (config)
        applyTlsDefault(*config, maintenanceUrl);
    const auto keys = config ? checkKeys(*config) : Result<void>();
    if (!keys)
        printError(keys.error().message);
    if (config && keys)
        return exit_codes::done;
    if (service.isAnother())
        printError(u"The settings were tested as the service user, %1."_s.arg(serviceUser));
    return config ? exit_codes::failed : exit_codes::usage;
}

/// Returns Unavailable when PostgreSQL is too old. Returns Conflict when the database belongs to
/// another application, or when the server's role already exists and --take-over is missing,
/// because another server may use that role.
Result<void> checkCluster(const QString &maintenanceUrl, const CommandLine &line)
{
    const PeerUser administrator(maintenanceUrl);
    const storage::Database maintenance(
        {.url = maintenanceUrl, .applicationName = u"sb-server init"_s});
    if (const QString fault = storage::validateVersion(maintenance); !fault.isEmpty())
        return failure(ErrorCode::Unavailable, fault);
    if (storage::unfinishedTrialOf(maintenance, line.appRole) == line.databaseName) {
        if (line.trialEmail.isEmpty())
            return failure(ErrorCode::Conflict,
                           u"The database “%1” is left over from an interrupted trial and may "
                           u"still contain its accounts. Nothing was changed.\n%2"_s.arg(
                               line.databaseName, existingDataAdvice));
        print(u"Resuming an interrupted run."_s);
        return {};
    }
    // An existing database may be a production one, so it must not get trial accounts.
    if (!line.trialEmail.isEmpty() && (storage::hasRole(maintenance, line.appRole) ||
                                       storage::hasDatabase(maintenance, line.databaseName)))
        return failure(
            ErrorCode::Conflict,
            u"The database “%1” or the role “%2” already exists. Nothing was changed.\n%3"_s.arg(
                line.databaseName, line.appRole, existingDataAdvice));
    if (storage::hasDatabase(maintenance, line.databaseName)) {
        const QString fault = storage::foreignTablesFault(storage::Database(
            {.url = storage::conninfoWith(maintenanceUrl, {{u"dbname"_s, line.databaseName}}),
             .applicationName = u"sb-server init"_s}));
        if (!fault.isEmpty())
            return failure(ErrorCode::Conflict, fault + u" Nothing was changed."_s);
    }
    if (line.takesOver || !storage::hasRole(maintenance, line.appRole))
        return {};
    return failure(ErrorCode::Conflict, uR"(The role “%1” already exists. Nothing was changed.
Continuing would give the role a new password, stored only in %2,
and lock out any server that uses the old one. To add another server to the same database,
copy the first server's settings. To resume an interrupted init or replace all settings,
add --take-over.)"_s.arg(line.appRole, line.envFile));
}

QString retryAdvice(const CommandLine &line)
{
    return line.trialEmail.isEmpty() ? u"run this again with --take-over."_s : u"run this again."_s;
}

/// Returns a URL with which the server's role can log in, verified by a test login. Tries the
/// address of the administrator's connection first. If that is a local socket, falls back to
/// 127.0.0.1, because the socket may only accept a system user with the role's name.
Result<QString> findServerLoginUrl(const QString &maintenanceUrl, const CommandLine &line,
                                   const SecretBytes &password)
{
    std::vector<std::pair<QString, QString>> changes{{u"dbname"_s, line.databaseName},
                                                     {u"user"_s, line.appRole},
                                                     {u"password"_s, toText(password)}};
    // The server doesn't inherit libpq's variables (PGHOST, …), so copy their values into the URL.
    for (const QString &place :
         {u"host"_s, u"hostaddr"_s, u"port"_s, u"sslmode"_s, u"sslrootcert"_s}) {
        if (const QString value = storage::conninfoValue(maintenanceUrl, place); !value.isEmpty())
            changes.emplace_back(place, value);
    }
    const QString same = storage::conninfoWith(maintenanceUrl, changes);
    const QString fault = storage::loginErrorOf(same);
    if (fault.isEmpty())
        return same;
    QStringList faults{fault};
    if (isLocalSocket(maintenanceUrl)) {
        const QString network = storage::conninfoWith(same, {{u"host"_s, u"127.0.0.1"_s}});
        faults << storage::loginErrorOf(network);
        if (faults.last().isEmpty())
            return network;
    }
    return failure(
        ErrorCode::Unavailable,
        u"The server role %1 now exists but cannot log in:\n%2\nNo settings were written. Allow "
        u"the role to log in with a password (pg_hba.conf), then %3"_s.arg(
            line.appRole, faults.join(u'\n'), retryAdvice(line)));
}

/// Connects as the administrator and switches to the owner role, which has no password.
void makeSchema(const QString &maintenanceUrl, const CommandLine &line)
{
    const PeerUser administrator(maintenanceUrl);
    const QString url = storage::conninfoWith(maintenanceUrl, {{u"dbname"_s, line.databaseName}});
    storage::openSchemaTo(storage::Database({.url = url, .applicationName = u"sb-server init"_s}),
                          line.ownerRole);
    const storage::Database owned(
        {.url = urlWithRole(url, line.ownerRole), .applicationName = u"sb-server init"_s});
    const storage::Migrator migrator(owned, storage::embeddedMigrations());
    migrator.apply();
    migrator.grant(line.appRole, storage::embeddedGrants());
    print(u"ok: the schema is up to date"_s);
}

/// Creates the roles, database, schema and privileges. Returns the URL for the server's role.
Result<QString> prepareDatabase(const QString &maintenanceUrl, const CommandLine &line,
                                const SecretBytes &password)
{
    const storage::ProvisionNames names{
        .database = line.databaseName, .owner = line.ownerRole, .app = line.appRole};
    {
        const PeerUser administrator(maintenanceUrl);
        const storage::Database maintenance(
            {.url = maintenanceUrl, .applicationName = u"sb-server init"_s});
        if (!line.trialEmail.isEmpty())
            storage::markTrial(maintenance, names.app, names.database);
        storage::provision(maintenance, names, password);
    }
    print(u"ok: database %1, owner role %2, server role %3"_s.arg(names.database, names.owner,
                                                                  names.app));
    auto databaseUrl = findServerLoginUrl(maintenanceUrl, line, password);
    if (databaseUrl)
        makeSchema(maintenanceUrl, line);
    return databaseUrl;
}

/// Requires a second factor unless the operator has made a choice, or the installation already has
/// users. `envFile()` copies the setting from the environment.
void requireSecondFactorIfNew(const QString &databaseUrl)
{
    const storage::Database database({.url = databaseUrl, .applicationName = u"sb-server init"_s});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    if (services::UserService(unitOfWork).isEmpty())
        adopt({{u"SB_SECOND_FACTOR"_s, u"required"_s}});
}

Result<void> writeSettings(const CommandLine &line, const QByteArray &before,
                           const QString &databaseUrl)
{
    const QString &path = line.envFile;
    QByteArray content = envFile(before, databaseUrl);
    auto written = core::writePrivateFile(path, content);
    core::wipe(content);
    if (!written)
        return failure(ErrorCode::Unavailable,
                       written.error().message +
                           (line.trialEmail.isEmpty()
                                ? u"\nThe database is ready, but there is no administrator yet. "_s
                                : u"\n"_s) +
                           u"Fix the error, then "_s + retryAdvice(line));
    print(u"ok: the settings are in %1"_s.arg(path));
    return {};
}

/// Returns the new password, or an empty string when the user already exists.
Result<QString> makeAdmin(const QString &databaseUrl, const QString &email)
{
    const storage::Database database({.url = databaseUrl, .applicationName = u"sb-server init"_s});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(database, auditLog);
    crypto::SystemRandom random;
    services::NewUser admin{.user = {.email = email, .mustChangePassword = true},
                            .password = services::makePassword(random),
                            .role = u"admin"_s};
    const auto added = services::UserService(unitOfWork).add(sweepers::systemCall(), admin);
    if (!added && added.error().code == ErrorCode::Conflict)
        return QString();
    if (!added)
        return failure(added);
    return toText(admin.password);
}

/// Call this after every step that can fail, because the password is shown only once.
void printAdmin(const QString &email, const QString &password)
{
    if (password.isEmpty())
        print(u"%1 already exists. Their password was not changed."_s.arg(email));
    else
        print(u"Created the first administrator, %1.\nPassword, shown once, to be changed at the "
              u"first login: %2"_s.arg(email, password));
}

void printNext(const CommandLine &line)
{
    // Options to include in the suggested `doctor` command if its defaults don't apply.
    const QString file =
        line.envFile == packagedEnvFile ? QString() : u" --env-file "_s + line.envFile;
    const QString user =
        line.serviceUser.isEmpty() ? QString() : u" --service-user "_s + line.serviceUser;
    const config::ServerConfig config =
        config::readEnvironment(QProcessEnvironment::systemEnvironment()).config;
    const QString address =
        config.publicUrl.isEmpty()
            ? u"https://…, using a hostname from the certificate and the port from API_ADDR."_s
            : config.publicUrl;
    // The packaged service only reads the default file.
    const QString start = file.isEmpty()
                              ? u"systemctl enable --now sb-server"_s
                              : u"sb-server serve%1 (as the service user, not as root)"_s.arg(file);
    QStringList steps;
    if (!config.tls && !config.tlsTerminated)
        steps << u"Set API_ADDR, SB_TLS_CERT_FILE and SB_TLS_KEY_FILE in %1."_s.arg(line.envFile);
    steps << u"sb-server doctor%1%2"_s.arg(file, user) << start
          << u"export SB_SERVER=%1\n     Also set SB_CA_FILE if the system does not trust the "
             u"issuer."_s.arg(address)
          << u"sbctl login %1, then sbctl passwd, then sbctl login %1 with the new password"_s.arg(
                 line.email);
    if (config.requiresSecondFactor)
        steps << u"sbctl second-factor enable (you will need an authenticator app)"_s;
    steps << u"Add an agent for your secret store (docs/agents.md). Requests cannot run without "
             u"one."_s
          << u"Set up login for your team, with an identity provider (docs/sign-in.md) or local "
             u"users (docs/access.md)."_s;
    print(u"\nNext steps:"_s);
    for (qsizetype at = 0; at < steps.size(); ++at)
        print(u"  %1. %2"_s.arg(QString::number(at + 1), steps[at]));
}

/// Prints the error and returns its exit code.
int endInit(const core::Error &error)
{
    printError(error.message);
    return error.code == ErrorCode::InvalidValue ? exit_codes::usage : exit_codes::failed;
}

Result<void> checkAdminEmail(const QString &email)
{
    if (email.isEmpty())
        return failure(ErrorCode::InvalidValue, u"--admin-email is required."_s);
    if (!domain::checkEmail(email, QString()))
        return failure(ErrorCode::InvalidValue,
                       u"%1 is not a valid email address. Enter one like ada@example.org."_s.arg(
                           core::quoted(email)));
    return {};
}

/// Removes the database's trial marker. Once the settings are written, the database is in use, so
/// no trial may resume in it.
void noteInUse(const CommandLine &line)
{
    const PeerUser administrator(line.maintenanceUrl);
    storage::unmarkTrial(
        storage::Database({.url = line.maintenanceUrl, .applicationName = u"sb-server init"_s}),
        line.appRole);
}

/// Runs the steps that make changes. `trial` is std::nullopt for production.
int install(const CommandLine &line, const QByteArray &before, const std::optional<Trial> &trial)
{
    crypto::SystemRandom random;
    const SecretBytes password = services::makePassword(random);
    const auto databaseUrl = prepareDatabase(line.maintenanceUrl, line, password);
    if (!databaseUrl)
        return endInit(databaseUrl.error());
    if (const auto added = trial ? trial->addAccounts(*databaseUrl) : Result<void>(); !added)
        return endInit(added.error());
    if (!trial)
        requireSecondFactorIfNew(*databaseUrl);
    if (const auto written = writeSettings(line, before, *databaseUrl); !written)
        return endInit(written.error());
    noteInUse(line);
    if (trial) {
        const auto finished = trial->finish(*databaseUrl);
        if (!finished)
            printError(core::textOf(finished.error()));
        return finished ? exit_codes::done : exit_codes::failed;
    }
    const auto adminPassword = makeAdmin(*databaseUrl, line.email);
    if (!adminPassword) {
        printError(
            core::textOf(adminPassword.error()) +
            u"\nThe settings are complete. Create the first user with: sb-server user add"_s);
        return exit_codes::failed;
    }
    printAdmin(line.email, *adminPassword);
    printNext(line);
    return exit_codes::done;
}

} // namespace

int runInit(const CommandLine &given)
{
    CommandLine line = given;
    // Fail if the specified service user doesn't exist. Otherwise, the settings would be tested as
    // root, which can access more files.
    const auto serviceUser = serviceUserFrom(line.serviceUser);
    if (!serviceUser)
        return endInit(serviceUser.error());
    if (line.envFile.isEmpty())
        line.envFile = packagedEnvFile;
    const auto before = contentBefore(line);
    if (!before)
        return endInit(before.error());
    if (const auto writable = core::probePrivateFile(line.envFile); !writable)
        return endInit(writable.error());
    // These are replaced, and may belong to another application.
    qunsetenv("DATABASE_URL");
    qunsetenv("DATABASE_URL_FILE");
    adopt(process::settingsIn(*before));
    std::optional<Trial> trial;
    if (!line.trialEmail.isEmpty()) {
        line.email = line.trialEmail;
        auto prepared = Trial::prepare(line);
        if (!prepared)
            return endInit(prepared.error());
        trial = std::move(*prepared);
    }
    if (line.maintenanceUrl.isEmpty())
        line.maintenanceUrl = u"postgresql:///postgres"_s;
    // Check the settings before prompting for more input, because missing settings can't be entered
    // at a prompt.
    if (const int checked = checkSettings(*serviceUser, line.maintenanceUrl);
        checked != exit_codes::done)
        return checked;
    if (const QString fault = storage::validateConninfo(line.maintenanceUrl); !fault.isEmpty()) {
        printError(u"--database-url "_s + fault);
        return exit_codes::usage;
    }
    if (line.email.isEmpty())
        line.email = askForEmail();
    if (const auto fit = checkAdminEmail(line.email); !fit)
        return endInit(fit.error());
    if (const auto fit = checkCluster(line.maintenanceUrl, line); !fit)
        return endInit(fit.error());
    if (const auto chosen = trial ? trial->readPassword() : Result<void>(); !chosen)
        return endInit(chosen.error());
    return install(line, *before, trial);
}

} // namespace sb::app
