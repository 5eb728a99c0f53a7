// `sb-server recover`, which is also the last step of a restore.
#include "server/app/kms_factory.h"
#include "server/commands/commands.h"
#include "server/commands/owner_login.h"
#include "server/commands/service_settings.h"
#include "server/maintenance/recovery.h"
#include "server/platform/common/sentence_text.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "shared/core/wording.h"

#include <cstdio>
#include <thread>
#include <unistd.h>

#include <QFile>
#include <QTextStream>

namespace sb::app {

using namespace Qt::StringLiterals;
using domain::countText;
using storage::Database;
using storage::Transaction;

namespace {

storage::DatabaseOptions recoverOptions(const QString &url)
{
    // Keep the connection for the whole run. When run as root, we switch to another system user
    // only for the initial login, so we couldn't reconnect later.
    return {.url = url,
            .connectionLifetime = std::chrono::years(1),
            .applicationName = u"sb-server recover"_s};
}

bool mayRecover(const Database &database)
{
    return storage::Migrator(database, storage::embeddedMigrations()).mayMigrate();
}

/// Prints an error and returns true if a server is using the database. Retries briefly, because
/// PostgreSQL can take a moment to notice that a server has stopped.
bool refusesRunningServer(const Database &database)
{
    for (int attempt = 0; attempt < 10; ++attempt) {
        Transaction tx(database.connection(), storage::Access::OneSelect);
        if (!storage::recovery::isServerConnected(tx))
            return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
    printError(u"A server is using this database. Stop all servers and run this again."_s);
    return true;
}

/// Checks that the schema is current, that the role owns the tables, and that no server is running.
/// Returns the exit code.
int checkRecoverable(const Database &database)
{
    const auto state = storage::Migrator(database, storage::embeddedMigrations()).state();
    QString fault =
        state.fault.isEmpty() ? services::unfinishedRestoreFault(database) : state.fault;
    if (fault.isEmpty() && state.fit != storage::SchemaFit::Current)
        fault = u"The database has pending migrations. Run sb-server migrate first, but do not "
                u"start a server."_s;
    if (fault.isEmpty() && !mayRecover(database))
        fault = u"Only the table owner can do this. Set DATABASE_URL to connect as the owner, or "
                u"run this as root without DATABASE_URL if PostgreSQL is on this machine."_s;
    if (!fault.isEmpty())
        printError(fault);
    return !fault.isEmpty() || refusesRunningServer(database) ? exit_codes::failed
                                                              : exit_codes::done;
}

void printEnded(const storage::EndedWork &ended)
{
    print(u"Closed all open items: %1."_s.arg(core::enumeration(
        {countText(std::ssize(ended.requests), u"request"_s),
         countText(std::ssize(ended.values), u"stored value"_s),
         ended.accesses.size() == 1 ? u"1 timed access"_s
                                    : u"%1 timed accesses"_s.arg(ended.accesses.size()),
         countText(ended.logins, u"login"_s), countText(ended.invitations, u"invitation"_s),
         countText(ended.enrollments, u"enrollment token"_s)})));
}

QString textOf(const storage::LostRevocation &lost)
{
    using enum storage::Revoked;
    const QString name = core::quoted(lost.name);
    switch (lost.what) {
    case User:
        return u"Disabled %1."_s.arg(lost.name);
    case Password:
        return u"Cleared the password of %1. To set a new one, run: sbctl user set-password"_s.arg(
            lost.name);
    case Token:
        return u"Revoked the API token %1 of %2."_s.arg(name, lost.userEmail);
    case Trust:
        return u"Deleted the trust %1 of %2."_s.arg(name, lost.userEmail);
    case ScimToken:
        return u"Revoked the SCIM token %1."_s.arg(name);
    case Agent:
        return u"Revoked the agent %1."_s.arg(name);
    case AgentSecret:
        break;
    }
    return u"Cleared the secret of the agent %1. To create a new one, run: sbctl agent rotate"_s
        .arg(name);
}

void printRevokedAgain(const std::vector<storage::LostRevocation> &revoked)
{
    if (revoked.empty())
        return;
    print(u"These credentials were revoked or replaced after the backup:"_s);
    for (const storage::LostRevocation &lost : revoked)
        print(u"  "_s + textOf(lost));
    if (std::ranges::any_of(revoked, [](const storage::LostRevocation &lost) {
            return lost.what == storage::Revoked::User || lost.what == storage::Revoked::Password;
        }))
        print(
            u"If no administrator can log in, create one with: sb-server user add --role admin --email EMAIL"_s);
}

void printRecovered(const services::Recovered &recovered)
{
    printRevokedAgain(recovered.revokedAgain);
    if (!recovered.ended) {
        print(u"Kept open requests and logins because --keep-open was specified."_s);
        return;
    }
    printEnded(*recovered.ended);
    if (recovered.lastEventAt)
        print(u"Records after %1 are lost. Follow “After a restore” in docs/backup.md."_s.arg(
            QString::fromLatin1(core::toTextTs(*recovered.lastEventAt))));
}

/// Returns a message that explains which key is missing from the settings, and how to avoid needing
/// a new one. If no key is known to be lost, returns an error that explains why.
core::Result<QString> findLostKey(const Database &database, const config::ServerConfig &config)
{
    const auto notLost = [](const QString &why) {
        return core::failure(core::ErrorCode::WrongState, why);
    };
    const auto causeOf = [&](const core::Error &error) {
        return notLost(u"The key service returned an error, so the key might not be lost: "_s +
                       (error.internal.isEmpty() ? error.message : error.internal));
    };
    crypto::SystemRandom random;
    const auto kms = makeKms(config, random);
    if (!kms)
        return causeOf(kms.error());
    const bool lacksKey = !missingKeyFault(config, database).isEmpty();
    Transaction tx(database.connection(), storage::Access::OneSelect);
    const auto stored = storage::fingerprint_keys::find(tx);
    if (!stored)
        return notLost(
            u"The database has no key yet. The server will use the configured key when it starts."_s);
    const auto key = services::FingerprintKey::unwrap(**kms, *stored);
    if (key && !lacksKey)
        return notLost(u"The configured key can still decrypt this database."_s);
    if (key)
        return u"Some stored values or second factors require a key that is not configured, which "
               u"can happen after an incomplete rotation. If you still have that key's file, set "
               u"SB_WRAP_MASTER_KEY_PREVIOUS_FILE to it instead."_s;
    if (key.error().code != core::ErrorCode::InvalidValue)
        return causeOf(key.error());
    // A faulty HSM may reject every key, so check that the key service works at all.
    if (const auto works = crypto::tryKms(**kms); !works)
        return causeOf(works.error());
    return u"The configured key cannot decrypt this database. If the cause is a typo in a setting, "
           u"fix that instead. If you replaced a key file, set SB_WRAP_MASTER_KEY_PREVIOUS_FILE to "
           u"the old one."_s;
}

void printKeyLosses(const services::KeyLosses &losses)
{
    print(u"This also discards data that the configured key can still decrypt.\nWith a new key, "
          u"you will permanently lose:\n  all open requests, stored values, timed access, logins, "
          u"invitations and enrollment tokens"_s);
    for (const storage::KeyUser &user : losses.secondFactors)
        print(u"  the second factor for "_s + user.name);
    for (const storage::KeyUser &server : losses.argocdServers)
        print(u"  the Argo CD server %1 and its mappings"_s.arg(core::quoted(server.name)));
}

bool isNewKeyConfirmed()
{
    if (::isatty(STDIN_FILENO) == 0 || ::isatty(STDOUT_FILENO) == 0) {
        printError(u"Nothing was changed. To accept these losses, add --yes."_s);
        return false;
    }
    std::fputs("Type yes to continue: ", stdout);
    std::fflush(stdout);
    const bool isYes = QTextStream(stdin).readLine().trimmed().toLower() == "yes"_L1;
    if (!isYes)
        printError(u"Nothing was changed."_s);
    return isYes;
}

/// Implements --new-key. If `hasOwnSettings` is false, DATABASE_URL only serves to connect as the
/// owner, and the key service comes from the service's settings file.
int takeNewKey(const CommandLine &line, ServiceSettings &settings, const Database &database,
               bool hasOwnSettings)
{
    if (!hasOwnSettings && QFile::exists(line.envFile)) {
        qunsetenv("DATABASE_URL");
        qunsetenv("DATABASE_URL_FILE");
    }
    const auto service = settings.becomeService(u"DATABASE_URL"_s);
    if (!service) {
        printError(service.error().message);
        return exit_codes::usage;
    }
    const auto config = readConfiguration();
    if (!config)
        return exit_codes::usage;
    const auto lost = findLostKey(database, *config);
    if (!lost) {
        printError(u"Nothing was changed. "_s + lost.error().message);
        return exit_codes::failed;
    }
    const services::Recovery recovery(database);
    print(*lost);
    printKeyLosses(recovery.keyLosses());
    if (!line.isConfirmed && (!isNewKeyConfirmed() || refusesRunningServer(database)))
        return exit_codes::failed;
    printEnded(recovery.giveUpKey(sweepers::systemCall()));
    print(u"You can now start the server. It will use the configured key."_s);
    return exit_codes::done;
}

} // namespace

void finishRestore(const Database &database)
{
    if (const auto recovered = services::Recovery(database).finishRestore(sweepers::systemCall()))
        printRecovered(*recovered);
}

int runRecover(const CommandLine &line)
{
    const bool hasOwnSettings = isInEnvironment(u"SB_JWT_SECRET"_s);
    ServiceSettings settings(line);
    // Switch to PostgreSQL's system user only to log in, because the key service must be used as
    // the server's user.
    std::optional<Database> database;
    const int access = asOwner(
        settings, [](const QString &url) { return mayRecover(Database(recoverOptions(url))); },
        [&](const QString &url) {
            return checkRecoverable(database.emplace(recoverOptions(url)));
        });
    if (access != exit_codes::done || !database)
        return access;
    if (line.takesNewKey)
        return takeNewKey(line, settings, *database, hasOwnSettings);
    printRecovered(services::Recovery(*database).recover(sweepers::systemCall()));
    print(u"Anything revoked in the lost period is active again."_s);
    return exit_codes::done;
}

} // namespace sb::app
