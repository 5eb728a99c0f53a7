// sb-agent: runs jobs next to the secret store.
#include "agent/app/agent_program.h"
#include "shared/core/utf8_locale.h"
#include "shared/process/process_signals.h"

#include <cstdio>
#include <exception>
#include <malloc.h>
#include <sys/prctl.h>

#include <QCoreApplication>

int main(int argc, char *argv[])
{
    // Our memory contains secret values and keys, so disable core dumps and stop debuggers of the
    // same user from attaching.
    ::prctl(PR_SET_DUMPABLE, 0);
    // Return large blocks to the system. Otherwise, every worker would keep the memory of the
    // largest secret that it has handled.
    ::mallopt(M_MMAP_THRESHOLD, 128 * 1024);
    sb::core::chooseUtf8();
    sb::process::blockStopSignals();
    const QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("sb-agent"));
    try {
        return sb::agent::runAgent(QCoreApplication::arguments().sliced(1));
    } catch (const std::exception &fault) {
        std::fprintf(stderr, "sb-agent: %s\n", fault.what());
        return 1;
    }
}
