#include "server/requests/submit/late_placement.h"

#include "server/agents/job_repository.h"
#include "server/agents/store_link_repository.h"
#include "server/platform/transactions/caller_repository.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_stop.h"
#include "server/requests/submit/placement_repository.h"
#include "server/requests/submit/secret_place.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::RequestStatus;
using domain::ScopeTarget;
using storage::Transaction;

namespace {

core::Failure unplaceable(const AccessRequest &request, const QString &why)
{
    return failure(core::ErrorCode::ClusterAmbiguous,
                   why + u" No action was taken. Create a new request"_s +
                       (request.clusterName ? u"."_s : u" and specify the store."_s));
}

bool isOwnerOfRequest(const domain::EnvironmentClaim *claim, const AccessRequest &request)
{
    return claim && request.isOwned && claim->projectId == request.projectId &&
           claim->environment == request.environment;
}

bool hasSameOwner(const AccessRequest &request, const ScopeTarget &place,
                  const storage::SecretContext &context)
{
    const auto *claim = domain::winningClaim(context.claims, place.location);
    // Environment targets refer to a store by its current name, which a merge may have changed.
    // Comparing the claims on the old and new place is therefore only enough if the winning target
    // doesn't name a store.
    if ((!claim || !claim->target.clusterName) &&
        claim == domain::winningClaim(context.claims, domain::placeOf(request).location))
        return true;
    return isOwnerOfRequest(claim, request);
}

/// Returns whether the request's workflow is still valid for `place`. A request keeps the workflow
/// that it was submitted with, even if the rules have changed since. So a different workflow at
/// `place` is acceptable if that workflow now applies to the former place too, and no rule names
/// the new store.
bool hasSameWorkflow(Transaction &tx, const AccessRequest &request, const ScopeTarget &place)
{
    const auto rules = storage::workflows::listWithPolicies(tx);
    const auto workflowAt = [&](const ScopeTarget &where) {
        const auto &[policies, workflows] = rules;
        const auto found = domain::resolvePolicy(policies, workflows, where, request.type).workflow;
        return found ? found->id : QUuid();
    };
    const QUuid workflow = workflowAt(place);
    return workflow == request.snapshot.workflowId ||
           (workflow == workflowAt(domain::placeOf(request)) &&
            storage::store_links::kindsOfRules(tx, request.targetProviderType, place.storeNames)
                .isEmpty());
}

/// Whether a new request at the place would be accepted, with the same owner and workflow.
bool passesCurrentRules(Transaction &tx, const AccessRequest &request, const ScopeTarget &place,
                        const storage::SecretContext &context)
{
    const auto *claim = domain::winningClaim(context.claims, place.location);
    if ((claim || request.isOwned) && !isOwnerOfRequest(claim, request))
        return false;
    const auto [policies, workflows] = storage::workflows::listWithPolicies(tx);
    const auto workflow = domain::resolvePolicy(policies, workflows, place, request.type).workflow;
    const auto requester = storage::callers::findAccount(tx, request.requesterId);
    return workflow && workflow->id == request.snapshot.workflowId && requester &&
           domain::checkMayRequest(*requester, place).has_value();
}

/// Returns the request's place in its store, or the reason why the request must fail. If the
/// request names that store or no store, grants don't need to be checked again, because any grant
/// that covered the former place also covers the new one. `isStoreOfSecret` is true if the store
/// comes from the secret's row rather than from the name in the request.
Result<ScopeTarget> latePlaceOf(Transaction &tx, const AccessRequest &request,
                                const storage::SecretContext &context, bool isStoreOfSecret)
{
    const ScopeTarget seen = domain::placeOf(request);
    if (!context.resolvedStore && (request.undoesId || request.accessRequestId))
        return unplaceable(request, u"The earlier request's store is unknown."_s);
    if (!context.resolvedStore && context.stores.size() != 1)
        return unplaceable(
            request, u"This request does not specify a store, and there is now more than one."_s);
    ScopeTarget place = domain::placeIn(
        context.resolvedStore ? *context.resolvedStore : context.stores.front(), seen.location);
    place.projectId = seen.projectId;
    place.environment = seen.environment;
    place.environmentType = seen.environmentType;
    place.isOwned = seen.isOwned;
    if (missesStoreNameOfRule(tx, place, request.type, context))
        return failure(core::ErrorCode::ClusterAmbiguous,
                       u"No action was taken because this request's store turned out to be "
                       u"unnamed, and a policy or target for the secret refers to a store that "
                       u"does not exist. Ask an administrator to give the store that name with "
                       u"“sbctl store rename” or correct the rule, then create a new request."_s);
    place.isDefaultMount = place.isDefaultMount || seen.isDefaultMount;
    if (!hasSameOwner(request, place, context))
        return unplaceable(request, u"This request's store has now been identified, and in that "
                                    u"store the secret belongs to a different environment."_s);
    if (!hasSameWorkflow(tx, request, place))
        return unplaceable(request, u"This request's store has now been identified, and a "
                                    u"different workflow applies to it."_s);
    // The store name in a request can resolve to a store with a different name, but only while no
    // rule refers to the requested name (sb_store_called). Such a rule may have existed at
    // submission and determined the request's environment, workflow or grant, so check the request
    // against the current rules.
    if (!isStoreOfSecret && request.clusterName &&
        !place.storeNames.contains(*request.clusterName) &&
        !passesCurrentRules(tx, request, place, context))
        return unplaceable(request,
                           u"The name %1 now refers to a store with different rules."_s.arg(
                               core::quoted(*request.clusterName)));
    return place;
}

AuditEvent placeAt(Transaction &tx, AccessRequest request, const ScopeTarget &place)
{
    request.secretId = secretAt(tx, {.place = place, .hasProvisionalRows = true});
    request.storeId = place.storeId;
    if (place.location.clusterName && !request.isSigned())
        request.clusterName = place.location.clusterName;
    request.kvMount = place.location.kvMount;
    request.isDefaultMount = place.isDefaultMount;
    storage::placements::save(tx, request);
    return requestEvent(u"request.place"_s, request.id,
                        {{u"store_id"_s, core::toText(place.storeId.value())}});
}

/// Assigns the request to its store or marks it as failed, and returns the audit events. Returns no
/// events if the request or the stores have changed since the request was listed, or if it can no
/// longer be stopped.
std::vector<AuditEvent> placeOrFail(Transaction &tx, const QUuid &id)
{
    // Block store renames and merges, because they would miss the store that this transaction
    // assigns to the request.
    storage::store_links::holdNames(tx);
    const auto request = storage::requests::findForUpdate(tx, id);
    if (!request || request->storeId ||
        (!request->isPending() && request->status != RequestStatus::Approved))
        return {};
    const auto job = storage::jobs::findLiveByRequestForUpdate(tx, request->id);
    if (job && job->status == api::JobStatus::Claimed)
        return {};
    const auto storeOfSecret = storage::placements::findStoreOfSecret(tx, *request);
    const auto context = storage::findSecretContext(tx, domain::placeOf(*request).location,
                                                    storeOfSecret, std::nullopt);
    if (!context.resolvedStore && (request->clusterName || context.stores.empty()))
        return {};
    const auto place = latePlaceOf(tx, *request, context, storeOfSecret.has_value());
    if (place)
        return {placeAt(tx, *request, *place)};
    auto metadata =
        RequestStop().end(tx, *request, RequestStatus::Failed, core::textOf(place.error()));
    if (!metadata)
        return {};
    metadata->insert(u"target"_s, domain::toName(RequestStatus::Failed));
    metadata->insert(u"cause"_s, u"store known"_s);
    auto events = stopRestOfSet(tx, *request, RequestStatus::Failed);
    events.insert(events.begin(), requestEvent(u"request.transition"_s, request->id, *metadata));
    return events;
}

} // namespace

int placeWaitingRequests(const UnitOfWork &unitOfWork, const domain::CallContext &call)
{
    const auto waiting =
        unitOfWork.readOnce([](Transaction &tx) { return storage::placements::list(tx); });
    int changed = 0;
    for (const QUuid &id : waiting) {
        const auto done = unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<int>> {
            auto events = placeOrFail(tx, id);
            for (AuditEvent &event : events)
                event.actor = u"system"_s;
            return MaybeAudited<int>{.value = events.empty() ? 0 : 1, .events = std::move(events)};
        });
        changed += done.value_or(0);
    }
    return changed;
}

} // namespace sb::services
