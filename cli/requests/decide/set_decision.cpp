#include "cli/requests/decide/set_decision.h"

#include "cli/core/value_text.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/decide/delete_confirmation.h"
#include "cli/requests/decide/set_confirmation.h"
#include "cli/requests/decide/vote_questions.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_series.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/alike_requests.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

/// The state of a single command that decides a set.
class SetDecider
{
public:
    SetDecider(Session &session, const Invocation &given, const AccessRequest &named,
               const SetDecision &decision)
        : m_session(session), m_given(given), m_named(named), m_decision(decision),
          m_asks(mayAskBeforeVote(given))
    {}

    [[nodiscard]] std::optional<int> run();

private:
    using Members = std::vector<AccessRequest>;
    using Response = client::ApiResult<AccessRequest>;

    [[nodiscard]] bool isApproval() const
    {
        return m_decision.step == SetStep::Approve || m_decision.step == SetStep::Emergency;
    }

    [[nodiscard]] bool mayDecide(const AccessRequest &member) const;
    [[nodiscard]] int countWaitingDespiteOwnVote() const;
    void load();
    void explainSingleVote() const;
    void showBeforeApproval() const;
    void confirmEnding() const;
    [[nodiscard]] Response sendEnding(const QUuid &id) const;
    [[nodiscard]] Response sendEmergency() const;
    [[nodiscard]] int approveEach();
    [[nodiscard]] int approveChangesInEmergency();
    [[nodiscard]] int endChanges();
    [[nodiscard]] int decideEach(const Members &selected, const QString &done,
                                 const std::function<Response(const AccessRequest &)> &send);
    [[nodiscard]] int showResult(const AccessRequest &response, const QString &done);

    Session &m_session;
    const Invocation &m_given;
    const AccessRequest &m_named;
    const SetDecision &m_decision;
    bool m_asks;
    VisibleSet m_set;
    /// The members that the caller can decide, in the order that the confirmation lists them.
    Members m_listed;
    SetComments m_comments;
};

std::optional<int> SetDecider::run()
{
    const bool endsChanges = m_named.isPatch() && !isApproval();
    // A set shares its ID with its first request, and that ID must keep referring to the set after
    // the request has been corrected.
    const bool isReplacedFirst = m_named.correctedById && m_named.setId == m_named.id;
    if (!m_asks && !m_given.has(wholeSetOption().name) && !(endsChanges && isReplacedFirst)) {
        explainSingleVote();
        return std::nullopt;
    }
    load();
    if (m_listed.empty())
        return std::nullopt;
    if (endsChanges)
        return endChanges();
    if (!isApproval()) {
        confirmEnding();
        return decideEach(m_listed,
                          m_decision.step == SetStep::Reject ? u"rejected"_s : u"withdrawn"_s,
                          [&](const AccessRequest &member) { return sendEnding(member.id); });
    }
    return m_named.isPatch() && m_decision.step == SetStep::Emergency ? approveChangesInEmergency()
                                                                      : approveEach();
}

bool SetDecider::mayDecide(const AccessRequest &member) const
{
    switch (m_decision.step) {
    case SetStep::Approve:
        return member.mayDecide;
    case SetStep::Emergency:
        return member.mayUseEmergency.value_or(false) && !member.waitsForSet.value_or(false);
    case SetStep::Reject:
        return member.mayReject.value_or(false);
    case SetStep::Withdraw:
        break;
    }
    return member.mayCancel.value_or(false);
}

/// Counts the members that the caller has approved, but that still need someone else's approval.
/// Returns 0 if the call fails, because the count is only informational.
int SetDecider::countWaitingDespiteOwnVote() const
{
    const auto page = m_session.tryCall(
        m_session.requests().list,
        {.setId = core::toText(m_set.state.id), .decidedByMe = true, .withSummary = true},
        {.limit = api::maxSetSize});
    const auto isWaiting = [](const AccessRequest &member) {
        return stillNeedsApproval(member) && !member.mayDecide;
    };
    return page ? static_cast<int>(std::ranges::count_if(page->items, isWaiting)) : 0;
}

void SetDecider::load()
{
    const QDeadlineTimer end(maxWaitForKeys);
    m_set = m_session.orStop(fetchSet(m_session, m_named));
    // Wait briefly for the agent to report the keys, so that a warning about a misspelled key
    // appears before the vote.
    while (isApproval() && std::ranges::any_of(m_set.members, awaitsReportedKeys) &&
           pausesForKeys(end))
        m_set = m_session.orStop(fetchSet(m_session, m_named));
    m_comments = {};
    for (const AccessRequest &member : m_set.members)
        m_comments.shownIds += client::colleagueCommentIds(member);
    m_listed = api::inConfirmationOrder(m_set.members);
    std::erase_if(m_listed, [&](const AccessRequest &member) {
        return !mayDecide(member) ||
               (!m_decision.only.isEmpty() && !m_decision.only.contains(member.id));
    });
}

