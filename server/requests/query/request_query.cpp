#include "server/requests/query/request_query.h"

#include "server/platform/common/not_found.h"
#include "server/requests/decide/approval_repository.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/comment_rules.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/request_sentences.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/request_visibility.h"
#include "server/requests/submit/undo_rules.h"
#include "server/requests/values/asked_value_rules.h"
#include "server/requests/values/timed_access_rules.h"
#include "shared/api/store_rules.h"
#include "shared/core/clock.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::Approval;
using domain::RequestStatus;
using storage::Transaction;

namespace {

/// Whether the request waits for votes or for an agent.
bool isOpen(const AccessRequest &request)
{
    return request.isPending() || request.status == RequestStatus::Approved;
}

/// Whether its RequestWarnings matters. Nobody can have used a value of a pending request, and
/// nothing changes a final one.
bool dependsOnOthers(const storage::OpenedRequest &opened)
{
    const AccessRequest &request = opened.request;
    return request.isPending()
               ? opened.hasVotes || request.projectId || request.isPatch()
               : domain::mayTransition(request.type, request.status, RequestStatus::Cancelled);
}

/// As the condition of the same name for lists (storage/request_search.h).
bool mayDecide(const domain::Caller &caller, const storage::OpenedRequest &opened)
{
    const std::vector<Approval> &votes = *opened.request.approvals;
    const bool hasVoted = std::any_of(votes.begin(), votes.end(), [&](const Approval &vote) {
        return vote.approverId == caller.id;
    });
    return !opened.isOverdue && !hasVoted && domain::checkMayVote(caller, opened.request);
}

void markGroups(const domain::Caller &caller, api::AccessRequest &request)
{
    if (request.quorum)
        domain::markGroupsOf(caller, domain::placeOf(request), *request.quorum);
}

} // namespace

Result<api::AccessRequest> RequestQuery::get(const domain::CallContext &call, const QUuid &id) const
{
    auto request = find(call, id);
    // The history tells of requests that the caller may not see. Only a decision needs it.
    if (!request || !request->mayDecide || request->requesterId == call.actor.id)
        return request;
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<api::AccessRequest> {
        request->history = storage::request_warnings::findHistory(tx, id);
        return *request;
    });
}

Result<api::AccessRequest> RequestQuery::find(const domain::CallContext &call,
                                              const QUuid &id) const
{
    using Opened = std::optional<storage::OpenedRequest>;
    auto opened = m_unitOfWork.readOnce(
        [&](Transaction &tx) -> Result<Opened> { return storage::requests::openToRead(tx, id); });
    if (!opened)
        return failure(opened);
    if (!*opened || !domain::maySee(call.actor, (*opened)->request))
        return notVisible(u"request");
    if (!(*opened)->hasVotes && !dependsOnOthers(**opened)) {
        (*opened)->request.approvals.emplace();
        return api::AccessRequest(complete(std::move(**opened), call.actor, {}));
    }
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::AccessRequest> {
        auto found = details(tx, call, id);
        if (!found)
            return failure(found);
        return api::AccessRequest(std::move(*found));
    });
}

Result<domain::Page<api::AccessRequest>> RequestQuery::list(const domain::CallContext &call,
                                                            const storage::RequestFilter &filter,
                                                            const domain::PageRequest &page) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::AccessRequest>> {
        auto found = storage::requests::list(tx, viewerOf(call.actor), filter, page);
        for (api::AccessRequest &request : found.items)
            markGroups(call.actor, request);
        return found;
    });
}

Result<AccessRequest> RequestQuery::details(Transaction &tx, const domain::CallContext &call,
                                            const QUuid &id) const
{
    auto opened = storage::requests::open(tx, id);
    if (!opened || !domain::maySee(call.actor, opened->request))
        return notVisible(u"request");
    opened->request.approvals =
        opened->hasVotes ? storage::approvals::listByRequest(tx, id) : std::vector<Approval>();
    const auto standing = dependsOnOthers(*opened) ? storage::request_warnings::find(tx, id)
                                                   : storage::RequestWarnings();
    return complete(std::move(*opened), call.actor, standing);
}

AccessRequest RequestQuery::detailsOfNew(Transaction &tx, const domain::CallContext &call,
                                         const AccessRequest &submitted) const
{
    const auto stored = storage::request_warnings::findNew(tx, submitted.id);
    storage::OpenedRequest opened{.request = submitted,
                                  .isRequesterEnabled = true,
                                  .hasLiveAgent = stored.hasLiveAgent,
                                  .isUnserved = stored.isUnserved};
    AccessRequest &request = opened.request;
    request.requesterName = call.actor.name.isEmpty() ? call.actor.email : call.actor.name;
    request.requesterEmail = call.actor.email;
    request.policyId = request.snapshot.policyId;
    request.workflowId = request.snapshot.workflowId;
    request.requiredApprovals = api::approvalsNeeded(request.snapshot);
    request.quorum = storage::voters::quorumFor(tx, request);
    request.expiresAt = stored.expiresAt;
    request.createdAt = request.updatedAt = stored.createdAt;
    request.approvals.emplace();
    AccessRequest details = complete(std::move(opened), call.actor, stored.standing);
    // These are for the requester. To find them takes too long for each read of a request.
    if (stored.isAskedTwice)
        domain::addWarning(details, u"asked_twice"_s);
    if (!stored.isQuorumReachable && !details.quorum)
        domain::addWarning(details, u"quorum_unreachable"_s);
    return details;
}

