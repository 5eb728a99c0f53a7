#include "cli/terminal/questions.h"

#include "cli/terminal/interruption.h"
#include "cli/terminal/output.h"
#include "shared/core/system.h"
#include "shared/process/terminal.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns false after an Interruption. Only on Windows does that end a read by itself.
bool awaitAnswer()
{
    constexpr int lookMilliseconds = 200;
    for (bool isReady = core::isWindows; !isReady && !Interruption::hasCome();)
        isReady = process::isKeyWaiting(process::standardInput, lookMilliseconds);
    return !Interruption::hasCome();
}

} // namespace

std::optional<QString> askLine(const QString &question)
{
    process::discardInput(process::standardInput);
    writeQuestion(question + u' ');
    QByteArray line;
    for (char byte = 0; byte != '\n';) {
        if (!awaitAnswer() || !process::readByte(process::standardInput, byte)) {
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
        const auto answer = askLine(question + (usual == Usual::Yes ? u" [Y/n]"_s : u" [y/N]"_s));
        if (!answer)
            return false;
        if (answer->isEmpty())
            return usual == Usual::Yes;
        for (const bool isYes : {true, false}) {
            const QString word = isYes ? u"yes"_s : u"no"_s;
            if (answer->compare(word, Qt::CaseInsensitive) == 0 ||
                answer->compare(word.first(1), Qt::CaseInsensitive) == 0)
                return isYes;
        }
        print(u"Type y or n."_s);
    }
}

} // namespace sb::cli
