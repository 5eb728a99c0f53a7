#include "cli/requests/decide/voting_commands.h"

#include "cli/requests/decide/decide_several.h"
#include "cli/requests/decide/request_steps.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

Command voting(api::Decision decision, const RequestStep &step)
{
    Command command = forSeveralRequests(takingStep(step));
    command.run = [=, voteOnOne = command.run](Session &session, const Invocation &given) {
        return namesSeveralRequests(given)
                   ? decideSeveral(session, given, decision, step.textIn(given))
                   : voteOnOne(session, given);
    };
    return command;
}

} // namespace

std::vector<Command> votingCommands()
{
    return {
        voting(api::Decision::Approve,
               {.word = u"approve"_s,
                .help =
                    u"Approve a request\n\nIn a terminal, sbctl asks first if the request has a "
                    u"warning, a colleague's comment or a value problem. Without a terminal, it "
                    u"exits with 6 instead, unless there are only routine warnings or you add "
                    u"--yes. If the request is in a "
                    u"set, sbctl lists the whole set and asks you to confirm it. With --yes or "
                    u"in a script, it only approves the requests you specify, unless you add "
                    u"--set."_s,
                .example = u"d68d11b5"_s,
                .text = Option{u"--comment"_s, u"TEXT"_s, u"Comment to include with your vote"_s},
                .successMessage = u"Approved."_s,
                .approvesAs = lock::Role::Approve,
                .ofSet = SetStep::Approve}),
        voting(api::Decision::Reject,
               {.word = u"reject"_s,
                .help = u"Reject a request\n\nYou can also reject an approved request, as long as "
                        u"no agent has fetched a new value and the requester has not revealed one. "
                        u"To end active timed access, use “sbctl request end-access”.\n\n"
                        u"Rejecting any request in a set of changes rejects the whole set."_s,
                .example = u"d68d11b5 --reason \"use the staging database\""_s,
                .route = contract::routes::requestReject,
                .text = Option{u"--reason"_s, u"TEXT"_s,
                               u"Reason, shown to the requester (required)"_s},
                .withoutText = u"Specify a reason for the requester with --reason."_s,
                .successMessage = u"Rejected. The requester will see your reason."_s,
                .ofSet = SetStep::Reject}),
        takingStep(
            {.word = u"cancel"_s,
             .help = u"Withdraw your own request\n\nYou can also withdraw an approved request, as "
                     u"long as no agent has fetched a new value and you have not revealed one.\n\n"
                     u"Withdrawing any request in a set of changes withdraws the whole set."_s,
             .example = u"d68d11b5"_s,
             .route = contract::routes::requestCancel,
             .successMessage = u"Withdrawn."_s,
             .ofSet = SetStep::Withdraw}),
    };
}

} // namespace sb::cli