AccessRequest RequestQuery::complete(storage::OpenedRequest opened, const domain::Caller &caller,
                                     const storage::RequestWarnings &standing)
{
    AccessRequest &request = opened.request;
    if (!request.quorum)
        request.approveCount = domain::countApprovals(*request.approvals);
    markGroups(caller, request);
    request.mayDecide = mayDecide(caller, opened);
    request.whatToCheck = domain::whatToCheck(request);
    request.valuesExpireAt = standing.valuesExpireAt;
    // While the job waits, its note says why the last agent has returned it.
    if (request.status == RequestStatus::Approved) {
        const QString trouble = request.note.isEmpty() ? standing.storeTrouble : request.note;
        request.note =
            trouble.isEmpty() ? QString() : u"The request waits for the secret store: "_s + trouble;
    }
    addActions(caller, opened, standing.values);
    addWarnings(opened, standing);
    domain::addSentences(request, caller.id, core::SystemClock().now());
    return std::move(request);
}

/// Adds what the caller can still do with the request.
void RequestQuery::addActions(const domain::Caller &caller, storage::OpenedRequest &opened,
                              const domain::ValueTraces &values)
{
    AccessRequest &request = opened.request;
    const bool canBeEnded =
        domain::mayTransition(request.type, request.status, RequestStatus::Cancelled) &&
        domain::checkCanBeEnded(request, values).has_value();
    request.mayCancel = canBeEnded && domain::checkActsAsRequester(caller).has_value() &&
                        domain::checkMayCancel(request, caller).has_value();
    request.mayReject =
        canBeEnded && !(request.isPending() && opened.isOverdue) &&
        (domain::checkIsVoter(caller, request) || domain::actsAsSupplier(request, caller));
    request.mayCorrect = *request.mayCancel && !request.accessRequestId &&
                         domain::checkMayCorrect(request, opened.isOverdue, caller).has_value();
    request.mayUndo = request.status == RequestStatus::Executed &&
                      domain::checkMayUndo(request, caller).has_value();
    request.mayComment = isOpen(request) && domain::checkMayComment(request, caller).has_value();
    if (request.accessIsRunning.value_or(false)) {
        request.mayRevealAgain = domain::checkMayRevealAgain(request, caller).has_value();
        request.mayEndAccess = domain::checkMayEndAccess(request, caller).has_value();
    }
    if (request.emergency)
        request.mayReview = domain::checkMayReview(caller, request).has_value();
    if (request.snapshot.emergencyRoleId && !opened.isOverdue &&
        domain::checkMayUseEmergency(caller, request))
        request.mayUseEmergency = true;
}

/// Adds the warnings for the request's voters.
void RequestQuery::addWarnings(storage::OpenedRequest &opened,
                               const storage::RequestWarnings &standing)
{
    AccessRequest &request = opened.request;
    if (!isOpen(request))
        return;
    const auto warn = [&](bool holds, const QString &code) {
        if (holds)
            domain::addWarning(request, code);
    };
    warn(request.lacksValues(), u"values_missing"_s);
    warn(standing.isColleagueDisabled, u"colleague_disabled"_s);
    warn(standing.hasRequesterAccess, u"requester_has_access"_s);
    warn(std::any_of(request.askedValues.begin(), request.askedValues.end(),
                     [](const api::AskedValue &one) { return one.isByLink() && one.enteredAt; }),
         u"value_from_link"_s);
    warn(!opened.hasLiveAgent, u"no_live_agent"_s);
    warn(opened.isUnserved, u"no_agent_for_store"_s);
    warn(standing.isHeldUp, u"earlier_change_waits"_s);
    warn(opened.hasLiveAgent && !standing.hasGeneratingAgent && !request.generatedValues.isEmpty(),
         u"no_generating_agent"_s);
    warn(opened.hasLiveAgent && standing.lacksAbleAgent,
         request.undoesId ? u"no_undoing_agent"_s : u"no_removing_agent"_s);
    warn(standing.isChangedSince, u"changed_since"_s);
    warn(!opened.isRequesterEnabled, u"requester_disabled"_s);
    warn(opened.isRequesterEnabled && !standing.mayRequesterRequest,
         u"requester_lost_permission"_s);
    warn(standing.isProjectArchived, u"project_archived"_s);
    warn(standing.isEnvironmentGone, u"environment_gone"_s);
    warn(standing.hasNewerChange, u"newer_change"_s);
    warn(standing.hasRival, u"other_request_waits"_s);
    warn(request.quorum && !request.quorum->warning.isEmpty(), u"quorum_unreachable"_s);
    // Older clients do not show the duration, but they show this.
    warn(request.accessSeconds && request.mayDecide, u"allows_repeated_reveals"_s);
    // The same holds for these three.
    warn(!request.removedKeys.isEmpty() && request.mayDecide, u"removes_keys"_s);
    warn(request.undoesId && request.mayDecide, u"undoes_a_change"_s);
    warn(api::isWholeValue(request.targetProviderConfig) && request.mayDecide,
         u"replaces_whole_secret"_s);
    warn(standing.isUnseen, u"unseen_secret"_s);
}

} // namespace sb::services
