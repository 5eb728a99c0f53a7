#include "cli/core/confirmation.h"

#include "cli/terminal/output.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/stop.h"
#include "cli/terminal/text_width.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

Option withoutQuestionOption()
{
    return {confirmOption, {}, u"Skip the confirmation prompt"_s};
}

QStringList markedLines(QStringList lines)
{
    for (QString &line : lines)
        line = markedRows(line, terminalWidth()).join(u'\n');
    return lines;
}

void printConfirmation(const QStringList &lines, bool asks)
{
    std::ranges::for_each(markedLines(lines), asks ? print : printError);
}

bool asksAbout(const Invocation &given, Concern concern)
{
    if (concern == Concern::None || given.has(confirmOption))
        return false;
    return concern == Concern::Routine ? canAsk() : canReachUser();
}

bool isAccepted(const Invocation &given, const Confirmation &confirmation)
{
    const bool asks = asksAbout(given, confirmation.concern);
    // The lines must appear wherever the question does.
    for (const QString &line : confirmation.lines)
        (asks && canAsk() ? print : printError)(line);
    if (asks)
        return askYesNo(confirmation.question, Usual::No);
    if (confirmation.concern == Concern::LikelyMistake && !given.has(confirmOption))
        stop(confirmation.advice.isEmpty()
                 ? u"%1 If this is intended, add %2."_s.arg(confirmation.outcome, confirmOption)
                 : confirmation.outcome + u' ' + confirmation.advice,
             confirmation.exitCode);
    return true;
}

void confirm(const Invocation &given, const Confirmation &confirmation)
{
    if (!isAccepted(given, confirmation))
        stop(confirmation.outcome, exit_codes::refused);
}

} // namespace sb::cli
