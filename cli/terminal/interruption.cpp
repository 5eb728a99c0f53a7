#include "cli/terminal/interruption.h"

#include "shared/core/system.h"

#include <atomic>
#include <csignal>

namespace sb::cli {

namespace {

#ifdef SIGHUP
constexpr int endingSignals[] = {SIGINT, SIGTERM, SIGHUP};
#else
constexpr int endingSignals[] = {SIGINT, SIGTERM};
#endif

std::atomic<int> notedSignal = 0;

void noteSignal(int number)
{
    notedSignal = number;
    std::signal(number, SIG_DFL);
}

} // namespace

Interruption::Interruption()
{
    for (const int number : endingSignals) {
        // Leave signals alone that `nohup` or the shell has set to be ignored.
        if (std::signal(number, SIG_IGN) == SIG_IGN)
            continue;
        std::signal(number, noteSignal);
        m_signals.push_back(number);
    }
}

Interruption::~Interruption()
{
    for (const int number : m_signals)
        std::signal(number, SIG_DFL);
    // Don't raise it on Windows, where that would result in exit code 3.
    if (hasCome() && !core::isWindows)
        std::raise(notedSignal);
}

bool Interruption::hasCome()
{
    return notedSignal != 0;
}

} // namespace sb::cli
