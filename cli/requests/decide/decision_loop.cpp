#include "cli/requests/decide/decision_loop.h"

#include "cli/locks/signed_requests.h"
#include "cli/requests/decide/decision_prompt.h"
#include "cli/requests/decide/decision_result.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/uuid_text.h"
#include "shared/lock/distrust.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::DecisionAction;

namespace {

[[noreturn]] void stopAtEmptyPreview(const Decision &decision)
{
    stop(u"The server's preview doesn't list the request. "_s + decision.words.outcome,
         exit_codes::unavailable);
}

client::ApiResult<api::DecisionPreview> tryPreview(const Session &session, const Decision &decision,
                                                   const QString &seen)
{
    auto preview = session.tryCall(session.requests().previewDecision, {.action = decision.action,
                                                                        .requestIds = decision.ids,
                                                                        .include = decision.include,
                                                                        .seen = seen});
    if (preview && preview->items.empty())
        stopAtEmptyPreview(decision);
    return preview;
}

/// True while an agent is being asked for plain values, or for keys that it has never reported.
bool hasUnreportedKeys(const api::DecisionPreview &preview)
{
    return preview.isRefreshing && std::ranges::any_of(preview.items, [](const auto &item) {
               return !item.request.keyChanges.value_or(api::KeyChanges()).knownAt ||
                      lock::showsValues(item.request);
           });
}

/// Waits briefly for an agent to report the secrets' keys, so that a warning about a misspelled key
/// appears before the vote. The pauses grow, which limits the number of calls.
api::DecisionPreview firstPreview(const Session &session, const Decision &decision)
{
    const QDeadlineTimer end(maxWaitForKeys);
    for (std::chrono::milliseconds pause(200);; pause *= 2) {
        auto preview = tryPreview(session, decision, {});
        if (!preview && preview.error().status == 422 && decision.isForSeveral)
            stop(terminalSafe(preview.error().error.message) + u' ' + decision.words.outcome);
        if (!preview || !decision.isApproval() || !hasUnreportedKeys(*preview) || end.hasExpired())
            return session.orStop(std::move(preview));
        (void)client::pauseFor(std::min(pause, std::chrono::milliseconds(end.remainingTime())), {});
    }
}

/// Ending one change ends its whole set. But apart from the set's own ID, a request that can't be
/// ended itself, such as one that was corrected, doesn't stand for the others in a script.
void dropOthersIfNamedHaveEnded(Decision &decision)
{
    const AccessRequest &request = decision.mainRequest();
    if (!decision.isEnding() || !decision.isAllOrNone() || decision.isNamed(request) ||
        decision.include != api::Inclusion::None ||
        decision.ids == QStringList{core::toText(request.set.value().id)})
        return;
    std::erase_if(decision.preview.items,
                  [&](const api::DecisionItem &item) { return !decision.isNamed(item.request); });
    if (decision.preview.items.empty())
        stopAtEmptyPreview(decision);
}

/// Ends the command if it would approve more than its options say, or without showing it.
void checkScope(const Invocation &given, const Decision &decision)
{
    const AccessRequest &request = decision.mainRequest();
    if (!decision.isApproval())
        return;
    if (decision.isForSeveral && request.deletesSecret)
        stop(u"Delete requests must be reviewed individually. No vote was cast."_s);
    if (decision.isForSeveral && request.isSigned())
        stop(u"Requests for locked secrets must be reviewed individually. No vote was cast."_s);
    if (given.has(deleteFlag) && !request.deletesSecret)
        stop(u"No vote was cast. This request does not delete a secret, so omit %1."_s.arg(
            deleteFlag));
    if (decision.isList())
        refuseOrderOption(given);
    if (decision.isAllOrNone() && decision.include == api::Inclusion::None)
        stop(u"No vote was cast. An emergency approval covers the whole set, so add --set."_s);
    if (decision.include == api::Inclusion::Set && request.set && request.set->isCorrected &&
        !asksAbout(given, Concern::Routine) && !decision.decidable().empty())
        stop(
            u"No vote was cast, because this set has been corrected. To review it, run this command at a terminal without --yes%1."_s
                .arg(decision.isAllOrNone()
                         ? QString()
                         : u". Or approve each request by its own ID, without --set"_s),
            exit_codes::conflict);
}

/// In a script, nobody can confirm that a colleague's vote has made this one the last. So if it
/// named several requests, it skips those that have a new vote.
void skipNewlyApproved(api::DecisionPreview &preview, const api::DecisionPreview &earlier)
{
    for (api::DecisionItem &item : preview.items) {
        const auto before = std::ranges::find(earlier.items, item.request.id,
                                              [](const auto &each) { return each.request.id; });
        if (before == earlier.items.end() || !item.isDecidable())
            continue;
        item.whyNot = item.request.approveCount > before->request.approveCount
                          ? u"A colleague has just approved it."_s
                          : before->whyNot;
    }
}

/// Replaces the preview with one that marks what the user hasn't seen. Returns false if that fails
/// or shows nothing new. The server's refusal is then the better explanation, because another
/// error could suggest that a vote was cast.
bool fetchUpdate(const Session &session, const Invocation &given, Decision &decision)
{
    // Keep the list that the user has read. The server wouldn't propose a request with a new
    // comment again, and may propose others.
    if (decision.include == api::Inclusion::Similar && !decision.mainRequest().set) {
        decision.include = api::Inclusion::None;
        decision.ids += idsOf(decision.decidable());
        decision.ids.removeDuplicates();
    }
    auto preview = tryPreview(session, decision, decision.preview.token);
    if (!preview || preview->updateText.isEmpty())
        return false;
    if (decision.isForSeveral && !asksAbout(given, Concern::Routine))
        skipNewlyApproved(*preview, decision.preview);
    decision.preview = std::move(*preview);
    return !decision.decidable().empty();
}

/// The server ends a set of changes through the first request that it's sent, and stores the reason
/// there. So if possible, only send those that the user named.
std::vector<AccessRequest> preferringNamed(const Decision &decision,
                                           const std::vector<AccessRequest> &selected)
{
    if (!decision.isEnding() || !decision.isAllOrNone())
        return selected;
    std::vector<AccessRequest> named = selected;
    std::erase_if(named, [&](const AccessRequest &request) { return !decision.isNamed(request); });
    const auto mayEnd = [&](const AccessRequest &request) {
        return (decision.action == DecisionAction::Reject ? request.mayReject : request.mayCancel)
            .value_or(false);
    };
    return std::ranges::any_of(named, mayEnd) ? named : selected;
}

/// Returns what to send for a confirmed preview, without the signature.
api::DecisionInput inputFor(const Invocation &given, const Decision &decision,
                            const std::vector<AccessRequest> &selected)
{
    api::DecisionInput input{
        .action = decision.action, .requestIds = idsOf(selected), .text = decision.text};
    if (!given.has(confirmOption) && !decision.isEnding())
        input.seen = decision.preview.token;
    // The server only accepts the approval of a delete if the client showed it as one.
    if (decision.action == DecisionAction::Approve && decision.mainRequest().deletesSecret)
        input.deletesSecret = true;
    return input;
}

} // namespace

