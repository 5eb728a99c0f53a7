#include "shared/process/terminal.h"
#include "shared/process/terminal_modes.h"

#include <atomic>
#include <io.h>

#include <qt_windows.h>

namespace sb::process {

namespace {

// Accessed by the thread that Windows starts for Ctrl+C.
std::atomic<HANDLE> changedConsole = nullptr;
std::atomic<DWORD> modesBefore = 0;

/// Returns FALSE, so Ctrl+C still ends the program.
BOOL WINAPI restore(DWORD /*event*/)
{
    ::SetConsoleMode(changedConsole, modesBefore);
    return FALSE;
}

} // namespace

TerminalModes::TerminalModes(int terminal, Input input) : m_terminal(terminal)
{
    auto *console = reinterpret_cast<HANDLE>(::_get_osfhandle(terminal));
    DWORD modes = 0;
    if (!::GetConsoleMode(console, &modes))
        return;
    changedConsole = console;
    modesBefore = modes;
    ::SetConsoleCtrlHandler(restore, TRUE);
    modes &= ~DWORD{ENABLE_ECHO_INPUT | ENABLE_LINE_INPUT | ENABLE_VIRTUAL_TERMINAL_INPUT};
    modes |= ENABLE_PROCESSED_INPUT;
    modes |= input == Input::Keys ? DWORD{ENABLE_VIRTUAL_TERMINAL_INPUT} : DWORD{ENABLE_LINE_INPUT};
    discardInput(terminal);
    m_isSet = ::SetConsoleMode(console, modes) != 0;
}

TerminalModes::~TerminalModes()
{
    if (!changedConsole)
        return;
    // Discard pending input, or the shell would run the rest of a pasted secret.
    discardInput(m_terminal);
    restore(0);
    ::SetConsoleCtrlHandler(restore, FALSE);
    changedConsole = nullptr;
}

} // namespace sb::process
