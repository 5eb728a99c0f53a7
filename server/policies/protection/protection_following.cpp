#include "server/policies/protection/protection_following.h"

#include "server/policies/coverage/coverage_repository.h"
#include "server/policies/protection/protection_repository.h"
#include "server/policies/workflow_admin.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/secret_name_repository.h"

namespace sb::services {

FollowedChange updateProtectedFolders(storage::Transaction &tx,
                                      const domain::WorkflowChange &change)
{
    domain::RuleSet rules = storage::coverage::readPolicies(tx);
    storage::protections::markPolicies(tx, rules.policies);
    if (!domain::mayBeOverridden(change, rules))
        return {};
    rules = storage::coverage::readPlaces(tx);
    rules.names = storage::secret_names::load(tx);
    storage::protections::markPolicies(tx, rules.policies);
    const domain::FollowingEdits following = domain::editsFollowing(change, std::move(rules));
    FollowedChange followed{.notes = following.notes};
    for (const auto &[before, after] : following.edits) {
        storage::protections::advanceWorkflowRevision(tx, after.id);
        storage::workflows::update(tx, after);
        followed.events.push_back(workflowUpdateEvent(before, after));
    }
    return followed;
}

} // namespace sb::services