int decide(Session &session, const Invocation &given, Decision decision)
{
    decision.preview = firstPreview(session, decision);
    dropOthersIfNamedHaveEnded(decision);
    const bool isPossible = !decision.decidable().empty();
    if (!isPossible && decision.isForSeveral)
        return showResult(session, decision, {}, {});
    if (const auto &set = decision.mainRequest().set;
        set && !decision.isList() && decision.action != DecisionAction::Review)
        printError(u"This request is one of a set of %1. To include the others, add --set."_s.arg(
            set->size));
    std::optional<QString> signature;
    for (;;) {
        checkScope(given, decision);
        // If the caller can't decide, send the named request anyway. The server's refusal has the
        // explanation and the code that scripts expect.
        const std::vector<AccessRequest> selected =
            isPossible ? preferringNamed(decision, confirmDecision(given, decision))
                       : std::vector{decision.mainRequest()};
        // An order never changes, so it's only verified, shown and signed once.
        if (!signature && decision.isApproval() && !decision.isList())
            signature =
                signVote(session, given, selected.front(),
                         decision.action == DecisionAction::Approve ? lock::Role::Approve
                                                                    : lock::Role::Emergency);
        api::DecisionInput input = inputFor(given, decision, selected);
        input.signature = signature.value_or(QString());
        const auto response =
            session.tryCall(session.requests().decide, input, client::makeIdempotencyKey());
        if (response || !isPossible || !client::isUnseenUpdate(response.error()))
            return showResult(session, decision, selected, response);
        Decision refreshed = decision;
        if (!fetchUpdate(session, given, refreshed))
            return showResult(session, decision, selected, response);
        decision = std::move(refreshed);
    }
}

} // namespace sb::cli
