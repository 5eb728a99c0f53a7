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
    const storage::SecretContext context =
        storage::findSecretContext(tx, bare.location, request.storeId, std::nullopt);
    if (context.resolvedStore)
        bare = domain::placeIn(*context.resolvedStore, bare.location);
    const domain::ScopeTarget place = domain::claimedPlace(bare, context.claims);
    auto [policies, workflows] = storage::workflows::listWithPoliciesFor(tx, place);
    const auto current = domain::snapshotOf(
        domain::resolvePolicy(std::move(policies), workflows, place, request.type));
    return domain::checkMeetsRule(request, current ? &*current : nullptr);
}

} // namespace sb::services
