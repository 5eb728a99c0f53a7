#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/requests/commands/request_steps.h"
#include "cli/requests/view/set_scope.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QString requestToRemindAbout(Session &session, const QString &text)
{
    return core::toText(unapprovedMemberId(session, QUuid(lookUpId(session, requestRoutes, text))));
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

} // namespace

std::vector<Command> remindCommands()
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
    return {remind};
}

} // namespace sb::cli
