#include "server/requests/decide/current_rule.h"

#include "server/policies/policy_resolution.h"
#include "server/policies/store_place.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/environment_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/submit/secret_context.h"

namespace sb::services {

core::Result<void> checkRuleIsCurrent(storage::Transaction &tx,
                                      const domain::AccessRequest &request)
{
    domain::ScopeTarget bare{.location = domain::placeOf(request).location};
    const auto [store, claims] = storage::findStoreAndClaims(tx, bare.location, request.storeId);
    if (store)
        bare = domain::placeIn(*store, bare.location);
    const domain::ScopeTarget place = domain::claimedPlace(bare, claims);
    auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, place);
    const auto current = domain::snapshotOf(
        domain::resolvePolicy(std::move(policies), workflows, place, request.type));
    return domain::checkMeetsRule(request, current ? &*current : nullptr);
}

} // namespace sb::services