void SetDecider::explainSingleVote() const
{
    if (m_named.isPatch() && m_decision.step == SetStep::Emergency)
        stop(u"No vote was cast. An emergency approval covers the whole set, so add --set."_s);
    if (isApproval() || !m_named.isPatch())
        printError(u"This request is one of a set of %1. To include the others, add --set."_s.arg(
            m_named.set.value().size));
}

/// Lists the members. If no prompt follows, ends the command at a likely mistake in any of them.
void SetDecider::showBeforeApproval() const
{
    const bool mustCoverSet = m_named.isPatch() && m_decision.step == SetStep::Emergency;
    if (!m_asks && m_set.state.isCorrected)
        stop(
            u"No vote was cast, because this set has been corrected. To review it, run this command at a terminal without --yes%1."_s
                .arg(mustCoverSet ? QString()
                                  : u". Or approve each request by its own ID, without --set"_s),
            exit_codes::conflict);
    QStringList lines = setConfirmationLines(m_session, m_set, m_listed);
    const int voted = m_decision.only.isEmpty() && m_decision.step == SetStep::Approve
                          ? countWaitingDespiteOwnVote()
                          : 0;
    if (voted > 0)
        lines.append(
            (voted == 1
                 ? u"You already approved %1 other request, which still needs someone else's approval."_s
                 : u"You already approved %1 other requests, which still need someone else's approval."_s)
                .arg(voted));
    if (const QString others =
            api::otherApproversText(m_set.state, static_cast<int>(m_listed.size()) + voted);
        m_decision.only.isEmpty() && !others.isEmpty())
        lines.append(others);
    const api::SetCounts &counts = m_set.state.counts;
    if (const int approved =
            counts.pending - m_set.state.needsApproval + counts.approved + counts.executed;
        approved > 0)
        lines.append(
            (approved == 1 ? u"%1 more is already approved."_s : u"%1 more are already approved."_s)
                .arg(approved));
    lines.append(m_decision.step == SetStep::Approve
                     ? terminalSafe(api::withLocalTimes(m_set.state.approvalEffect))
                     : QString());
    if (mustCoverSet)
        lines.last() = u"The secrets will be written one by one."_s;
    while (lines.last().isEmpty())
        lines.removeLast();
    printConfirmation(lines, m_asks);
    if (m_asks)
        return;
    Members shown = otherMembers(m_set, m_listed);
    shown.append_range(m_listed);
    confirmApprovals(m_given, shown);
}

void SetDecider::confirmEnding() const
{
    if (!m_asks)
        return;
    // For a set of changes, show all members, because rejecting or withdrawing one ends the whole
    // set, including the members that the caller can't decide.
    const Members shown = m_named.isPatch() ? api::inConfirmationOrder(m_set.members) : m_listed;
    QStringList lines = setConfirmationLines(m_session, m_set, shown);
    if (m_named.isPatch())
        lines.append(hiddenMembersLines(m_set));
    printConfirmation(lines, true);
    const bool isRejection = m_decision.step == SetStep::Reject;
    const QString which =
        m_named.isPatch() ? u"the whole set"_s : shareOfSetText(shown.size(), m_set.state);
    if (!askYesNo((isRejection ? u"Reject %1?"_s : u"Withdraw %1?"_s).arg(which), Usual::No))
        stop(isRejection ? u"No vote was cast."_s : u"Nothing was withdrawn."_s,
             exit_codes::refused);
}

SetDecider::Response SetDecider::sendEnding(const QUuid &id) const
{
    const client::RequestApi &requests = m_session.requests();
    const QString key = client::makeIdempotencyKey();
    return m_decision.step == SetStep::Reject
               ? m_session.tryCall(requests.reject, id, m_decision.text, key)
               : m_session.tryCall(requests.cancel, id, key);
}

SetDecider::Response SetDecider::sendEmergency() const
{
    client::EmergencyVote vote{.reason = m_decision.text};
    if (!m_given.has(confirmOption))
        vote.seenComments = m_comments.shownIds;
    for (const AccessRequest &member : m_listed)
        vote.setMembers.push_back(
            {.id = member.id, .seenWarnings = seenConcernsOf(m_given, member).warnings});
    const QString key = client::makeIdempotencyKey();
    return m_session.waitWithRetry<AccessRequest>([&](QObject *context, auto done) {
        m_session.requests().approveInEmergency(m_listed.front().id, vote, key, context, done);
    });
}

