#include "cli/requests/decide/vote_questions.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/set_view.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/request_text.h"
#include "shared/core/person_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

const QString noVoteText = u"No vote was cast."_s;

QString anywayQuestion(const AccessRequest &request)
{
    return shortTitle(request) + u". Approve it anyway?"_s;
}

bool hasDangerousWarning(const AccessRequest &request)
{
    // Pipelines create secrets and queue several changes all the time.
    static const QStringList ordinary{u"unseen_secret"_s, u"other_request_waits"_s};
    for (qsizetype at = 0; at < request.warnings.size(); ++at) {
        const QString &code = request.warnings[at];
        if (request.warningLevels.value(at, model::warningLevel(code)) == "danger"_L1 &&
            !ordinary.contains(code))
            return true;
    }
    return false;
}

/// Replaces the usual advice to add --yes, which would make such a request fail.
QString adviceFor(const std::vector<AccessRequest> &shown)
{
    const auto overwrites = [](const AccessRequest &request) {
        return std::ranges::any_of(
            QStringList{u"newer_change"_s, u"changed_in_store"_s, u"newer_value_in_set"_s},
            [&](const QString &code) { return request.warnings.contains(code); });
    };
    return std::ranges::any_of(shown, overwrites)
               ? u"To overwrite a newer value, approve it at a terminal, in the browser or in the console. With --yes, the request fails instead."_s
               : QString();
}

bool confirmNewConcern(const Invocation &given, const AccessRequest &request, const QString &noun,
                       const QStringList &seen)
{
    const Concern concern = std::max(concernOf(request), Concern::Routine);
    QStringList lines = objectionLines(request);
    if (concern == Concern::LikelyMistake || asksAbout(given, concern))
        lines.prepend(u"Not approved: the request has a new %1."_s.arg(noun));
    const QStringList warnings = api::warningLines(request);
    for (qsizetype at = 0; at < request.warnings.size(); ++at)
        lines.append((seen.contains(request.warnings[at]) ? u"Warning: "_s : u"New warning: "_s) +
                     terminalSafe(warnings.value(at)));
    lines += keyDoubts(request.keyChanges.value_or(api::KeyChanges()));
    return isAccepted(given, {.concern = concern,
                              .lines = markedLines(lines),
                              .question = anywayQuestion(request),
                              .outcome = noVoteText,
                              .advice = adviceFor({request})});
}

/// Shows the members with comments that the user hasn't seen, and asks whether to continue. Returns
/// whether to send the vote again.
bool confirmNewSetComments(const Session &session, const Invocation &given,
                           const AccessRequest &request, SetComments &comments)
{
    const auto set = fetchSet(session, request);
    if (!set)
        return false;
    const auto isShown = [&](const QString &id) { return comments.shownIds.contains(id); };
    QStringList lines;
    for (const AccessRequest &member : set->members) {
        const QStringList ids = client::colleagueCommentIds(member);
        if (std::ranges::all_of(ids, isShown))
            continue;
        comments.shownIds += ids;
        lines += objectionLinesByMember({member});
    }
    if (lines.isEmpty())
        return false;
    lines.prepend(u"Not approved: the set has a new comment."_s);
    comments.wereDeclined = !isAccepted(
        given,
        {.lines = markedLines(lines), .question = u"Approve anyway?"_s, .outcome = noVoteText});
    return !comments.wereDeclined;
}

/// Sends a vote on a member of a set of changes. The vote must include the IDs of the comments on
/// all members.
client::ApiResult<AccessRequest>
sendWithSetComments(const Session &session, const Invocation &given, const AccessRequest &request,
                    SeenConcerns seen, const SendApproval &send, SetComments &comments)
{
    comments.shownIds += seen.comments.value();
    for (;;) {
        comments.shownIds.removeDuplicates();
        seen.comments = comments.shownIds;
        auto response = send(seen);
        if (response || !client::isUnseenComment(response.error()) ||
            !confirmNewSetComments(session, given, request, comments))
            return response;
    }
}

} // namespace

bool mayAskBeforeVote(const Invocation &given)
{
    return asksAbout(given, Concern::Routine);
}

QStringList colleagueCommentTexts(const AccessRequest &request)
{
    QStringList texts;
    for (const api::Comment &comment : request.colleagueComments)
        texts.append(
            (comment.requestId == request.id ? u"%1: “%2”"_s : u"%1 on the earlier request: “%2”"_s)
                .arg(core::personText(comment.authorName, comment.authorEmail), comment.text));
    return texts;
}

