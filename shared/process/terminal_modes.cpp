#include "shared/process/terminal_modes.h"

#include <csignal>
#include <termios.h>
#include <unistd.h>

namespace sb::process {

namespace {

// Accessed by the signal handler.
volatile std::sig_atomic_t changedTerminal = -1;
volatile std::sig_atomic_t hasList = 0;
termios modesBefore = {};

/// Restores the terminal when Ctrl+C ends the program at a prompt.
void restoreAndDie(int signal)
{
    // Clears the list below the prompt.
    constexpr char clearBelow[] = "\r\n\x1b[J";
    if (hasList != 0)
        (void)!::write(static_cast<int>(changedTerminal), clearBelow, sizeof clearBelow - 1);
    ::tcsetattr(static_cast<int>(changedTerminal), TCSAFLUSH, &modesBefore);
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

constexpr int endingSignals[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

} // namespace

TerminalModes::TerminalModes(int terminal, Input input) : m_terminal(terminal)
{
    if (::tcgetattr(terminal, &modesBefore) != 0)
        return;
    changedTerminal = terminal;
    hasList = input == Input::Keys ? 1 : 0;
    for (const int signal : endingSignals)
        std::signal(signal, restoreAndDie);
    // Ignore Ctrl+Z. After `fg`, the shell may have turned echo back on, which would show the rest
    // of a password.
    std::signal(SIGTSTP, SIG_IGN);
    termios modes = modesBefore;
    modes.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    if (input == Input::Keys) {
        modes.c_lflag &= ~static_cast<tcflag_t>(ICANON);
        modes.c_cc[VMIN] = 1;
        modes.c_cc[VTIME] = 0;
    }
    m_isSet = ::tcsetattr(terminal, TCSAFLUSH, &modes) == 0;
}

TerminalModes::~TerminalModes()
{
    if (changedTerminal < 0)
        return;
    ::tcsetattr(m_terminal, TCSAFLUSH, &modesBefore);
    for (const int signal : endingSignals)
        std::signal(signal, SIG_DFL);
    std::signal(SIGTSTP, SIG_DFL);
    changedTerminal = -1;
}

} // namespace sb::process
