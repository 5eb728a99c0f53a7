#include "cli/requests/decide_several.h"

#include "cli/core/named_objects.h"
#include "cli/core/object_names.h"
#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/delete_command.h"
#include "cli/requests/key_view.h"
#include "cli/requests/request_series.h"
#include "cli/requests/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/access_text.h"
#include "shared/api/alike_requests.h"
#include "shared/api/change_text.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_text.h"
#include "shared/core/clock.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

using RequestSet = std::vector<AccessRequest>;

const QString alikeOption = u"--alike"_s;
const QString withoutQuestion = u"--yes"_s;

/// Only the answer with a single request has its warnings.
AccessRequest readWhole(Session &session, const QUuid &id)
{
    return session.orStop(session.tryCall(session.requests().get, id));
}

RequestSet namedRequests(Session &session, const Invocation &given)
{
    const QStringList names = QStringList{given.argument(u"request"_s)} + given.further;
    if (names.size() > api::maxAtOnce)
        stop(u"You can vote on up to %1 requests at once."_s.arg(api::maxAtOnce));
    RequestSet named;
    for (const QString &name : names) {
        const QUuid id(lookUpId(session, requestRoutes, name));
        if (std::none_of(named.begin(), named.end(), [&](auto &each) { return each.id == id; }))
            named.push_back(readWhole(session, id));
    }
    return named;
}

RequestSet requestsLike(Session &session, const AccessRequest &chosen)
{
    const auto waiting = session.call(
        session.requests().list,
        {.requesterId = core::toText(chosen.requesterId), .mayDecide = true}, {.limit = 1000});
    // The user named this request, so a comment doesn't take it out of the batch.
    AccessRequest named = chosen;
    named.colleagueComment.reset();
    RequestSet alike;
    for (const AccessRequest &listed : api::alikeRequests(named, waiting.items)) {
        AccessRequest request = readWhole(session, listed.id);
        if (request.colleagueComment && request.id != chosen.id)
            print(u"Skipping %1 because a colleague commented on it."_s.arg(shortTitle(request)));
        else
            alike.push_back(std::move(request));
    }
    // The caller says why it has no others.
    return alike.empty() ? RequestSet{chosen} : alike;
}

/// Pipes and JSON keep the path.
QString secretInSeries(const Session &session, const AccessRequest &request)
{
    return isForPrograms(session) ? request.effectiveRef : request.shownName();
}