QStringList objectionLines(const AccessRequest &request)
{
    QStringList lines;
    for (const QString &text : colleagueCommentTexts(request))
        lines.append(u"Comment from "_s + terminalSafe(text));
    const api::ValueChecks checks = request.valueChecks.value_or(api::ValueChecks());
    for (const api::ValueFinding &finding : checks.findings) {
        if (finding.isProblem())
            lines.append(terminalSafe(isPlainValue(request) ? u"Value problem: "_s + finding.text
                                                            : u"Value problem in “%1”: %2"_s.arg(
                                                                  finding.keyName, finding.text)));
    }
    return lines;
}

QStringList objectionLinesByMember(const std::vector<AccessRequest> &members)
{
    QStringList lines;
    for (const AccessRequest &member : members) {
        const QStringList objections = objectionLines(member);
        if (!objections.isEmpty())
            lines.append(u"For %1:"_s.arg(terminalSafe(member.shownName())));
        for (const QString &line : objections)
            lines.append(u"  "_s + line);
    }
    return lines;
}

QStringList voteWarningLines(const AccessRequest &request, bool withQueueWarnings)
{
    const QStringList warnings = api::warningLines(request);
    QStringList lines = keyDoubts(request.keyChanges.value_or(api::KeyChanges()));
    const bool namesKeys = !lines.isEmpty();
    for (qsizetype at = 0; at < request.warnings.size(); ++at) {
        const QString &code = request.warnings[at];
        const bool isCovered = namesKeys && (code == "similar_key"_L1 || code == "absent_key"_L1);
        if (!isCovered && (withQueueWarnings || !model::isQueueWarning(code)))
            lines.append(u"Warning: "_s + terminalSafe(warnings.value(at)));
    }
    return lines;
}

Concern concernOf(const AccessRequest &request)
{
    if (!objectionLines(request).isEmpty() || hasDangerousWarning(request))
        return Concern::LikelyMistake;
    return voteWarningLines(request, false).isEmpty() ? Concern::None : Concern::Routine;
}

void confirmApprovals(const Invocation &given, const std::vector<AccessRequest> &shown)
{
    Concern concern = Concern::None;
    for (const AccessRequest &request : shown)
        concern = std::max(concern, concernOf(request));
    confirm(given, {.concern = concern,
                    .question = u"Approve them anyway?"_s,
                    .outcome = noVoteText,
                    .advice = adviceFor(shown)});
}

std::vector<AccessRequest> otherMembers(const VisibleSet &set,
                                        const std::vector<AccessRequest> &listed)
{
    const bool isLastApprover =
        std::ranges::count_if(listed, stillNeedsApproval) >= set.state.needsApproval;
    std::vector<AccessRequest> others;
    for (AccessRequest member : set.members) {
        if (std::ranges::contains(listed, member.id, &AccessRequest::id))
            continue;
        if (!isLastApprover || !member.waitsForSet.value_or(false)) {
            member.warnings.clear();
            member.keyChanges.reset();
        }
        others.push_back(std::move(member));
    }
    return others;
}

QStringList otherMemberLines(const std::vector<AccessRequest> &others)
{
    QStringList lines;
    for (const AccessRequest &member : others) {
        const QStringList own = objectionLines(member) + voteWarningLines(member, false);
        if (!own.isEmpty())
            lines.append(
                u"For %1, which is also in this set:"_s.arg(terminalSafe(member.shownName())));
        for (const QString &line : own)
            lines.append(u"  "_s + line);
    }
    return lines;
}

