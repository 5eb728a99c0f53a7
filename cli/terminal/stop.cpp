#include "cli/terminal/stop.h"

#include "cli/terminal/output.h"
#include "cli/terminal/terminal_text.h"

namespace sb::cli {

void stop(const QString &sentence, int exitCode)
{
    printError(sentence);
    throw Stop{exitCode};
}

void stop(const core::Error &error, int exitCode)
{
    stop(terminalSafe(error.message), exitCode);
}

} // namespace sb::cli
