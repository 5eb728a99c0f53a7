#include "server/requests/submit/merged_requests.h"

#include "server/agents/store_link_repository.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/workflow_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_stop.h"
#include "server/requests/submit/merged_request_repository.h"
#include "server/requests/submit/secret_place.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::AccessRequest;
using domain::RequestStatus;
using domain::ScopeTarget;
using storage::Transaction;

namespace {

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
    return claim && request.isOwned && claim->projectId == request.projectId &&
           claim->environment == request.environment;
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

/// Returns the request's place in the merged store. It keeps its mount, if it has one.
ScopeTarget mergedPlaceOf(const AccessRequest &request, const domain::StoreFacts &store)
{
    const ScopeTarget seen = domain::placeOf(request);
    ScopeTarget place = domain::placeIn(store, seen.location);
    place.projectId = seen.projectId;
    place.environment = seen.environment;
    place.environmentType = seen.environmentType;
    place.isOwned = seen.isOwned;
    place.isDefaultMount = place.isDefaultMount || seen.isDefaultMount;
    return place;
}

/// Returns how the rules at `place` differ from those of the request, or an empty string.
QString differenceAt(Transaction &tx, const AccessRequest &request, const ScopeTarget &place,
                     const storage::SecretContext &context)
{
    if (missesStoreNameOfRule(tx, place, request.type, context))
        return u"a policy or target for the secret refers to a store that does not exist"_s;
    if (!hasSameOwner(request, place, context))
        return u"the secret now belongs to a different environment"_s;
    return hasSameWorkflow(tx, request, place) ? QString() : u"a different workflow now applies"_s;
}

AuditEvent placeAt(Transaction &tx, AccessRequest request, const ScopeTarget &place)
{
    request.secretId = secretAt(tx, {.place = place, .hasProvisionalRows = true});
    request.kvMount = place.location.kvMount;
    request.isDefaultMount = place.isDefaultMount;
    storage::merged_requests::save(tx, request);
    return requestEvent(u"request.place"_s, request.id,
                        {{u"store_id"_s, core::toText(place.storeId.value())}});
}

/// Completes the request's place or marks the request as failed, and returns the audit events.
/// Returns no events if it's too late to stop the request, or if it was already stopped along with
/// its set.
std::vector<AuditEvent> placeOrFail(Transaction &tx, const QUuid &id)
{
    const auto request = storage::requests::findForUpdate(tx, id);
    if (!request || (!request->isPending() && request->status != RequestStatus::Approved))
        return {};
    const auto context = storage::findSecretContext(tx, domain::placeOf(*request).location,
                                                    request->storeId, std::nullopt);
    const ScopeTarget place = mergedPlaceOf(*request, context.resolvedStore.value());
    const QString difference = differenceAt(tx, *request, place, context);
    if (difference.isEmpty())
        return {placeAt(tx, *request, place)};
    auto metadata = RequestStop().end(
        tx, *request, RequestStatus::Failed,
        u"This request's store was merged with another, and %1. No action was taken. "
        u"Create a new request."_s.arg(difference));
    if (!metadata)
        return {};
    metadata->insert(u"target"_s, domain::toName(RequestStatus::Failed));
    metadata->insert(u"cause"_s, u"store merged"_s);
    auto events = stopRestOfSet(tx, *request, RequestStatus::Failed);
    events.insert(events.begin(), requestEvent(u"request.transition"_s, request->id, *metadata));
    return events;
}

} // namespace

std::vector<AuditEvent> recheckMergedRequests(Transaction &tx, const QUuid &storeId)
{
    std::vector<AuditEvent> events;
    for (const QUuid &id : storage::merged_requests::list(tx, storeId))
        events.append_range(placeOrFail(tx, id));
    for (AuditEvent &event : events)
        event.actor = u"system"_s;
    return events;
}

} // namespace sb::services
