#include "cli/terminal/output.h"

#include "cli/terminal/host.h"
#include "cli/terminal/text_width.h"
#include "shared/process/terminal.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView messageStart = u"sbctl: ";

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
    // An empty view's data may be null, which fwrite doesn't allow.
    if (text.isEmpty())
        return std::fflush(stream) == 0;
    const auto size = static_cast<std::size_t>(text.size());
    return std::fwrite(text.data(), 1, size, stream) == size && std::fflush(stream) == 0;
}

std::optional<int> widthAt(int descriptor)
{
    if (!process::isTerminal(descriptor))
        return std::nullopt;
    if (const int wanted = qEnvironmentVariableIntValue("COLUMNS"); wanted > 0)
        return wanted;
    constexpr int usualWidth = 80;
    const int columns = process::terminalSize(descriptor).columns;
    return columns > 0 ? columns : usualWidth;
}

/// Word-wraps one line of a message. Continuation lines are indented, so that they can't be
/// mistaken for separate messages. A command at the end stays on one line, because people copy it.
QString fittedMessage(const QString &line, int width)
{
    if (cellsOf(line) <= width)
        return line;
    const qsizetype colon = line.indexOf(": sbctl "_L1, messageStart.size());
    const QString words = colon < 0 ? line : line.first(colon + 1);
    const QString start = words.first(std::min(messageStart.size(), words.size()));
    QStringList rows = wrapped(words.sliced(start.size()), width - cellsOf(messageStart));
    if (colon >= 0)
        rows.append(line.sliced(colon + 2));
    return start + rows.join(u'\n' + QString(messageStart.size(), u' '));
}

} // namespace

bool writeOutput(QByteArrayView bytes)
{
    // Stop writing after the first failure, because output with a gap in it would look complete.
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
    QStringList lines = QString(messageStart.toString() + text).split(u'\n');
    if (const auto width = widthAt(process::errorOutput)) {
        for (QString &line : lines)
            line = fittedMessage(line, *width);
    }
    (void)write(stderr, lines.join(u'\n').toUtf8() + '\n');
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
    return widthAt(process::standardOutput);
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
    (void)(canAsk() ? writeOutput(text.toUtf8()) : write(stderr, text.toUtf8()));
}

} // namespace sb::cli
