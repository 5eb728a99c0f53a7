#include "cli/requests/decide/decision_commands.h"

#include "cli/core/command_groups.h"
#include "cli/core/named_objects.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/decide/decision_loop.h"
#include "cli/requests/view/set_scope.h"
#include "shared/core/uuid_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::DecisionAction;

namespace {

const QString noVote = u"No vote was cast."_s;

struct DecisionCommand
{
    DecisionAction action = DecisionAction::Approve;
    QString word = {};
    QString help = {};
    /// The example's text after the request's ID.
    QString example = {};
    /// The option for the comment or the reason. If it's required, `withoutText` is the error to
    /// show when it's missing.
    std::optional<Option> text = {};
    QString withoutText = {};
    DecisionWords words = {};
};

void checkOptionsForSeveral(const Invocation &given)
{
    if (given.has(similarFlag) && !given.further.isEmpty())
        stop(u"Specify either one request with --alike, or multiple requests without it."_s);
    if (given.has(wholeSetFlag))
        stop(u"--set cannot be combined with --alike."_s);
    if (given.has(orderOption().name))
        stop(u"Requests for locked secrets must be reviewed individually."_s);
    if (given.has(deleteFlag))
        stop(u"Delete requests must be reviewed individually."_s);
    // Without a prompt, a request that just arrived could get an unintended vote.
    if (given.has(similarFlag) && !asksAbout(given, Concern::Routine))
        stop(u"--alike always asks for confirmation and requires a terminal. In a script, specify "
             u"each request."_s);
    if (given.further.size() >= api::maxDecidedTogether)
        stop(u"You can vote on up to %1 requests at once."_s.arg(api::maxDecidedTogether));
}

api::Inclusion inclusionOf(const Invocation &given, DecisionAction action)
{
    if (given.has(similarFlag))
        return api::Inclusion::Similar;
    const bool coversSetByDefault = action != DecisionAction::Review && given.further.isEmpty() &&
                                    asksAbout(given, Concern::Routine);
    return coversSetByDefault || given.has(wholeSetFlag) ? api::Inclusion::Set
                                                         : api::Inclusion::None;
}

QString idOfRequest(Session &session, const Decision &decision, const QString &text)
{
    // Another member can only stand in for a set's hidden first request if the command covers the
    // whole set. Otherwise, we would approve a read that the user didn't name.
    const auto member = decision.action == DecisionAction::Emergency
                            ? visibleMemberOfSet(session, text)
                            : std::nullopt;
    if (member && (member->isPatch() || decision.include == api::Inclusion::Set))
        return core::toText(member->id);
    const QUuid id(lookUpId(session, requestRoutes, text));
    const bool isOneReview =
        decision.action == DecisionAction::Review && decision.include == api::Inclusion::None;
    return core::toText(isOneReview ? currentMemberId(session, id) : id);
}

int runDecision(Session &session, const Invocation &given, const DecisionCommand &command)
{
    Decision decision{.action = command.action,
                      .words = command.words,
                      .text = command.text ? given.value(command.text->name) : QString(),
                      .include = inclusionOf(given, command.action),
                      .isForSeveral = !given.further.isEmpty() || given.has(similarFlag)};
    if (decision.text.isEmpty() && !command.withoutText.isEmpty())
        stop(command.withoutText);
    if (decision.isForSeveral)
        checkOptionsForSeveral(given);
    session.requireLogin();
    for (const QString &text : QStringList{given.argument(u"request"_s)} + given.further)
        decision.ids.append(idOfRequest(session, decision, text));
    decision.ids.removeDuplicates();
    return decide(session, given, std::move(decision));
}

/// Decides each named set in turn, with its own confirmation. Returns the first failure's exit
/// code.
int runDecisions(Session &session, const Invocation &given, const DecisionCommand &command)
{
    if (!given.has(wholeSetFlag) || given.has(similarFlag) || given.further.isEmpty())
        return runDecision(session, given, command);
    if (session.form() == OutputForm::Json)
        stop(u"With -o json, --set takes a single request."_s);
    QStringList names = QStringList{given.argument(u"request"_s)} + given.further;
    names.removeDuplicates();
    Invocation one = given;
    one.further.clear();
    int exitCode = exit_codes::done;
    for (const QString &name : std::as_const(names)) {
        one.positionals.insert(u"request"_s, name);
        if (const int own = runDecision(session, one, command); exitCode == exit_codes::done)
            exitCode = own;
    }
    return exitCode;
}

Command deciding(const DecisionCommand &command)
{
    const DecisionAction action = command.action;
    std::vector<Option> options;
    if (command.text)
        options.push_back(*command.text);
    if (action == DecisionAction::Approve || action == DecisionAction::Emergency)
        options.push_back(orderOption());
    if (action == DecisionAction::Approve)
        options.push_back({deleteFlag, {}, u"Confirm that you are approving a deletion"_s});
    options.push_back(
        {wholeSetFlag,
         {},
         action == DecisionAction::Review
             ? u"Complete every review in the request's set that you can"_s
             : u"Include the rest of the request's set (the default in a terminal, without --yes)"_s});
    options.push_back(withoutQuestionOption());
    return {.words = {u"request"_s, command.word},
            .positionals = {u"request"_s},
            .options = std::move(options),
            .help = command.help,
            .examples =
                {u"sbctl request %1 d68d11b5 %2"_s.arg(command.word, command.example).trimmed()},
            .run = [command](Session &session, const Invocation &given) {
                return runDecisions(session, given, command);
            }};
}

Command forSeveralRequests(Command command)
{
    command.repeatsLast = true;
    command.options.push_back(
        {similarFlag, {}, u"Include the requester's routine changes to the same environment"_s});
    command.help +=
        u"\n\nTo vote on multiple requests, they must all be in the same set, or from "
        u"the same requester and for the same non-production environment. sbctl lists "
        u"them and asks for confirmation once. If the server refuses one of the votes, "
        u"none is cast. With --set, sbctl instead goes through the requests' sets one at a time."_s;
    command.examples.append(command.examples.first() + u' ' + similarFlag);
    return command;
}

} // namespace

