#include "shared/process/secret_prompt.h"

#include "shared/core/system.h"
#include "shared/process/terminal.h"
#include "shared/process/terminal_modes.h"

#include <cerrno>
#include <cstring>
#include <unistd.h>

namespace sb::process {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// The longest line that is certain to be complete. Linux silently drops everything beyond 4,095
/// bytes of a typed line. macOS drops everything beyond 1,024, even Enter, until the user erases a
/// character of up to 4 bytes.
constexpr std::size_t maxLineLength = core::isMacOs ? 1019 : 4094;

core::Failure terminalFailure(const QString &what)
{
    return failure(ErrorCode::Unavailable,
                   what + u": "_s + QString::fromUtf8(std::strerror(errno)));
}

/// Returns the line without its line break, or its first bytes if it's too long. Reads one byte at
/// a time, so that we don't consume input that is meant for other programs. Fails with NotFound if
/// Ctrl+D ends the line.
Result<SecretBytes> readTypedLine(int terminal)
{
    SecretBytes room(maxLineLength + 1);
    for (std::size_t size = 0; size < room.size();) {
        const auto got = readSome(terminal, room.span().subspan(size, 1));
        if (!got)
            return terminalFailure(u"Cannot read the value"_s);
        if (*got == 0)
            return failure(ErrorCode::NotFound, u"Nothing was entered."_s);
        if (room.data()[size] == '\n')
            return SecretBytes::copyOf(room.span().first(size));
        ++size;
    }
    return room;
}

/// Returns one complete line, or an error.
Result<SecretBytes> readLine(int terminal, const QString &otherWay)
{
    auto line = readTypedLine(terminal);
    if (!line)
        return line;
    // Do this before checking the length, because it also keeps the rest of a paste from reaching
    // the shell.
    const bool hasMore = hasMoreLines(terminal);
    if (line->size() > maxLineLength)
        return failure(ErrorCode::PayloadTooLarge,
                       u"The line is too long: terminal input is limited to %1 bytes. Use %2."_s
                           .arg(maxLineLength)
                           .arg(otherWay));
    if (hasMore)
        return failure(
            ErrorCode::PayloadTooLarge,
            u"More than one line was entered. Use %1 for multiline values."_s.arg(otherWay));
    return line;
}

} // namespace

Result<SecretBytes> promptSecret(const QString &question, const QString &otherWay)
{
    const int terminal = openTerminal();
    if (terminal < 0)
        return failure(ErrorCode::Unavailable,
                       u"Cannot prompt without a terminal. Use %1."_s.arg(otherWay));
    auto typedAnswer = [&]() -> Result<SecretBytes> {
        const TerminalModes quiet(terminal, TerminalModes::Input::HiddenLines);
        if (!quiet.isSet())
            return terminalFailure(u"Cannot hide terminal input"_s);
        if (!writeToTerminal(terminal, question.toUtf8() + ": "))
            return terminalFailure(u"Cannot write the prompt to the terminal"_s);
        return readLine(terminal, otherWay);
    }();
    (void)writeToTerminal(terminal, "\n");
    ::close(terminal);
    return typedAnswer;
}

Result<SecretBytes> promptTwice(const QString &question, const QString &otherWay)
{
    constexpr int maxAttempts = 3;
    for (int attempt = 0; attempt < maxAttempts; ++attempt) {
        const QString slip = attempt > 0 ? u"The entries do not match. Try again.\n"_s : QString();
        auto first = promptSecret(slip + question, otherWay);
        if (!first || first->isEmpty())
            return first;
        const auto again = promptSecret(question + u" again"_s, otherWay);
        if (!again)
            return failure(again);
        if (again->equals(*first))
            return first;
    }
    return failure(ErrorCode::InvalidValue, u"The entries do not match."_s);
}

} // namespace sb::process
