#include "cli/terminal/questions.h"

#include "cli/terminal/interruption.h"
#include "cli/terminal/output.h"
#include "shared/core/system.h"
#include "shared/process/terminal.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Waits for input, and returns false after an Interruption. Except on Windows, an interruption
/// doesn't end a blocking read, so this has to poll.
bool waitForInput()
{
    constexpr int pollMilliseconds = 200;
    for (bool isReady = core::isWindows; !isReady && !Interruption::hasCome();)
        isReady = process::isKeyWaiting(process::standardInput, pollMilliseconds);
    return !Interruption::hasCome();
}

} // namespace

std::optional<QString> askLine(const QString &question)
{
    process::discardInput(process::standardInput);
    writeQuestion(question + u' ');
    QByteArray line;
    for (char byte = 0; byte != '\n';) {
        if (!waitForInput() || !process::readByte(process::standardInput, byte)) {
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
        print(u"Enter y or n."_s);
    }
}

} // namespace sb::cli
