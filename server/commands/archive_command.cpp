// `sb-server archive`: moves old data into a file, as the owner of the tables.
#include "server/commands/commands.h"
#include "server/commands/owner_login.h"
#include "server/maintenance/archiver.h"
#include "server/platform/database/advisory_lock.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "server/platform/sweepers/sweeper.h"
#include "shared/core/wording.h"

#include <QDateTime>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

storage::DatabaseOptions archiveOptions(const QString &url)
{
    // Keep the connection for the whole run. When run as root, we switch to another system user
    // only for the initial login, so we couldn't reconnect later.
    return {.url = url,
            .statementTimeout = std::chrono::minutes(10),
            .connectionLifetime = std::chrono::years(1),
            .applicationName = u"sb-server archive"_s};
}

bool ownsTables(const storage::Database &database)
{
    storage::Transaction tx(database.connection(), storage::Access::OneSelect);
    return storage::ArchiveRepository::mayDelete(tx);
}

/// Checks that the schema is current and that the role owns the tables. Returns the exit code.
int checkArchiveAccess(const storage::Database &database)
{
    const auto state = storage::Migrator(database, storage::embeddedMigrations()).state();
    if (state.fit != storage::SchemaFit::Current) {
        printError(state.fault.isEmpty()
                       ? u"The database has pending migrations. Run sb-server migrate first."_s
                       : state.fault);
        return exit_codes::failed;
    }
    if (!ownsTables(database)) {
        printError(
            u"Only the table owner can delete audit events. Set DATABASE_URL to connect as the "
            u"owner, or run this as root without DATABASE_URL if PostgreSQL is on this machine."_s);
        return exit_codes::usage;
    }
    return exit_codes::done;
}

QString textOfCounts(const domain::ArchiveCounts &counts)
{
    const auto counted = [](qint64 number, const QString &noun) {
        return u"%1 %2%3"_s.arg(QString::number(number), noun, number == 1 ? QString() : u"s"_s);
    };
    return u"%1, %2 and %3"_s.arg(counted(counts.requests, u"request"_s),
                                  counted(counts.jobs, u"other job"_s),
                                  counted(counts.auditEvents, u"audit event"_s));
}

void printArchived(const CommandLine &line, const services::Archived &archived)
{
    if (!archived.file) {
        print(u"Nothing to archive before %1. No file was written."_s.arg(line.before));
        return;
    }
    if (archived.isResumed)
        print(u"%1 is from an earlier run and was left unchanged."_s.arg(line.archiveFile));
    print(u"%1 contains %2."_s.arg(line.archiveFile, textOfCounts(archived.file->counts)));
    print(u"SHA-256: "_s + archived.file->sha256);
    print(u"Deleted %1 from the database."_s.arg(textOfCounts(archived.deleted)));
    if (archived.kept > 0)
        print(u"Kept %1 of the archived records in the database because they or their requests "
              u"changed after the file was written. A later archive will include them."_s.arg(
                  archived.kept));
}

} // namespace

int runArchive(const CommandLine &line)
{
    const QDate before = QDate::fromString(line.before, u"yyyy-MM-dd"_s);
    if (!before.isValid() || before > QDateTime::currentDateTimeUtc().date()) {
        printError(u"Invalid --before date %1. Use a date like 2025-01-31 that is not in the "
                   u"future (UTC)."_s.arg(core::quoted(line.before)));
        return exit_codes::usage;
    }
    if (line.archiveFile.isEmpty() || line.archiveFile == "-"_L1) {
        printError(u"--file must be a regular file, because the command reads it back before "
                   u"deleting anything."_s);
        return exit_codes::usage;
    }
    ServiceSettings settings(line);
    // Switch system users only to log in, so that the file belongs to whoever runs this command.
    std::optional<storage::Database> database;
    const int access = asOwner(
        settings,
        [](const QString &url) { return ownsTables(storage::Database(archiveOptions(url))); },
        [&](const QString &url) {
            return checkArchiveAccess(database.emplace(archiveOptions(url)));
        });
    if (access != exit_codes::done || !database)
        return access;
    const auto lock = storage::AdvisoryLock::tryTake(*database, u"archive"_s);
    if (!lock) {
        printError(u"Another sb-server archive command is running on this database. Try again when "
                   u"it has finished."_s);
        return exit_codes::failed;
    }
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(*database, auditLog);
    try {
        const auto archived =
            services::Archiver(unitOfWork, before).moveTo(sweepers::systemCall(), line.archiveFile);
        if (!archived) {
            printError(archived.error().message);
            return archived.error().code == core::ErrorCode::InvalidValue ? exit_codes::usage
                                                                          : exit_codes::failed;
        }
        printArchived(line, *archived);
        return exit_codes::done;
    } catch (const storage::StorageError &fault) {
        printError(
            u"Database error: %1\nKeep %2 if it exists, and run the same command again."_s.arg(
                fault.text(), line.archiveFile));
        return exit_codes::failed;
    }
}

} // namespace sb::app
