#include "server/requests/decide/approval_rules.h"

#include "server/policies/coverage/requirement_losses.h"
#include "server/requests/expiry.h"
#include "server/requests/values/asked_value_rules.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"
#include "shared/model/request_warning.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

/// A null role ID matches everyone.
bool holdsRole(const std::vector<Grant> &grants, const QUuid &roleId, const ScopeTarget &place)
{
    return roleId.isNull() || std::any_of(grants.begin(), grants.end(), [&](const Grant &grant) {
               return grant.roleId == roleId && scopeCovers(grant.scope, place);
           });
}

core::Result<void> checkIsInGroup(const Caller &actor, const AccessRequest &request)
{
    const ScopeTarget place = placeOf(request);
    QStringList roles;
    for (const api::ApproverGroup &group : api::groupsOf(request.snapshot)) {
        if (holdsRole(actor.grants, group.roleId, place))
            return {};
        roles.append(core::quoted(group.roleName));
    }
    return core::failure(
        core::ErrorCode::NotEligible,
        u"Only people with the %1 role can vote on this request."_s.arg(core::alternatives(roles)));
}

bool isForbiddenSelf(const QUuid &voterId, const AccessRequest &request)
{
    return voterId == request.requesterId && !request.snapshot.allowSelfApproval;
}

} // namespace

core::Result<void> checkMayVote(const Caller &actor, const AccessRequest &request)
{
    if (request.correctedById)
        return core::failure(core::ErrorCode::NotPending,
                             u"The requester replaced this request with a corrected one: %1."_s.arg(
                                 request.correctedById->toString(QUuid::WithoutBraces)));
    if (request.status != RequestStatus::Pending)
        return core::failure(core::ErrorCode::NotPending,
                             u"This request is already %1."_s.arg(toName(request.status)));
    if (auto voter = checkIsVoter(actor, request); !voter)
        return voter;
    return checkHasValues(request);
}

core::Result<void> checkIsVoter(const Caller &actor, const AccessRequest &request)
{
    using core::ErrorCode;
    if (actor.kind != IdentityKind::Person)
        return core::failure(ErrorCode::NotEligible,
                             u"Service accounts cannot vote on requests. Only people can."_s);
    if (isForbiddenSelf(actor.id, request))
        return core::failure(
            ErrorCode::SelfApproval,
            u"You created this request, so someone else must approve or reject it."_s);
    if (isSupplier(request, actor.id))
        return core::failure(
            ErrorCode::NotEligible,
            u"You are providing a value for this request, so you cannot vote on it."_s);
    if (!actor.holdsSomewhere(model::permissions::secretApprove))
        return core::failure(ErrorCode::NotEligible,
                             u"You need the permission secret.approve to vote on this request."_s);
    if (!holdsFor(actor, model::permissions::secretApprove, placeOf(request)))
        return core::failure(ErrorCode::NotEligible,
                             u"Your secret.approve permission does not cover this request."_s);
    return checkIsInGroup(actor, request);
}

core::Result<void> checkSeenWarnings(const QStringList &warnings, const QStringList &seen)
{
    const auto isUnseen = [&](const QString &code) {
        return !seen.contains(code) && !model::isQueueWarning(code);
    };
    if (std::ranges::none_of(warnings, isUnseen))
        return {};
    return core::failure(core::ErrorCode::PreconditionFailed,
                         u"This request has a new warning. Review it before you approve."_s,
                         u"/seen_warnings"_s);
}

api::Workflow requirementsOf(const Snapshot &rule)
{
    api::Workflow workflow;
    workflow.minApprovers = rule.minApprovers;
    workflow.approverRoleId = rule.approverRoleId;
    workflow.furtherGroups = rule.furtherGroups;
    workflow.emergencyRoleId = rule.emergencyRoleId;
    workflow.revealTtlSeconds = revealTtlSeconds(rule);
    workflow.requireJustification = rule.requireJustification;
    workflow.justificationPattern = rule.justificationPattern;
    workflow.allowSelfApproval = rule.allowSelfApproval;
    workflow.freshLoginSeconds = rule.freshLoginSeconds;
    workflow.maxAccessSeconds = rule.maxAccessSeconds;
    return workflow;
}

core::Result<void> checkMeetsRule(const AccessRequest &request, const Snapshot *current)
{
    api::Workflow own = requirementsOf(request.snapshot);
    // Only the access that was requested matters, not how much more the rule allowed.
    own.maxAccessSeconds = request.accessSeconds.value_or(0);
    if (current && lossesOf(requirementsOf(*current), own, request.type).isEmpty())
        return {};
    const QString cause =
        u"The rule for this secret is now stricter, so this request can't be approved. "_s;
    if (request.deletesOrRestores() || request.isSigned())
        return core::failure(core::ErrorCode::WrongState,
                             cause + u"The requester needs to withdraw it and create a new one."_s);
    return core::failure(core::ErrorCode::WrongState,
                         request.isPatch() && !request.undoesId
                             ? model::warningText(u"stricter_rule"_s)
                             : cause + u"The requester needs to correct it, which applies the "
                                       u"current rule."_s);
}

bool approvesItself(const Snapshot &snapshot)
{
    return snapshot.minApprovers == 0;
}

int countApprovals(const std::vector<Approval> &votes)
{
    return static_cast<int>(std::count_if(votes.begin(), votes.end(), [](const Approval &vote) {
        return vote.counts && vote.decision == Decision::Approve;
    }));
}

void markGroupsOf(const Caller &caller, const ScopeTarget &place, api::Quorum &quorum)
{
    if (!holdsFor(caller, model::permissions::secretApprove, place))
        return;
    for (api::GroupVotes &group : quorum.groups)
        group.includesCaller = holdsRole(caller.grants, group.roleId, place);
}

} // namespace sb::domain
