#include "shared/process/secret_prompt.h"

#include "shared/process/terminal_modes.h"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

namespace sb::process {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// Linux silently drops everything beyond 4,095 bytes of a typed line. A line of that length may be
/// incomplete.
constexpr std::size_t longestLine = 4094;

core::Failure terminalFailure(const QString &what)
{
    return failure(ErrorCode::Unavailable,
                   what + u": "_s + QString::fromUtf8(std::strerror(errno)));
}

/// Returns the line without its line break, or its first bytes if it is too long. Reads single
/// bytes, because the following input belongs to other programs. Returns NotFound if Ctrl+D ends
/// the line.
Result<SecretBytes> readTypedLine(int terminal)
{
    SecretBytes room(longestLine + 1);
    for (std::size_t size = 0; size < room.size();) {
        const ssize_t got = ::read(terminal, room.data() + size, 1);
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return terminalFailure(u"Cannot read the value"_s);
        if (got == 0)
            return failure(ErrorCode::NotFound, u"Nothing was entered."_s);
        if (room.data()[size] == '\n')
            return SecretBytes::copyOf(room.span().first(size));
        ++size;
    }
    return room;
}

/// True if more input follows the line, for example after a paste. Only a terminal in non-canonical
/// mode reveals that. TerminalModes restores the mode.
bool hasMore(int terminal)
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

/// Returns one complete line, or an error.
Result<SecretBytes> readLine(int terminal, const QString &otherWay)
{
    auto line = readTypedLine(terminal);
    if (!line)
        return line;
    if (line->size() > longestLine)
        return failure(
            ErrorCode::PayloadTooLarge,
            u"The line is too long: a terminal passes on %1 bytes. Use %2."_s.arg(longestLine)
                .arg(otherWay));
    if (hasMore(terminal))
        return failure(
            ErrorCode::PayloadTooLarge,
            u"More than one line was entered. Use %1 for a value with several lines."_s.arg(
                otherWay));
    return line;
}

} // namespace

Result<SecretBytes> promptSecret(const QString &question, const QString &otherWay)
{
    const int terminal = ::open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    if (terminal < 0)
        return failure(ErrorCode::Unavailable,
                       u"There is no terminal to ask at. Use %1."_s.arg(otherWay));
    auto answer = [&]() -> Result<SecretBytes> {
        const TerminalModes quiet(terminal, TerminalModes::Input::HiddenLines);
        if (!quiet.isSet())
            return terminalFailure(u"Cannot hide what is typed at the terminal"_s);
        const QByteArray text = question.toUtf8() + ": ";
        if (::write(terminal, text.constData(), static_cast<std::size_t>(text.size())) < 0)
            return terminalFailure(u"Cannot ask at the terminal"_s);
        return readLine(terminal, otherWay);
    }();
    (void)!::write(terminal, "\n", 1);
    ::close(terminal);
    return answer;
}

Result<SecretBytes> promptTwice(const QString &question, const QString &otherWay)
{
    auto first = promptSecret(question, otherWay);
    if (!first || first->isEmpty())
        return first;
    const auto again = promptSecret(question + u" again"_s, otherWay);
    if (!again)
        return failure(again);
    if (!again->equals(*first))
        return failure(ErrorCode::InvalidValue, u"The two entries differ."_s);
    return first;
}

} // namespace sb::process
