#include "cli/locks/plain_question.h"

#include "cli/locks/own_orders.h"
#include "cli/terminal/questions.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

lock::Secrets confirmPlain(const lock::Secrets &secrets, lock::Secrets intended)
{
    for (const api::Location &secret :
         orRefuse(lock::secretsToConfirm(ownLocks(), secrets, intended))) {
        const QString line = lock::notLockedText(secret);
        if (!canAsk())
            stop(line + u"\nNothing was sent. Confirm this secret in a terminal, or specify it "
                        u"with --secret PATH. If a locked secret might have the same path, you "
                        u"must confirm in a terminal."_s,
                 exit_codes::refused);
        if (!askYesNo(line + u"\nContinue without a lock?"_s, Usual::No))
            stop(u"Nothing was done."_s, exit_codes::refused);
        intended.push_back(secret);
    }
    return intended;
}

void warnIfPlain(const api::Location &secret)
{
    for (const api::Location &open : orRefuse(lock::secretsToConfirm(ownLocks(), {secret}, {})))
        printError(lock::notLockedText(open));
}

} // namespace sb::cli
