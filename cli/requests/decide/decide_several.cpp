#include "cli/requests/decide/decide_several.h"

#include "cli/core/named_objects.h"
#include "cli/core/object_names.h"
#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/decide/delete_confirmation.h"
#include "cli/requests/decide/set_decision.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_series.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/access_text.h"
#include "shared/api/alike_requests.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
#include "shared/core/clock.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

using RequestBatch = std::vector<AccessRequest>;

const QString alikeOption = u"--alike"_s;

/// Fetches a single request, because list responses don't include warnings.
AccessRequest readWhole(Session &session, const QUuid &id)
{
    return session.orStop(session.tryCall(session.requests().get, id));
}

RequestBatch namedRequests(Session &session, const Invocation &given)
{
    const QStringList names = QStringList{given.argument(u"request"_s)} + given.further;
    if (names.size() > api::maxAtOnce)
        stop(u"You can vote on up to %1 requests at once."_s.arg(api::maxAtOnce));
    RequestBatch named;
    for (const QString &name : names) {
        const QUuid id(lookUpId(session, requestRoutes, name));
        if (!std::ranges::contains(named, id, &api::AccessRequest::id))
            named.push_back(readWhole(session, id));
    }
    return named;
}

RequestBatch requestsLike(Session &session, const AccessRequest &chosen)
{
    const auto waiting = session.call(
        session.requests().list,
        {.requesterId = core::toText(chosen.requesterId), .mayDecide = true}, {.limit = 1000});
    // The user named this request, so keep it in the batch even if it has a comment or a value
    // problem.
    AccessRequest named = chosen;
    named.colleagueComment.reset();
    named.valueChecks.reset();
    RequestBatch alike;
    for (const AccessRequest &listed : api::alikeRequests(named, waiting.items)) {
        AccessRequest request = readWhole(session, listed.id);
        if (request.colleagueComment && request.id != chosen.id)
            print(u"Skipping %1 because a colleague commented on it."_s.arg(shortTitle(request)));
        else if (request.hasValueProblem() && request.id != chosen.id)
            print(u"Skipping %1 because a value has a problem."_s.arg(shortTitle(request)));
        else
            alike.push_back(std::move(request));
    }
    // If nothing qualifies, return the chosen request, so that the caller can explain why.
    return alike.empty() ? RequestBatch{chosen} : alike;
}

/// Returns the requests that are waiting for the user's vote, oldest first. Ends the command unless
/// they can be decided together.
RequestBatch votable(const Session &session, const RequestBatch &named, RequestSeries &series)
{
    RequestBatch waiting;
    for (const AccessRequest &request : named) {
        if (request.isPending() && request.mayDecide)
            waiting.push_back(request);
        else
            series.leaveOut(core::toText(request.id), secretInSeries(session, request),
                            request.isPending() ? api::whyNotTogether(request, request)
                                                : stateText(request));
    }
    for (const AccessRequest &request : waiting) {
        if (const QString why = api::whyNotTogether(waiting.front(), request); !why.isEmpty())
            stop(u"Request %1\n%2 No vote was cast."_s.arg(requestTitle(request), why));
    }
    std::stable_sort(waiting.begin(), waiting.end(), [](const auto &left, const auto &right) {
        return left.createdAt < right.createdAt;
    });
    return waiting;
}

QStringList confirmationLines(Session &session, const RequestBatch &requests, bool isApproval)
{
    const AccessRequest &first = requests.front();
    const QString project =
        ObjectNames(session).nameOf(u"project"_s, core::toText(first.projectId.value_or(QUuid())));
    QStringList lines{terminalSafe(u"Requests from %1 for %2/%3:"_s.arg(
        core::personText(first.requesterName, first.requesterEmail), project,
        first.environment.value_or(QString())))};
    const core::Timestamp now = core::SystemClock().now();
    for (const AccessRequest &request : requests) {
        const auto add = [&](const QString &title, const QString &text) {
            if (!text.isEmpty())
                lines.append(u"  %1 %2"_s.arg(title + u':', -14).arg(terminalSafe(text)));
        };
        lines << QString() << requestTitle(request);
        add(u"store"_s, storeText(request));
        for (const QString &line : keyLinesOf(request))
            add(u"keys"_s, line);
        add(u"access"_s, api::accessText(request, now));
        add(u"not before"_s, api::notBeforeText(request, now));
        add(u"new due date"_s, request.dueAt ? localTime(*request.dueAt) : QString());
        add(u"comments"_s,
            request.commentCount > 0 ? QString::number(request.commentCount) : QString());
        for (const QString &comment : colleagueCommentTexts(request))
            add(u"comment"_s, comment);
        add(u"effect"_s, undoEffectText(request));
        add(u"random values"_s, api::generatedText(request.generatedValues));
        for (const QString &line : api::askedValueLines(request.askedValues, request.isPending()))
            add(u"value"_s, line);
        add(u"reason"_s, request.justification);
        add(u"history"_s, historyText(request));
        if (isApproval && !request.approvalEffect.isEmpty())
            add(u"your vote"_s, api::withLocalTimes(request.approvalEffect));
        else
            add(u"state"_s, stateText(request));
        for (const QString &warning : api::warningLines(request))
            add(u"warning"_s, warning);
    }
    return lines << QString() << api::totalText(requests);
}

