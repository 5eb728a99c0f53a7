// sbctl, the command line client.
#include "cli/app/program.h"
#include "cli/terminal/exit_codes.h"
#include "cli/terminal/host.h"
#include "cli/terminal/other_program.h"
#include "cli/terminal/output.h"
#include "shared/core/system.h"

#include <cstdio>
#include <exception>

#include <QCoreApplication>

int main(int argc, char *argv[])
{
    sb::core::forbidMemoryDumps();
    sb::cli::rememberStart(argc, argv);
    sb::cli::prepareProcess();
    // Hide the arguments from Qt where possible. It would strip the options that it recognizes,
    // even from the command passed to `sbctl run`.
    int wordsForQt = sb::core::isWindows ? argc : 1;
    const QCoreApplication application(wordsForQt, argv);
    QCoreApplication::setApplicationName(QStringLiteral("sbctl"));
    const QStringList words = sb::cli::wordsOf(argc, argv);
    try {
        const int code = sb::cli::runProgram(words, QProcessEnvironment::systemEnvironment());
        // Treat a failed write to standard output as an error. The lost output may be a secret that
        // is shown only once, or half of a file.
        if (code != sb::cli::exit_codes::done || sb::cli::isOutputTaken())
            return code;
        std::fputs("sbctl: Cannot write to standard output. The output was lost.\n", stderr);
        return sb::cli::exit_codes::refused;
    } catch (const std::exception &fault) {
        std::fprintf(stderr, "sbctl: %s\n", fault.what());
        return sb::cli::exitCodeOfFailure(words, sb::cli::exit_codes::refused);
    }
}