/// Returns the requests that wait for the user, oldest first. Ends the command unless they are
/// alike.
RequestSet votable(const Session &session, const RequestSet &named, RequestSeries &series)
{
    RequestSet waiting;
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

QStringList confirmationLines(Session &session, const RequestSet &requests, bool isApproval,
                              bool asks)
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
        add(u"comment"_s, asks ? colleagueCommentText(request) : QString());
        add(u"effect"_s, api::undoText(request));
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

void confirmVotes(Session &session, const Invocation &given, const RequestSet &requests,
                  bool isApproval)
{
    const bool asks = mayAskBeforeVote(given);
    for (const QString &line : confirmationLines(session, requests, isApproval, asks))
        (asks ? print : printError)(markedRows(line, terminalWidth()).join(u'\n'));
    if (given.has(withoutQuestion))
        return;
    if (!asks)
        stop(
            u"No vote was cast. Pass --yes to confirm this list when running non-interactively."_s);
    // The requester's texts may have pushed a request off the screen.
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

client::ApiResult<AccessRequest> sendVote(Session &session, const Invocation &given,
                                          const AccessRequest &request, bool isApproval,
                                          const QString &text)
{
    const client::RequestApi &requests = session.requests();
    if (!isApproval)
        return session.tryCall(requests.reject, request.id, text, client::makeIdempotencyKey());
    auto response = approveAsShown(session, given, request, [&](const auto &seenWarnings) {
        // With the count, nobody gives the last approval without knowing it.
        const client::ApprovalVote vote{
            .comment = text, .seenApprovals = request.approveCount, .seenWarnings = seenWarnings};
        const QString key = client::makeIdempotencyKey();
        return session.waitWithRetry<AccessRequest>([&](QObject *context, auto done) {
            requests.approve(request.id, vote, key, context, done);
        });
    });
    if (response)
        return std::move(*response);
    return client::apiFailure(
        client::ApiError{.kind = client::ApiError::Kind::Refused,
                         .status = 412,
                         .error = {.code = core::ErrorCode::PreconditionFailed,
                                   .message = u"The request has a new warning or comment."_s}});
}

/// Returns `warning` or `comment` if `current` has one that the user hasn't seen.
QString newConcernIn(const AccessRequest &current, const AccessRequest &seen)
{
    if (std::ranges::any_of(current.warnings, [&](const QString &code) {
            return !model::isQueueWarning(code) && !seen.warnings.contains(code);
        }))
        return u"warning"_s;
    const auto &comment = current.colleagueComment;
    return comment && (!seen.colleagueComment || seen.colleagueComment->id != comment->id)
               ? u"comment"_s
               : QString();
}

bool confirmNewConcern(const AccessRequest &request, const QString &concern,
                       const QStringList &seen)
{
    QStringList lines{u"Not approved: the request has a new %1."_s.arg(concern)};
    if (request.colleagueComment)
        lines.append(u"Comment from "_s + terminalSafe(colleagueCommentText(request)));
    const QStringList warnings = api::warningLines(request);
    for (qsizetype at = 0; at < request.warnings.size(); ++at)
        lines.append((seen.contains(request.warnings[at]) ? u"Warning: "_s : u"New warning: "_s) +
                     terminalSafe(warnings.value(at)));
    lines += keyDoubts(request.keyChanges.value_or(api::KeyChanges()));
    for (const QString &line : std::as_const(lines))
        print(markedRows(line, terminalWidth()).join(u'\n'));
    return askYesNo(shortTitle(request) + u". Approve it anyway?"_s, Usual::No);
}

} // namespace

Option withoutQuestionOption()
{
    return {withoutQuestion, {}, u"Skip the confirmation prompt"_s};
}

bool mayAskBeforeVote(const Invocation &given)
{
    return !given.has(withoutQuestion) && canAsk();
}

std::optional<client::ApiResult<AccessRequest>> approveAsShown(Session &session,
                                                               const Invocation &given,
                                                               const AccessRequest &shown,
                                                               const SendApproval &send)
{
    if (!mayAskBeforeVote(given))
        return send(std::nullopt);
    std::optional<client::ApiResult<AccessRequest>> response;
    // The server doesn't check comments, and older servers don't check warnings either.
    for (AccessRequest seen = shown;;) {
        auto current = fetchRequest(session, shown.id);
        if (!current)
            return current;
        const QString concern = current->isPending() ? newConcernIn(*current, seen) : QString();
        if (!concern.isEmpty()) {
            if (!confirmNewConcern(*current, concern, seen.warnings))
                return std::nullopt;
            seen = std::move(*current);
            response.reset();
            continue;
        }
        // The server refused the vote because of a warning that is no longer there.
        if (response)
            return response;
        response = send(seen.warnings);
        if (*response || !client::isUnseenWarning(response->error()))
            return response;
    }
}

void confirmDespiteWarnings(const Invocation &given, const AccessRequest &request)
{
    const QStringList warnings = api::warningLines(request);
    QStringList texts = keyDoubts(request.keyChanges.value_or(api::KeyChanges()));
    const bool namesKeys = !texts.isEmpty();
    bool needsReview = namesKeys;
    for (qsizetype at = 0; at < request.warnings.size(); ++at) {
        const QString &code = request.warnings[at];
        const bool isDelay = model::isQueueWarning(code);
        const bool isCovered = namesKeys && (code == "similar_key"_L1 || code == "absent_key"_L1);
        needsReview = needsReview || !isDelay;
        if (!isCovered && (!isDelay || terminalWidth()))
            texts.append(u"Warning: "_s + terminalSafe(warnings.value(at)));
    }
    const bool showsComment = request.colleagueComment && mayAskBeforeVote(given);
    // The comment comes first, because a long one would push the warnings off the screen.
    if (showsComment)
        texts.prepend(u"Comment from "_s + terminalSafe(colleagueCommentText(request)));
    // If the caller cannot approve, the server says why.
    if (texts.isEmpty() || !(request.mayDecide || request.mayUseEmergency.value_or(false)))
        return;
    // The question whether to sign an order follows anyway. But a comment and doubts about keys get
    // their own, because a long order would push them off the screen.
    const bool precedesSigning = request.isSigned() && !given.has(orderOption().name);
    const bool asks =
        (namesKeys || (showsComment && precedesSigning) || (needsReview && !request.isSigned())) &&
        mayAskBeforeVote(given);
    // At a terminal, the question and the result name the request. The question cuts a long title.
    if (const QString title = requestTitle(request);
        !terminalWidth() || title != shortTitle(request))
        texts.prepend(u"Request "_s + title);
    QStringList rows;
    for (const QString &line : std::as_const(texts))
        rows += markedRows(line, terminalWidth());
    (asks ? print : printError)(rows.join(u'\n'));
    if (asks && !askYesNo(shortTitle(request) + u". Approve it anyway?"_s, Usual::No))
        stop(u"No vote was cast."_s, exit_codes::refused);
}

Command forSeveralRequests(Command command)
{
    command.repeatsLast = true;
    command.options.push_back(
        {alikeOption, {}, u"Include the requester's other requests for the same environment"_s});
    command.options.push_back(withoutQuestionOption());
    command.help += u"\n\nTo vote on multiple requests, they must all be from the same requester "
                    u"and for the same non-production environment. sbctl lists them and asks for "
                    u"confirmation once. Each request receives a separate vote."_s;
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
    if (given.has(orderOption().name))
        stop(u"Requests for locked secrets must be reviewed individually."_s);
    if (given.has(deleteOption().name))
        stop(u"Delete requests must be reviewed individually."_s);
    // Otherwise a request that has just arrived would get a vote that nobody has meant.
    if (isAlike && !mayAskBeforeVote(given))
        stop(u"--alike always asks for confirmation and requires a terminal. In a script, specify "
             u"each request."_s);
    session.requireLogin();
    const bool isApproval = decision == api::Decision::Approve;
    const RequestSet named = namedRequests(session, given);
    RequestSeries series(session, isApproval ? u"approved"_s : u"rejected"_s);
    RequestSet found = isAlike ? requestsLike(session, named.front()) : named;
    if (isApproval) {
        const QDeadlineTimer end(maxWaitForKeys);
        for (AccessRequest &request : found)
            request = withReportedKeys(session, request, end);
    }
    const RequestSet listed = votable(session, found, series);
    if (!listed.empty())
        confirmVotes(session, given, listed, isApproval);
    for (const AccessRequest &request : listed)
        series.send(core::toText(request.id), secretInSeries(session, request),
                    [&] { return sendVote(session, given, request, isApproval, text); });
    return series.end();
}

} // namespace sb::cli
