#include "cli/terminal/questions.h"

#include "cli/terminal/interruption.h"
#include "cli/terminal/output.h"
#include "shared/core/system.h"
#include "shared/process/terminal.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the descriptor that the user types into, or -1 if there is none. Standard input may be
/// carrying a value instead.
int keyboard()
{
    static const int terminal = process::isTerminal(process::standardInput)
                                    ? process::standardInput
                                    : process::openTerminal();
    return terminal;
}

/// Waits for input, and returns false after an Interruption. Except on Windows, an interruption
/// doesn't end a blocking read, so this has to poll.
bool waitForInput()
{
    constexpr int pollMilliseconds = 200;
    for (bool isReady = core::isWindows; !isReady && !Interruption::hasCome();)
        isReady = process::isKeyWaiting(keyboard(), pollMilliseconds);
    return !Interruption::hasCome();
}

} // namespace

bool canReachUser()
{
    return canAsk() || (process::isTerminal(process::errorOutput) && keyboard() >= 0);
}

std::optional<QString> askLine(const QString &question)
{
    process::discardInput(keyboard());
    writeQuestion(question + u' ');
    QByteArray line;
    for (char byte = 0; byte != '\n';) {
        if (!waitForInput() || !process::readByte(keyboard(), byte)) {
            writeQuestion(u"\n"_s);
            return std::nullopt;
        }
        line += byte;
    }
    return QString::fromUtf8(line).trimmed();
}

bool askYesNo(const QString &question, Usual usual)
{
    for (;;) {
        const auto typedAnswer =
            askLine(question + (usual == Usual::Yes ? u" [Y/n]"_s : u" [y/N]"_s));
        if (!typedAnswer)
            return false;
        if (typedAnswer->isEmpty())
            return usual == Usual::Yes;
        for (const bool isYes : {true, false}) {
            const QString word = isYes ? u"yes"_s : u"no"_s;
            if (typedAnswer->compare(word, Qt::CaseInsensitive) == 0 ||
                typedAnswer->compare(word.first(1), Qt::CaseInsensitive) == 0)
                return isYes;
        }
        writeQuestion(u"Enter y or n.\n"_s);
    }
}

} // namespace sb::cli
