#include "shared/process/terminal.h"

#include <cerrno>
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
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

bool isKeyWaiting(int terminal, int milliseconds)
{
    pollfd input{.fd = terminal, .events = POLLIN, .revents = 0};
    return ::poll(&input, 1, milliseconds) != 0;
}

/// Only a terminal in non-canonical mode reveals it.
bool hasMoreLines(int terminal)
{
    termios modes = {};
    if (::tcgetattr(terminal, &modes) != 0)
        return false;
    modes.c_lflag &= ~static_cast<tcflag_t>(ICANON);
    modes.c_cc[VMIN] = 0;
    modes.c_cc[VTIME] = 1; // tenths of a second
    char byte = 0;
    return ::tcsetattr(terminal, TCSANOW, &modes) == 0 && ::read(terminal, &byte, 1) > 0;
}

void discardInput(int terminal)
{
    ::tcflush(terminal, TCIFLUSH);
}

} // namespace sb::process
