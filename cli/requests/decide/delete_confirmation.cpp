#include "cli/requests/decide/delete_confirmation.h"

#include "cli/requests/decide/vote_questions.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/request_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

Option deleteOption()
{
    return {u"--delete"_s, {}, u"Confirm that you are approving a deletion"_s};
}

void confirmDelete(const Invocation &given, const api::AccessRequest &request)
{
    const QString option = deleteOption().name;
    // The option answers the usual question. If the caller can't approve, don't prompt, and let the
    // server explain why.
    Concern concern = request.mayDecide && !given.has(option) ? Concern::Routine : Concern::None;
    if (request.mayDecide && concernOf(request) == Concern::LikelyMistake)
        concern = Concern::LikelyMistake;
    QStringList lines{request.summary ? terminalSafe(request.summary->sentence)
                                      : u"Request "_s + requestTitle(request)};
    lines += objectionLines(request);
    for (const QString &warning : api::warningLines(request))
        lines.append(u"Warning: "_s + terminalSafe(warning));
    if (!asksAbout(given, concern) && !given.has(option) && request.mayDecide) {
        printConfirmation(lines, false);
        stop(u"No vote was cast. To approve a deletion without a prompt, add %1."_s.arg(option));
    }
    confirm(given, {.concern = concern,
                    .lines = markedLines(lines),
                    .question = shortTitle(request) + u". Approve this deletion?"_s,
                    .outcome = u"No vote was cast."_s});
}

} // namespace sb::cli
