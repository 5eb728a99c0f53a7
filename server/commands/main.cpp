#include "server/commands/command_line.h"
#include "server/commands/commands.h"
#include "server/platform/database/storage_error.h"
#include "server/platform/http/epoll_loop.h"
#include "shared/core/build_version.h"
#include "shared/core/utf8_locale.h"
#include "shared/process/json_log.h"
#include "shared/process/process_signals.h"

#include <exception>
#include <malloc.h>
#include <sys/prctl.h>
#include <sys/resource.h>

#include <QCoreApplication>

namespace {

using namespace sb::app;
using namespace Qt::StringLiterals;

int run(const CommandLine &line)
{
    switch (line.command) {
    case Command::Dev:
        return runDev(line);
    case Command::Serve:
        return runServe(line);
    case Command::Migrate:
        return runMigrate(line);
    case Command::CheckConfig:
        return runCheckConfig(line);
    case Command::UserAdd:
        return runUserAdd(line);
    case Command::Doctor:
        return runDoctor(line);
    case Command::Init:
        return runInit(line);
    case Command::OpenApi:
        return runOpenApi(line);
    case Command::WebhookSecret:
        return runWebhookSecret(line);
    case Command::MoveIdentities:
        return runMoveIdentities(line);
    case Command::Archive:
        return runArchive(line);
    case Command::Backup:
        return runBackup(line);
    case Command::Restore:
        return runRestore(line);
    case Command::Recover:
        return runRecover(line);
    case Command::Version:
        print(u"sb-server "_s + sb::core::versionText());
        return exit_codes::done;
    case Command::Help:
        break;
    }
    print(helpText(line.helpOf));
    return exit_codes::done;
}

/// Uses only two malloc arenas if the address space is limited (LimitAS=, ulimit -v). Each arena
/// reserves 64 MiB, so one per thread would exhaust the limit, and an arena that fails to grow
/// never recovers.
void fitAddressSpace()
{
    rlimit addresses = {};
    if (::getrlimit(RLIMIT_AS, &addresses) == 0 && addresses.rlim_cur != RLIM_INFINITY)
        ::mallopt(M_ARENA_MAX, 2);
}

/// Makes malloc return large blocks to the system. The database driver copies a large value several
/// times, and the C library would keep that memory for each thread, far exceeding the limit of
/// invariant S11.
void returnLargeBlocks()
{
    ::mallopt(M_MMAP_THRESHOLD, 512 * 1024);
    ::mallopt(M_TRIM_THRESHOLD, 2 * 1024 * 1024);
}

} // namespace

int main(int argc, char *argv[])
{
    fitAddressSpace();
    returnLargeBlocks();
    // Our memory contains secret values and keys, so disable core dumps and keep debuggers run by
    // the same user from attaching.
    ::prctl(PR_SET_DUMPABLE, 0);
    sb::core::chooseUtf8();
    // Keep the other threads from using the GLib event loop, which costs more per wakeup than Qt's
    // own.
    qputenv("QT_NO_GLIB", "1");
    sb::process::ignoreBrokenPipes();
    QCoreApplication::setEventDispatcher(new sb::http::EpollLoop);
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(u"sb-server"_s);
    const auto line = commandLineFrom(QCoreApplication::arguments().sliced(1));
    if (!line) {
        printError(line.error().message + u" See sb-server --help."_s);
        return exit_codes::usage;
    }
    // These two commands shut down gracefully. Ctrl+C ends all others immediately.
    if (line->command == Command::Serve || line->command == Command::Dev)
        sb::process::blockStopSignals();
    try {
        const int code = run(*line);
        // Flush now, because if a key service's library hangs, the process can end before the log
        // is flushed at exit.
        sb::process::flushLog();
        // The output may contain a password that is shown only once, so a failed write is an error.
        if (code != exit_codes::done || (std::fflush(stdout) == 0 && std::ferror(stdout) == 0))
            return code;
        printError(u"Could not write to standard output, so some output was lost."_s);
        return exit_codes::failed;
    } catch (const sb::storage::StorageError &fault) {
        // An error without an SQLSTATE means that the connection itself failed, so name the setting
        // in the message.
        const QString setting =
            line->command == Command::Init ? u"--database-url: "_s : u"DATABASE_URL: "_s;
        printError((fault.sqlState().isEmpty() ? setting : QString()) + fault.text());
        return exit_codes::failed;
    } catch (const std::exception &fault) {
        printError(QString::fromUtf8(fault.what()));
        return exit_codes::failed;
    }
}
