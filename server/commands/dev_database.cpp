#include "server/commands/dev_database.h"

#include "server/commands/commands.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/database.h"
#include "server/platform/database/provisioning.h"
#include "shared/core/wording.h"

#include <csignal>
#include <cstdio>
#include <unistd.h>

#include <QProcessEnvironment>
#include <QTextStream>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

bool askToAddTables()
{
    // Unblock signals while prompting. main() blocked Ctrl+C for the event loop, which isn't
    // running yet.
    sigset_t none;
    sigset_t blocked;
    ::sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, &blocked);
    std::fputs("Add Secret Broker's tables to it? [y/N] ", stderr);
    const QString typedAnswer = QTextStream(stdin).readLine().trimmed().toLower();
    ::pthread_sigmask(SIG_SETMASK, &blocked, nullptr);
    return typedAnswer == "y"_L1 || typedAnswer == "yes"_L1;
}

} // namespace

bool confirmDevDatabase(const QString &url)
{
    const storage::DatabaseSummary found = storage::summaryOf(storage::Database({.url = url}));
    const QString host = storage::conninfoValue(url, u"host"_s);
    printError(u"Using database %1%2 because %3 is set. Unset it to use a private database."_s.arg(
        core::quoted(found.name), host.isEmpty() ? QString() : QString(u" at "_s + host),
        qEnvironmentVariableIsEmpty("DATABASE_URL_FILE") ? u"DATABASE_URL"_s
                                                         : u"DATABASE_URL_FILE"_s));
    if (!found.hasOnlyForeignTables)
        return true;
    const QString warning = u"warning: This database contains another application's tables."_s;
    if (::isatty(STDIN_FILENO) == 0 || ::isatty(STDERR_FILENO) == 0) {
        printError(warning +
                   u" The server will add its own tables, which will remain after it exits."_s);
        return true;
    }
    printError(warning);
    if (askToAddTables())
        return true;
    printError(u"Nothing was changed."_s);
    return false;
}

void unsetPostgresVariables()
{
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        if (name.startsWith("PG"_L1) && name != "PGOPTIONS"_L1)
            qunsetenv(name.toLocal8Bit().constData());
    }
}

} // namespace sb::app
