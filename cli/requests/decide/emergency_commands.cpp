#include "cli/core/command_groups.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/decide/request_steps.h"
#include "cli/requests/decide/vote_questions.h"
#include "cli/requests/view/request_series.h"
#include "cli/requests/view/set_scope.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString reviewsLeftHeading = u"These requests in the set still need their own review:"_s;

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
    noteOtherMembers(session, parsed<api::AccessRequest>(response.toObject()), reviewsLeftHeading,
                     &api::AccessRequest::isToReview);
    return shown;
}

void confirmReview(const Invocation &given, const QStringList &heading,
                   const QStringList &objections, const QString &question)
{
    confirm(given, {.concern = objections.isEmpty() ? Concern::Routine : Concern::LikelyMistake,
                    .lines = markedLines(heading + objections),
                    .question = question,
                    .outcome = u"Nothing was reviewed."_s});
}

/// Completes each review in the set that the caller can. Returns std::nullopt if there are none.
std::optional<int> reviewSet(Session &session, const Invocation &given,
                             const api::AccessRequest &named, const QString &comment)
{
    const VisibleSet set = session.orStop(fetchSet(session, named));
    std::vector<api::AccessRequest> members = set.members;
    std::erase_if(members, [](const auto &member) { return !member.mayReview.value_or(false); });
    if (members.empty())
        return std::nullopt;
    QStringList lines{u"Set "_s + setTitle(set)};
    for (const QString &line : memberLines(members))
        lines.append(u"  "_s + line);
    confirmReview(given, lines, objectionLinesByMember(set.members),
                  members.size() == 1 ? u"Complete this review?"_s
                                      : u"Complete these %1 reviews?"_s.arg(members.size()));
    RequestSeries series(session, u"reviewed"_s);
    series.printOnlyFailures();
    for (const api::AccessRequest &member : members)
        series.send(core::toText(member.id), secretInSeries(session, member), [&] {
            return session.tryCall(session.requests().closeReview, member.id, comment,
                                   client::makeIdempotencyKey());
        });
    const int exitCode = series.end();
    noteOtherMembers(session, {.set = named.set}, reviewsLeftHeading,
                     &api::AccessRequest::isToReview);
    return exitCode;
}

Command reviewCommand(const RequestStep &step)
{
    Command review = takingStep(step);
    const QString setOption = wholeSetOption().name;
    review.options.push_back(
        {setOption, {}, u"Complete every review in the request's set that you can"_s});
    review.options.push_back(withoutQuestionOption());
    review.run = [=, reviewOne = review.run](Session &session, const Invocation &given) {
        const QString comment = step.textIn(given);
        session.requireLogin();
        const auto named =
            fetchRequest(session, QUuid(step.find(session, given.argument(u"request"_s))));
        if (!named && given.has(setOption))
            return session.reportError(named.error());
        if (given.has(setOption) && named->set) {
            if (const auto exitCode = reviewSet(session, given, *named, comment))
                return *exitCode;
        }
        if (named && named->mayReview.value_or(false) && !named->colleagueComments.empty())
            confirmReview(given, {}, objectionLines(*named),
                          shortTitle(*named) + u". Complete the review?"_s);
        return reviewOne(session, given);
    };
    return review;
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
             u"--set. If the set has been corrected, you must confirm it at a terminal."_s,
         .example = u"d68d11b5 --reason \"The shop is down\""_s,
         .text = Option{u"--reason"_s, u"TEXT"_s, u"Why the request cannot wait (required)"_s},
         .withoutText = missing.arg(u"reason"_s),
         .successMessage = u"Emergency approval recorded. One of the approvers must review it."_s,
         .approvesAs = lock::Role::Emergency,
         .ofSet = SetStep::Emergency});
    return {
        remindCommand(), std::move(emergency),
        reviewCommand(
            {.word = u"review"_s,
             .help =
                 u"Complete the review of an emergency approval\n\nAny of the "
                 u"request's approvers can do this, except the requester and the "
                 u"person who gave the emergency approval.\n\nIf a colleague has commented, sbctl asks first, and a script needs --yes."_s,
             .example = u"d68d11b5 --comment \"It was needed\""_s,
             .route = contract::routes::requestReview,
             .text = Option{u"--comment"_s, u"TEXT"_s, u"Your findings (required)"_s},
             .withoutText = missing.arg(u"comment"_s),
             .successMessage = u"Review completed."_s,
             .show = showReview,
             .find = requestToReview})};
}

} // namespace sb::cli
