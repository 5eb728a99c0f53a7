#include "cli/core/remembered_server.h"

#include "cli/terminal/output.h"
#include "cli/terminal/stop.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/private_file.h"
#include "shared/lock/own_locks.h"
#include "shared/process/terminal.h"

#include <QFile>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString rememberedFolder = u"sbctl"_s;

QString rememberedPath()
{
    return lock::ownFolder() + u'/' + rememberedFolder + u"/server"_s;
}

core::Result<QString> readRememberedServer()
{
    if (!QFile::exists(rememberedPath()))
        return QString();
    // The file must be private, because anyone who can write to it could send the next login, and
    // its password, to their own server.
    const auto content = core::readPrivateFile(rememberedPath());
    if (!content)
        return core::failure(content);
    return QString::fromUtf8(core::viewOf(*content)).trimmed();
}

} // namespace

bool hasPersonAtTerminal()
{
    return process::isTerminal(process::errorOutput);
}

QString rememberedServer()
{
    return orStop(readRememberedServer());
}

void rememberServer(const QUrl &server)
{
    const QString address = server.toString(QUrl::FullyEncoded);
    if (readRememberedServer().value_or(QString()) == address)
        return;
    const auto written = lock::makeOwnFolder(rememberedFolder).andThen([&](const QString &) {
        return core::writePrivateFile(rememberedPath(), QString(address + u'\n').toUtf8());
    });
    printError(terminalSafe(
        written
            ? u"sbctl will now use %1 by default when run in a terminal."_s.arg(address)
            : u"Warning: Could not save the server address. %1"_s.arg(written.error().message)));
}

} // namespace sb::cli