std::vector<Command> votingCommands()
{
    return {
        forSeveralRequests(deciding(
            {.action = DecisionAction::Approve,
             .word = u"approve"_s,
             .help = u"Approve a request\n\nIn a terminal, sbctl asks first if the request has a "
                     u"warning, a comment or a value problem. Without a terminal, it exits with 6 "
                     u"at a dangerous warning, a colleague's comment or a value problem, unless "
                     u"you add --yes. If the request is in a set, sbctl lists the whole set and "
                     u"asks you to confirm it. With --yes or in a script, it only approves the "
                     u"requests you specify, unless you add --set."_s,
             .text = Option{u"--comment"_s, u"TEXT"_s, u"Comment to include with your vote"_s},
             .words = {.verb = u"Approve"_s,
                       .done = u"approved"_s,
                       .outcome = noVote,
                       .success = u"Approved."_s}})),
        forSeveralRequests(deciding(
            {.action = DecisionAction::Reject,
             .word = u"reject"_s,
             .help = u"Reject a request\n\nYou can also reject an approved request, as long as no "
                     u"agent has fetched a new value and the requester has not revealed one. To "
                     u"end active timed access, use “sbctl request end-access”.\n\nRejecting any "
                     u"request in a set of changes rejects the whole set."_s,
             .example = u"--reason \"use the staging database\""_s,
             .text =
                 Option{u"--reason"_s, u"TEXT"_s, u"Reason, shown to the requester (required)"_s},
             .withoutText = u"Specify a reason for the requester with --reason."_s,
             .words = {.verb = u"Reject"_s,
                       .done = u"rejected"_s,
                       .outcome = noVote,
                       .success = u"Rejected. The requester will see your reason."_s,
                       .setSuccess = u"The requester will see your reason."_s}})),
        deciding({.action = DecisionAction::Withdraw,
                  .word = u"cancel"_s,
                  .help =
                      u"Withdraw your own request\n\nYou can also withdraw an approved request, as "
                      u"long as no agent has fetched a new value and you have not revealed one.\n\n"
                      u"Withdrawing any request in a set of changes withdraws the whole set."_s,
                  .words = {.verb = u"Withdraw"_s,
                            .done = u"withdrawn"_s,
                            .outcome = u"Nothing was withdrawn."_s,
                            .success = u"Withdrawn."_s}})};
}

std::vector<Command> emergencyCommands()
{
    const QString missing =
        u"Specify a %1 with --%1. It will be visible to anyone who can see the request."_s;
    return {
        deciding(
            {.action = DecisionAction::Emergency,
             .word = u"emergency"_s,
             .help =
                 u"Approve a request in an emergency, without votes\n\nYou must have the "
                 u"workflow's emergency role and have logged in within the last five minutes. "
                 u"Everyone who can vote is notified, and one of them must review the approval. "
                 u"Run “sbctl request list --emergency” to see which requests you can approve this "
                 u"way.\n\nFor a set of changes, the approval covers every request that still "
                 u"needs one. In a script, pass --set. If the set has been corrected, you must "
                 u"confirm it at a terminal."_s,
             .example = u"--reason \"The shop is down\""_s,
             .text = Option{u"--reason"_s, u"TEXT"_s, u"Why the request cannot wait (required)"_s},
             .withoutText = missing.arg(u"reason"_s),
             .words = {.verb = u"Approve"_s,
                       .done = u"approved"_s,
                       .outcome = noVote,
                       .success =
                           u"Emergency approval recorded. One of the approvers must review it."_s,
                       .setSuccess =
                           u"Emergency approval recorded. Each request must be reviewed by "
                           u"one of its approvers, who can find it with “sbctl inbox”."_s}}),
        deciding({.action = DecisionAction::Review,
                  .word = u"review"_s,
                  .help = u"Complete the review of an emergency approval\n\nAny of the request's "
                          u"approvers can do this, except the requester and the person who gave "
                          u"the emergency approval.\n\nIf a colleague has commented, sbctl asks "
                          u"first, and a script needs --yes."_s,
                  .example = u"--comment \"It was needed\""_s,
                  .text = Option{u"--comment"_s, u"TEXT"_s, u"Your findings (required)"_s},
                  .withoutText = missing.arg(u"comment"_s),
                  .words = {.done = u"reviewed"_s,
                            .outcome = u"Nothing was reviewed."_s,
                            .success = u"Review completed."_s}})};
}

} // namespace sb::cli
