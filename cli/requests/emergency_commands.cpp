#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/requests/request_steps.h"
#include "cli/requests/sets/set_scope.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QString requestToRemindAbout(Session &session, const QString &text)
{
    return core::toText(unapprovedMemberId(session, QUuid(lookUpId(session, requestRoutes, text))));
}

QString requestToReview(Session &session, const QString &text)
{
    return core::toText(currentMemberId(session, QUuid(lookUpId(session, requestRoutes, text))));
}

int showEmergencyCall(Session &session, const QJsonValue &response, const QString &message)
{
    const int shown = showDecided(session, response, message);
    // Only reads need the note that the call covered a single member. For a set of changes, anyone
    // who can approve one member in an emergency can approve them all.
    if (const auto request = parsed<api::AccessRequest>(response.toObject()); !request.isPatch())
        noteSingleMember(request);
    return shown;
}

int showReview(Session &session, const QJsonValue &response, const QString &message)
{
    const int shown = showDecided(session, response, message);
    noteOtherMembers(session, parsed<api::AccessRequest>(response.toObject()),
                     u"These requests in the set still need their own review:"_s,
                     &api::AccessRequest::isToReview);
    return shown;
}

Command remindCommand()
{
    Command remind = takingStep(
        {.word = u"remind"_s,
         .help =
             u"Remind the approvers about your request\n\nYou can send one reminder per hour."_s,
         .example = u"d68d11b5"_s,
         .route = contract::routes::requestRemind,
         .successMessage = u"The approvers will receive a reminder."_s,
         .find = requestToRemindAbout});
    const Command call =
        takingStep({.route = contract::routes::requestCallEmergency,
                    .successMessage = u"Emergency approvers will receive an email."_s,
                    .show = showEmergencyCall,
                    .find = requestToRemindAbout});
    const QString option = u"--emergency"_s;
    remind.options.push_back({option, {}, u"Notify the emergency approvers instead"_s});
    remind.run = [=, usual = remind.run](Session &session, const Invocation &given) {
        return given.has(option) ? call.run(session, given) : usual(session, given);
    };
    return remind;
}

} // namespace

std::vector<Command> emergencyCommands()
{
    const QString missing =
        u"Specify a %1 with --%1. It will be visible to anyone who can see the request."_s;
    Command emergency = takingStep(
        {.word = u"emergency"_s,
         .help =
             u"Approve a request in an emergency, without votes\n\nYou must have the workflow's "
             u"emergency role and have logged in within the last five minutes. Everyone who can "
             u"vote is notified, and one of them must review the approval. Run “sbctl request list "
             u"--emergency” to see which requests you can approve this way.\n\nFor a set of "
             u"changes, the approval covers every request that still needs one. In a script, pass "
             u"--set and --yes."_s,
         .example = u"d68d11b5 --reason \"The shop is down\""_s,
         .text = Option{u"--reason"_s, u"TEXT"_s, u"Why the request cannot wait (required)"_s},
         .withoutText = missing.arg(u"reason"_s),
         .successMessage = u"Emergency approval recorded. One of the approvers must review it."_s,
         .approvesAs = lock::Role::Emergency,
         .ofSet = SetStep::Emergency});
    return {remindCommand(), std::move(emergency),
            takingStep({.word = u"review"_s,
                        .help = u"Complete the review of an emergency approval\n\nAny of the "
                                u"request's approvers can do this, except the requester and the "
                                u"person who gave the emergency approval."_s,
                        .example = u"d68d11b5 --comment \"It was needed\""_s,
                        .route = contract::routes::requestReview,
                        .text = Option{u"--comment"_s, u"TEXT"_s, u"Your findings (required)"_s},
                        .withoutText = missing.arg(u"comment"_s),
                        .successMessage = u"Review completed."_s,
                        .show = showReview,
                        .find = requestToReview})};
}

} // namespace sb::cli