/// Confirms the concerns of the requests and, for a set of changes, of its other members.
void confirmListed(const Session &session, const Invocation &given, const RequestBatch &requests)
{
    RequestBatch shown;
    if (requests.front().set && requests.front().isPatch())
        shown = otherMembers(session.orStop(fetchSet(session, requests.front())), requests);
    printConfirmation(otherMemberLines(shown), false);
    shown.append_range(requests);
    confirmApprovals(given, shown);
}

void confirmVotes(Session &session, const Invocation &given, const RequestBatch &requests,
                  bool isApproval)
{
    const bool asks = mayAskBeforeVote(given);
    printConfirmation(confirmationLines(session, requests, isApproval), asks);
    if (!asks) {
        if (isApproval)
            confirmListed(session, given, requests);
        return;
    }
    // List the titles again, because the requester's text may have pushed a request off the screen.
    for (const AccessRequest &request : requests)
        print(shortTitle(request));
    const QString which =
        requests.size() == 1 ? u"this request"_s : u"these %1 requests"_s.arg(requests.size());
    const QString question = isApproval ? u"An agent will run each request that is fully approved "
                                          u"after your vote.\nApprove %1?"_s
                                        : u"A single rejection closes a request.\nReject %1?"_s;
    if (!askYesNo(question.arg(which), Usual::No))
        stop(u"No vote was cast."_s, exit_codes::refused);
}

void sendVotes(Session &session, const Invocation &given, const RequestBatch &requests,
               const SetDecision &decision, RequestSeries &series)
{
    bool hasEndedSet = false;
    const auto reject = [&](const AccessRequest &request) {
        // Rejecting one change ends its whole set, and a batch that contains a set member has no
        // requests from outside that set. So after the first rejection, just fetch the remaining
        // members.
        if (hasEndedSet)
            return client::ApiResult<AccessRequest>(readWhole(session, request.id));
        auto response = session.tryCall(session.requests().reject, request.id, decision.text,
                                        client::makeIdempotencyKey());
        hasEndedSet = response && request.set && request.isPatch();
        return response;
    };
    for (const AccessRequest &request : requests) {
        // Send the approval count that the user saw, so that nobody gives the final approval
        // unknowingly.
        const client::ApprovalVote vote{.comment = decision.text,
                                        .seenApprovals = request.approveCount};
        series.send(core::toText(request.id), secretInSeries(session, request), [&] {
            return decision.step == SetStep::Reject
                       ? reject(request)
                       : approveInSeries(session, given, request,
                                         approvalSender(session, request.id, vote, false));
        });
    }
}

/// Returns whether the requests belong to one set, so that the set's confirmation can replace the
/// batch's.
bool areDecidableMembers(const RequestBatch &named)
{
    return std::ranges::all_of(named, [&](const AccessRequest &request) {
        return request.set && api::whyNotTogether(named.front(), request).isEmpty();
    });
}

} // namespace

Command forSeveralRequests(Command command)
{
    command.repeatsLast = true;
    command.options.push_back(
        {alikeOption, {}, u"Include the requester's other requests for the same environment"_s});
    command.help += u"\n\nTo vote on multiple requests, they must all be in the same set, or from "
                    u"the same requester and for the same non-production environment. sbctl lists "
                    u"them and asks for confirmation once. Each request receives a separate "
                    u"vote."_s;
    command.examples.append(command.examples.first() + u' ' + alikeOption);
    return command;
}

bool namesSeveralRequests(const Invocation &given)
{
    return !given.further.isEmpty() || given.has(alikeOption);
}

int decideSeveral(Session &session, const Invocation &given, api::Decision decision,
                  const QString &text)
{
    const bool isAlike = given.has(alikeOption);
    if (isAlike && !given.further.isEmpty())
        stop(u"Specify either one request with --alike, or multiple requests without it."_s);
    if (given.has(wholeSetOption().name))
        stop(u"--set takes a single request, and cannot be combined with --alike."_s);
    if (given.has(orderOption().name))
        stop(u"Requests for locked secrets must be reviewed individually."_s);
    if (given.has(deleteOption().name))
        stop(u"Delete requests must be reviewed individually."_s);
    // Without a prompt, a request that just arrived could get an unintended vote.
    if (isAlike && !mayAskBeforeVote(given))
        stop(u"--alike always asks for confirmation and requires a terminal. In a script, specify "
             u"each request."_s);
    session.requireLogin();
    const bool isApproval = decision == api::Decision::Approve;
    const RequestBatch named = namedRequests(session, given);
    SetDecision ofSet{.step = isApproval ? SetStep::Approve : SetStep::Reject, .text = text};
    for (const AccessRequest &request : isAlike ? RequestBatch() : named)
        ofSet.only.append(request.id);
    if (mayAskBeforeVote(given) && (isAlike || areDecidableMembers(named))) {
        if (const auto exitCode = decideSet(session, given, named.front(), ofSet))
            return *exitCode;
    }
    RequestSeries series(session, isApproval ? u"approved"_s : u"rejected"_s);
    RequestBatch found = isAlike ? requestsLike(session, named.front()) : named;
    if (isApproval) {
        const QDeadlineTimer end(maxWaitForKeys);
        for (AccessRequest &request : found)
            request = withReportedKeys(session, request, end);
    }
    const RequestBatch listed = votable(session, found, series);
    if (!listed.empty())
        confirmVotes(session, given, listed, isApproval);
    sendVotes(session, given, listed, ofSet, series);
    return series.end();
}

} // namespace sb::cli
