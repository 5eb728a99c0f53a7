#include "server/policies/protection/protection_repository.h"

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/user_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<MadeObjects> protections::list(Transaction &tx)
{
    static const QString listMade = uR"(
        SELECT policy_id, policy_revision, workflow_id, workflow_revision, role_id, role_revision, environment_id, grant_ids
        FROM protections ORDER BY policy_id)"_s;

    std::vector<MadeObjects> all;
    for (const Row &row : tx.query(listMade))
        all.push_back({.policyId = row.uuid("policy_id"_L1),
                       .policyRevision = row.integer("policy_revision"_L1),
                       .workflowId = row.uuid("workflow_id"_L1),
                       .workflowRevision = row.integer("workflow_revision"_L1),
                       .roleId = row.uuid("role_id"_L1),
                       .roleRevision = row.integer("role_revision"_L1),
                       .environmentId = row.optionalUuid("environment_id"_L1).value_or(QUuid()),
                       .grantIds = row.textList("grant_ids"_L1)});
    return all;
}

void protections::put(Transaction &tx, const MadeObjects &made)
{
    static const QString putMade = uR"(
        INSERT INTO protections (policy_id, policy_revision, workflow_id, workflow_revision, role_id, role_revision, environment_id, grant_ids)
        VALUES (?, ?, ?, ?, ?, ?, ?, to_jsonb(string_to_array(?, ',')))
        ON CONFLICT (policy_id) DO UPDATE SET policy_revision = EXCLUDED.policy_revision, workflow_revision = EXCLUDED.workflow_revision,
            environment_id = EXCLUDED.environment_id, grant_ids = EXCLUDED.grant_ids)"_s;

    const auto environment =
        made.environmentId.isNull() ? std::nullopt : std::optional(made.environmentId);
    tx.execute(putMade, {made.policyId, made.policyRevision, made.workflowId, made.workflowRevision,
                         made.roleId, made.roleRevision, environment, made.grantIds.join(u',')});
}

std::vector<domain::FolderGrant> protections::listGrants(Transaction &tx, const QUuid &roleId)
{
    std::vector<domain::FolderGrant> grants;
    for (const api::UserRole &grant : user_roles::listOfRole(tx, roleId)) {
        if (!grant.fromGroup)
            grants.push_back({users::find(tx, grant.userId).value().user.email, grant.userId,
                              grant.scope, grant.id, grant.endsAt});
    }
    for (const api::GroupRole &grant : group_roles::listOfRole(tx, roleId))
        grants.push_back({grant.group, {}, grant.scope, grant.id});
    return grants;
}

} // namespace sb::storage
