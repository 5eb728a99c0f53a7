#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/requests/decide_several.h"
#include "cli/requests/request_steps.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

Command remindCommand()
{
    Command remind = takingStep(
        {.word = u"remind"_s,
         .help = u"Remind the approvers of your request\n\nYou can do that once an hour."_s,
         .example = u"d68d11b5"_s,
         .route = contract::routes::requestRemind,
         .successMessage = u"The approvers get a reminder."_s});
    const Command call =
        takingStep({.route = contract::routes::requestCallEmergency,
                    .successMessage = u"Those who can approve in an emergency get a mail."_s});
    const QString option = u"--emergency"_s;
    remind.options.push_back({option, {}, u"Call those who can approve in an emergency instead"_s});
    remind.run = [=, usual = remind.run](Session &session, const Invocation &given) {
        return given.has(option) ? call.run(session, given) : usual(session, given);
    };
    return remind;
}

} // namespace

std::vector<Command> emergencyCommands()
{
    const QString missing = u"Give the %1 with --%1. Everybody who may see the request reads it."_s;
    Command emergency = takingStep(
        {.word = u"emergency"_s,
         .help =
             u"Approve a request in an emergency, without votes\n\nYou need the emergency role "
             u"of its workflow and a login of the last five minutes. Everybody who may vote is "
             u"told, and one of them must review it. “sbctl request list --emergency” lists such requests."_s,
         .example = u"d68d11b5 --reason \"The shop is down\""_s,
         .text = Option{u"--reason"_s, u"TEXT"_s, u"Why the request cannot wait (required)"_s},
         .withoutText = missing.arg(u"reason"_s),
         .successMessage = u"Approved in an emergency. One of the approvers must review it."_s,
         .approvesAs = lock::Role::Emergency});
    emergency.options.push_back(withoutQuestionOption());
    return {
        remindCommand(), std::move(emergency),
        takingStep(
            {.word = u"review"_s,
             .help =
                 u"Close the review of an emergency\n\nIt is for approvers of the request, except "
                 u"the requester and whoever has used the emergency."_s,
             .example = u"d68d11b5 --comment \"It was needed\""_s,
             .route = contract::routes::requestReview,
             .text = Option{u"--comment"_s, u"TEXT"_s, u"What you have found (required)"_s},
             .withoutText = missing.arg(u"comment"_s),
             .successMessage = u"Closed the review."_s})};
}

} // namespace sb::cli