int SetDecider::approveEach()
{
    const bool isEmergency = m_decision.step == SetStep::Emergency;
    showBeforeApproval();
    const Members selected =
        m_asks ? askWhichMembers(m_set.state, m_listed, isEmergency) : m_listed;
    return decideEach(selected, u"approved"_s, [&](const AccessRequest &member) {
        return approveInSeries(
            m_session, m_given, member,
            approvalSender(m_session, member.id, {.comment = m_decision.text}, isEmergency),
            &m_comments);
    });
}

int SetDecider::approveChangesInEmergency()
{
    for (;;) {
        if (std::cmp_less(m_listed.size(), m_set.state.needsApproval))
            stop(u"No vote was cast. An emergency approval must cover all %1 requests in this set "
                 u"that need approval, but you can only approve %2 of them this way."_s
                     .arg(m_set.state.needsApproval)
                     .arg(m_listed.size()),
                 exit_codes::forbidden);
        showBeforeApproval();
        const QString which = shareOfSetText(m_listed.size(), m_set.state);
        Members shown = otherMembers(m_set, m_listed);
        shown.append_range(m_listed);
        if (m_asks &&
            !askYesNo(u"Approve %1 in an emergency%2?"_s.arg(which, despiteText(shown)), Usual::No))
            stop(u"No vote was cast."_s, exit_codes::refused);
        const Response response = sendEmergency();
        if (response && response->status == api::RequestStatus::Failed) {
            (void)showResult(*response, {});
            return reportFailure(*response);
        }
        if (response)
            return showResult(
                *response,
                u"Emergency approval recorded. Each request must be reviewed by one of its approvers, who can find it with “sbctl inbox”."_s);
        // PreconditionFailed means that a member changed or has a new warning or comment, so show
        // the set again.
        if (!m_asks || response.error().error.code != core::ErrorCode::PreconditionFailed)
            return m_session.reportError(response.error());
        load();
        if (m_listed.empty())
            return m_session.reportError(response.error());
        print(u"Not approved: the set has a new comment, warning or change.\n"_s);
    }
}

int SetDecider::endChanges()
{
    confirmEnding();
    const auto named = std::ranges::find(m_listed, m_named.id, &AccessRequest::id);
    const QUuid id = named == m_listed.end() ? m_listed.front().id : named->id;
    return showResult(m_session.orStop(sendEnding(id)),
                      m_decision.step == SetStep::Reject ? u"The requester will see your reason."_s
                                                         : QString());
}

int SetDecider::decideEach(const Members &selected, const QString &done,
                           const std::function<Response(const AccessRequest &)> &send)
{
    RequestSeries series(m_session, done);
    series.printOnlyFailures();
    for (const AccessRequest &member : m_listed) {
        const QString id = core::toText(member.id);
        const QString secret = secretInSeries(m_session, member);
        if (!std::ranges::contains(selected, member.id, &AccessRequest::id)) {
            series.leaveOut(id, secret, u"You didn't include it."_s);
            continue;
        }
        if (m_comments.wereDeclined) {
            series.leaveOut(id, secret, u"The set has a new comment."_s);
            continue;
        }
        series.send(id, secret, [&] {
            Response response = send(member);
            if (response)
                m_set.state = response->set.value_or(m_set.state);
            return response;
        });
    }
    const int exitCode = series.end();
    const bool mayWait = m_decision.step == SetStep::Approve && m_set.state.needsApproval > 0 &&
                         !series.hasFailedCall();
    if (const int waiting = mayWait && !isForPrograms(m_session) ? countWaitingDespiteOwnVote() : 0;
        waiting > 0)
        print((waiting == 1
                   ? u"%1 request that you approved still needs someone else's approval."_s
                   : u"%1 requests that you approved still need someone else's approval."_s)
                  .arg(waiting));
    // Don't print the state after a failed call, because it may be outdated.
    if (!isForPrograms(m_session) && !series.hasFailedCall())
        print(setStateText(m_set.state));
    return exitCode;
}

int SetDecider::showResult(const AccessRequest &response, const QString &done)
{
    if (isForPrograms(m_session))
        return showRequest(m_session, response);
    print(u"Set "_s + setTitle(m_set));
    print(setStateText(response.set.value_or(m_set.state)));
    if (!done.isEmpty())
        print(done);
    return exit_codes::done;
}

} // namespace

Option wholeSetOption()
{
    return {u"--set"_s,
            {},
            u"Include the rest of the request's set (the default in a terminal, without --yes)"_s};
}

std::optional<int> decideSet(Session &session, const Invocation &given, const AccessRequest &named,
                             const SetDecision &decision)
{
    // --delete and --order never apply to a set, which can't contain deletes or locked secrets.
    // Leave it to the calling code to reject them.
    if (!named.set || given.has(deleteOption().name) || given.has(orderOption().name))
        return std::nullopt;
    return SetDecider(session, given, named, decision).run();
}

} // namespace sb::cli
