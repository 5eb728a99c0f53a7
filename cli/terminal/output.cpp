#include "cli/terminal/output.h"

#include "cli/terminal/host.h"
#include "shared/process/terminal.h"

#include <cerrno>
#include <cstdio>

namespace sb::cli {

namespace {

struct OutputState
{
    bool isOnceOnly = false;
    /// errno of the first failed write.
    int error = 0;
};

OutputState &state()
{
    static OutputState state;
    return state;
}

bool write(std::FILE *stream, QByteArrayView text)
{
    // The data of an empty text may be null, which fwrite does not allow.
    if (text.isEmpty())
        return std::fflush(stream) == 0;
    const auto size = static_cast<std::size_t>(text.size());
    return std::fwrite(text.data(), 1, size, stream) == size && std::fflush(stream) == 0;
}

} // namespace

bool writeOutput(QByteArrayView bytes)
{
    // Output after a gap would look complete, so nothing follows a failed write.
    if (state().error == 0 && !write(stdout, bytes))
        state().error = errno;
    return state().error == 0;
}

void print(const QString &text)
{
    (void)writeOutput(text.toUtf8() + '\n');
}

void printError(const QString &text)
{
    (void)write(stderr, "sbctl: " + text.toUtf8() + '\n');
}

void printNote(const QString &text)
{
    if (state().error == 0 && !isReaderGone())
        printError(text);
}

void printOnceOnly()
{
    state().isOnceOnly = true;
}

bool isOutputTaken()
{
    return state().error == 0 || (state().error == EPIPE && !state().isOnceOnly);
}

std::optional<int> terminalWidth()
{
    if (!process::isTerminal(process::standardOutput))
        return std::nullopt;
    if (const int wanted = qEnvironmentVariableIntValue("COLUMNS"); wanted > 0)
        return wanted;
    constexpr int usualWidth = 80;
    const int columns = process::terminalSize().columns;
    return columns > 0 ? columns : usualWidth;
}

bool canAsk()
{
    return process::isTerminal(process::standardInput) &&
           process::isTerminal(process::standardOutput);
}

bool canAskAside()
{
    constexpr int standardError = 2;
    return process::isTerminal(process::standardInput) && process::isTerminal(standardError);
}

void writeQuestion(const QString &text)
{
    (void)(canAsk() || !canAskAside() ? writeOutput(text.toUtf8()) : write(stderr, text.toUtf8()));
}

} // namespace sb::cli