void confirmDespiteWarnings(const Session &session, const Invocation &given,
                            const AccessRequest &request, SetComments &comments)
{
    // If the caller can't approve, skip this and let the server explain why.
    if (!request.mayDecide && !request.mayUseEmergency.value_or(false))
        return;
    // Comments come first, because a long one would push the warnings off the screen.
    const QStringList objections = objectionLines(request);
    QStringList lines = objections + voteWarningLines(request, terminalWidth().has_value());
    Concern concern = concernOf(request);
    // For a locked secret, the prompt to sign the order also covers the warnings. Objections and
    // doubts about keys get a separate prompt, because a long order would push them off the screen.
    const bool isCoveredByOrder =
        request.isSigned() && objections.isEmpty() &&
        keyDoubts(request.keyChanges.value_or(api::KeyChanges())).isEmpty();
    if (isCoveredByOrder && (concern == Concern::Routine || asksToSign(given)))
        concern = Concern::None;
    if (request.set && request.isPatch()) {
        const auto others = otherMembers(session.orStop(fetchSet(session, request)), {request});
        lines += otherMemberLines(others);
        for (const AccessRequest &member : others) {
            concern = std::max(concern, concernOf(member));
            comments.shownIds += client::colleagueCommentIds(member);
        }
    }
    if (lines.isEmpty())
        return;
    // At a terminal, the prompt and the result already name the request, so only add its title if
    // the prompt would truncate it.
    if (const QString title = requestTitle(request);
        !terminalWidth() || title != shortTitle(request))
        lines.prepend(u"Request "_s + title);
    confirm(given, {.concern = concern,
                    .lines = {markedLines(lines).join(u'\n')},
                    .question = anywayQuestion(request),
                    .outcome = noVoteText,
                    .advice = adviceFor({request})});
}

QString newConcernIn(const AccessRequest &current, const AccessRequest &seen)
{
    if (std::ranges::any_of(current.warnings, [&](const QString &code) {
            return !model::isQueueWarning(code) && !seen.warnings.contains(code);
        }))
        return u"warning"_s;
    const QStringList seenComments = client::colleagueCommentIds(seen);
    return std::ranges::all_of(client::colleagueCommentIds(current),
                               [&](const QString &id) { return seenComments.contains(id); })
               ? QString()
               : u"comment"_s;
}

SeenConcerns seenConcernsOf(const Invocation &given, const AccessRequest &shown)
{
    if (given.has(confirmOption))
        return {};
    return {.warnings = shown.warnings, .comments = client::colleagueCommentIds(shown)};
}

std::optional<client::ApiResult<AccessRequest>>
approveAsShown(Session &session, const Invocation &given, const AccessRequest &shown,
               const SendApproval &send, SetComments *ofSet)
{
    SetComments ofThisVote;
    SetComments &comments = ofSet ? *ofSet : ofThisVote;
    const bool coversSet = shown.set && shown.isPatch() && !given.has(confirmOption);
    for (AccessRequest seen = shown;;) {
        const SeenConcerns concerns = seenConcernsOf(given, seen);
        auto response = coversSet
                            ? sendWithSetComments(session, given, shown, concerns, send, comments)
                            : send(concerns);
        if (comments.wereDeclined)
            return std::nullopt;
        if (response || !(client::isUnseenWarning(response.error()) ||
                          client::isUnseenComment(response.error())))
            return response;
        // If this fetch fails, report the original refusal, because the fetch's error could suggest
        // that a vote was cast.
        auto current = fetchRequest(session, shown.id);
        const QString concern =
            current && current->isPending() ? newConcernIn(*current, seen) : QString();
        if (concern.isEmpty())
            return response;
        if (!confirmNewConcern(given, *current, concern, seen.warnings))
            return std::nullopt;
        seen = std::move(*current);
    }
}

client::ApiResult<AccessRequest> approveInSeries(Session &session, const Invocation &given,
                                                 const AccessRequest &shown,
                                                 const SendApproval &send, SetComments *ofSet)
{
    if (auto response = approveAsShown(session, given, shown, send, ofSet))
        return std::move(*response);
    return client::apiFailure(
        client::ApiError{.kind = client::ApiError::Kind::Refused,
                         .status = 412,
                         .error = {.code = core::ErrorCode::PreconditionFailed,
                                   .message = u"The request has a new warning or comment."_s}});
}

SendApproval approvalSender(Session &session, const QUuid &id, const client::ApprovalVote &vote,
                            bool isEmergency)
{
    return [&session, id, vote, isEmergency](const SeenConcerns &seen) {
        client::ApprovalVote sent = vote;
        sent.seenWarnings = seen.warnings;
        sent.seenComments = seen.comments;
        const client::EmergencyVote emergency{.reason = vote.comment,
                                              .signature = vote.signature,
                                              .seenWarnings = seen.warnings,
                                              .seenComments = seen.comments};
        const QString key = client::makeIdempotencyKey();
        return session.waitWithRetry<AccessRequest>([&](QObject *context, auto done) {
            if (isEmergency)
                session.requests().approveInEmergency(id, emergency, key, context, done);
            else
                session.requests().approve(id, sent, key, context, done);
        });
    };
}

} // namespace sb::cli
