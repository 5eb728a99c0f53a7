#include "server/requests/confirm/decision_scope.h"

#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/decide/similar_requests.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString messageOf(const core::Result<void> &checked, const QString &otherwise)
{
    return checked ? otherwise : checked.error().message;
}

/// For a pending request that the caller would normally be allowed to approve.
QString whyNoApprovalIsPossible(const AccessRequest &request)
{
    if (request.waitsForSet.value_or(false))
        return u"This request already has all the approvals that it needs."_s;
    if (request.warnings.contains("stricter_rule"_L1))
        return u"The rule for this secret is now stricter, so this request can't be approved."_s;
    return request.isSigned()
               ? u"The agent's lock file doesn't list you for this, or the request has expired."_s
               : u"This request has expired."_s;
}

QString whyNotEnded(const AccessRequest &request)
{
    if (request.status == RequestStatus::Approved)
        return u"An agent has already started on this request."_s;
    if (request.status == RequestStatus::Cancelled)
        return request.correctedById
                   ? u"The requester replaced this request with a corrected one."_s
                   : u"This request was withdrawn."_s;
    return request.isPending() ? u"This request has expired."_s
                               : u"This request is already %1."_s.arg(toName(request.status));
}

QString whyNot(DecisionAction action, const Caller &caller, const AccessRequest &request)
{
    switch (action) {
    case DecisionAction::Approve:
        if (request.mayDecide)
            return {};
        return messageOf(checkMayVote(caller, request),
                         hasVoted(request, caller.id) ? u"You have already approved this request."_s
                                                      : whyNoApprovalIsPossible(request));
    case DecisionAction::Emergency:
        if (request.mayUseEmergency.value_or(false))
            return {};
        return request.waitsForSet.value_or(false)
                   ? whyNoApprovalIsPossible(request)
                   : messageOf(checkMayUseEmergency(caller, request),
                               whyNoApprovalIsPossible(request));
    case DecisionAction::Reject:
        return request.mayReject.value_or(false)
                   ? QString()
                   : messageOf(checkIsVoter(caller, request), whyNotEnded(request));
    case DecisionAction::Withdraw:
        if (request.mayCancel.value_or(false))
            return {};
        return messageOf(checkActsAsRequester(caller),
                         messageOf(checkMayCancel(request, caller), whyNotEnded(request)));
    case DecisionAction::Review:
        break;
    }
    return messageOf(checkMayReview(caller, request), {});
}

void markWholeSet(DecisionFacts &facts)
{
    const int count = facts.decidableCount();
    const int needed = facts.set().value().needsApproval;
    for (Candidate &candidate : facts.candidates) {
        // Ending one change ends the others, including those that the caller has no say in.
        if (facts.endsRequests() && count > 0 && candidate.request.isPending())
            candidate.whyNot.clear();
        if (!facts.endsRequests() && count < needed && candidate.isDecidable())
            candidate.whyNot =
                u"An emergency approval must cover all %1 requests in this set that need approval, "
                u"but you can only approve %2 of them this way."_s.arg(needed)
                    .arg(count);
    }
}

} // namespace

core::Result<void> checkTogether(DecisionAction action, const std::vector<AccessRequest> &named)
{
    if (named.size() == 1)
        return {};
    const bool isVote = action == DecisionAction::Approve || action == DecisionAction::Reject;
    const AccessRequest &first = named.front();
    for (const auto &[index, request] : std::views::enumerate(named)) {
        const QString why = isVote || first.setId || request.setId
                                ? whyNotSimilar(first, request)
                                : u"Only the requests of one set can be handled together."_s;
        if (!why.isEmpty())
            return core::failure(core::ErrorCode::InvalidValue, why,
                                 u"/request_ids/%1"_s.arg(index));
    }
    return {};
}

void keepRoutine(DecisionFacts &facts)
{
    auto room =
        api::maxDecidedTogether - std::ranges::count_if(facts.candidates, &Candidate::isNamed);
    std::vector<Candidate> kept;
    for (Candidate &candidate : facts.candidates) {
        if (!candidate.isNamed && !candidate.isDecidable())
            continue;
        if (!candidate.isNamed && !candidate.request.summary.value().isRoutine)
            ++facts.unusualCount;
        else if (candidate.isNamed || room-- > 0)
            kept.push_back(std::move(candidate));
    }
    facts.candidates = std::move(kept);
}

void markDecidable(DecisionFacts &facts, const Caller &caller, bool isOnlyNamed)
{
    for (Candidate &candidate : facts.candidates) {
        candidate.whyNot = whyNot(facts.action, caller, candidate.request);
        if (isOnlyNamed && !facts.isAllOrNone() && !candidate.isNamed && candidate.isDecidable())
            candidate.whyNot = u"You didn't include this request."_s;
    }
    if (facts.isAllOrNone())
        markWholeSet(facts);
}

bool isLastApproval(DecisionAction action, const Candidate &candidate)
{
    const AccessRequest &request = candidate.request;
    return candidate.isDecidable() &&
           (action == DecisionAction::Emergency ||
            (action == DecisionAction::Approve && api::needsCaller(request.quorum) &&
             request.requiredApprovals - request.approveCount <= 1));
}

bool releasesSet(const DecisionFacts &facts)
{
    const auto count = std::ranges::count_if(
        facts.candidates, [&](const Candidate &one) { return isLastApproval(facts.action, one); });
    return facts.isAboutSetOfChanges() && count > 0 && count >= facts.set().value().needsApproval;
}

bool hasVoted(const AccessRequest &request, const QUuid &callerId)
{
    return request.approvals &&
           std::ranges::contains(*request.approvals, callerId, &Approval::approverId);
}

} // namespace sb::domain
