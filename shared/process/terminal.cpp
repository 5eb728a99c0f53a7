#include "shared/process/terminal.h"

#include <cerrno>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/select.h>
#include <termios.h>
#include <unistd.h>

namespace sb::process {

bool isTerminal(int descriptor)
{
    return ::isatty(descriptor) != 0;
}

TerminalSize terminalSize(int terminal)
{
    winsize window = {};
    if (::ioctl(terminal, TIOCGWINSZ, &window) != 0)
        return {};
    return {.columns = window.ws_col, .rows = window.ws_row};
}

int openTerminal()
{
    return ::open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
}

bool writeToTerminal(int terminal, QByteArrayView text)
{
    return ::write(terminal, text.data(), static_cast<std::size_t>(text.size())) >= 0;
}

std::optional<std::size_t> readSome(int descriptor, std::span<unsigned char> room)
{
    for (;;) {
        const ssize_t got = ::read(descriptor, room.data(), room.size());
        if (got >= 0)
            return static_cast<std::size_t>(got);
        if (errno != EINTR)
            return std::nullopt;
    }
}

/// Uses select(), because poll() doesn't work with /dev/tty on macOS.
bool isKeyWaiting(int terminal, int milliseconds)
{
    fd_set input = {};
    FD_SET(terminal, &input);
    timeval limit{.tv_sec = milliseconds / 1000,
                  .tv_usec = static_cast<suseconds_t>(milliseconds % 1000) * 1000};
    return ::select(terminal + 1, &input, nullptr, nullptr, &limit) != 0;
}

/// Switches to non-canonical mode, because only then does the terminal reveal pending input. Reads
/// until the input pauses, because the rest of a paste that exceeds the terminal's buffer (1 KiB on
/// macOS) would otherwise reach the shell.
bool hasMoreLines(int terminal)
{
    termios modes = {};
    if (::tcgetattr(terminal, &modes) != 0)
        return false;
    modes.c_lflag &= ~static_cast<tcflag_t>(ICANON);
    modes.c_cc[VMIN] = 0;
    modes.c_cc[VTIME] = 1; // tenths of a second
    if (::tcsetattr(terminal, TCSANOW, &modes) != 0)
        return false;
    bool hasMore = false;
    for (char byte = 0; ::read(terminal, &byte, 1) > 0;)
        hasMore = true;
    return hasMore;
}

void discardInput(int terminal)
{
    ::tcflush(terminal, TCIFLUSH);
}

} // namespace sb::process
