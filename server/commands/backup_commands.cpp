// `sb-server backup` and `sb-server restore`: run the scripts of the same name against the
// service's database.
#include "server/commands/commands.h"
#include "server/commands/owner_login.h"
#include "server/platform/database/provisioning.h"
#include "shared/process/settings_file.h"

#include <unistd.h>

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QProcess>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// Runs the script `name` and returns the exit code. The script opens the file as the user who
/// started this program. It logs in as the current effective user, which is what PostgreSQL's
/// `peer` authentication checks.
int runBackupScript(const QString &name, const CommandLine &line, const QString &url)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &variable : environment.keys()) {
        // Remove the server's settings from the environment. They include secrets, which the system
        // user that logs in to PostgreSQL could otherwise read.
        if (process::isSetting(variable))
            environment.remove(variable);
    }
    environment.insert(u"DATABASE_URL"_s, url);
    environment.insert(u"BROKER_CLIENT_UID"_s, QString::number(::geteuid()));
    QProcess script;
    script.setProcessEnvironment(environment);
    script.setProcessChannelMode(QProcess::ForwardedChannels);
    script.setInputChannelMode(QProcess::ForwardedInputChannel);
    script.setChildProcessModifier([] {
        if (::seteuid(::getuid()) != 0 || ::setegid(::getgid()) != 0)
            ::_exit(exit_codes::failed);
    });
    const QString path = QDir::cleanPath(QCoreApplication::applicationDirPath() +
                                         u"/../lib/secret-broker/"_s + name);
    if (!QFile::exists(path)) {
        printError(
            u"%1 is missing. Reinstall the server, or copy the “lib” folder along with “bin”."_s
                .arg(path));
        return exit_codes::failed;
    }
    QStringList arguments{path};
    if (line.replacesDatabase)
        arguments << u"--replace"_s;
    if (line.keepsOpen)
        arguments << u"--keep-open"_s;
    // The script would mistake a name that starts with a dash for an option.
    arguments << (line.backupFile.startsWith(u'-') ? u"./"_s + line.backupFile : line.backupFile);
    script.start(u"/bin/bash"_s, arguments);
    if (!script.waitForFinished(-1) || script.exitStatus() != QProcess::NormalExit) {
        printError(u"%1 failed: %2"_s.arg(path, script.errorString()));
        return exit_codes::failed;
    }
    return script.exitCode() == 0 ? exit_codes::done : exit_codes::failed;
}

bool namesBackupFile(const CommandLine &line)
{
    const bool isFile = !line.backupFile.isEmpty() && line.backupFile != "-"_L1;
    if (!isFile)
        printError(
            u"--file must be a regular file, because the command reads it more than once."_s);
    return isFile;
}

storage::DatabaseOptions restoreOptions(const QString &url)
{
    return {.url = url, .applicationName = u"sb-server restore"_s};
}

} // namespace

int runBackup(const CommandLine &line)
{
    if (!namesBackupFile(line))
        return exit_codes::usage;
    ServiceSettings settings(line);
    // The server's role may read all tables, so we don't need the owner. That way, this also works
    // for a database on another machine.
    return asOwner(
        settings, [](const QString &) { return true; },
        [&](const QString &url) { return runBackupScript(u"backup"_s, line, url); });
}

int runRestore(const CommandLine &line)
{
    if (!namesBackupFile(line))
        return exit_codes::usage;
    QString appRole = line.appRole;
    const auto isServiceTheOwner = [&](const QString &url) {
        const auto role = storage::connectedRole(storage::Database(restoreOptions(url)));
        if (!role.isOwner && appRole.isEmpty())
            appRole = role.name;
        return role.isOwner;
    };
    ServiceSettings settings(line);
    return asOwner(settings, isServiceTheOwner, [&](const QString &url) {
        if (lacksSchemaGrant(storage::Database(restoreOptions(url))))
            return exit_codes::failed;
        if (const int code = runBackupScript(u"restore"_s, line, url); code != exit_codes::done)
            return code;
        const int code = migrateDatabase(url, appRole);
        if (code == exit_codes::done)
            print(u"If this is the right backup, start the server with the same key service as "
                  u"before."_s);
        else
            printError(u"The backup was restored but not migrated. Fix the error, then run "
                       u"sb-server migrate --app-role ROLE."_s);
        return code;
    });
}

} // namespace sb::app
