#include "server/policies/protection/protection_repository.h"

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/users/user_repository.h"

#include <QHash>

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

void protections::advancePolicyRevision(Transaction &tx, const QUuid &policyId, qint64 oldRevision)
{
    static const QString advance =
        u"UPDATE protections SET policy_revision = policy_revision + 1 WHERE policy_id = ? AND policy_revision = ?"_s;

    tx.execute(advance, {policyId, oldRevision});
}

void protections::advanceWorkflowRevision(Transaction &tx, const QUuid &workflowId)
{
    static const QString advanceWorkflow = uR"(
        UPDATE protections p SET workflow_revision = w.revision + 1 FROM workflow_definitions w
        WHERE w.id = ? AND p.workflow_id = w.id AND p.workflow_revision = w.revision)"_s;

    tx.execute(advanceWorkflow, {workflowId});
}

void protections::markPolicies(Transaction &tx, std::vector<api::Policy> &policies)
{
    QHash<QUuid, QUuid> workflowIds;
    for (const MadeObjects &made : list(tx))
        workflowIds.insert(made.policyId, made.workflowId);
    for (api::Policy &policy : policies)
        policy.isProtection = workflowIds.value(policy.id) == policy.workflowId;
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

QList<QUuid> protections::listOwnEnvironments(Transaction &tx)
{
    static const QString listOwn = uR"(
        SELECT e.id FROM made_environments m JOIN environments e ON e.id = m.environment_id AND e.revision = m.revision
        FOR SHARE OF e)"_s;

    QList<QUuid> ids;
    for (const Row &row : tx.query(listOwn))
        ids.append(row.uuid("id"_L1));
    return ids;
}

QSet<QUuid> protections::listCandidateEnvironments(Transaction &tx)
{
    static const QString listCandidates = uR"(
        SELECT e.id FROM environments e JOIN environment_watches w ON w.environment_id = e.id
        WHERE w.outside_changes AND w.max_age_seconds = 0 AND w.notification_channels = '[]'
          AND e.id NOT IN (SELECT environment_id FROM made_environments)
        FOR SHARE OF e, w)"_s;

    QSet<QUuid> ids;
    for (const Row &row : tx.query(listCandidates))
        ids.insert(row.uuid("id"_L1));
    return ids;
}

void protections::putOwnEnvironment(Transaction &tx, const QUuid &id)
{
    static const QString putOwn = uR"(
        WITH marked AS (UPDATE environment_watches SET is_by_protect = true WHERE environment_id = :id)
        INSERT INTO made_environments (environment_id, revision) SELECT id, revision FROM environments WHERE id = :id
        ON CONFLICT (environment_id) DO UPDATE SET revision = EXCLUDED.revision)"_s;

    tx.execute(putOwn, {{"id", id}});
}

std::optional<protections::EnvironmentUser>
protections::findUserOf(Transaction &tx, const QUuid &environmentId,
                        const QStringList &ignoredGrantIds)
{
    static const QString findUser = uR"(
        SELECT u.kind, u.name FROM environments e JOIN (
            SELECT 'the rule' AS kind, name, selector AS scope FROM policy_rules
            UNION ALL
            SELECT 'a grant of the role', r.name, g.scope
            FROM (SELECT id, role_id, scope FROM held_roles WHERE NOT from_group UNION ALL SELECT id, role_id, scope FROM group_roles) AS g
            JOIN roles r ON r.id = g.role_id WHERE g.id::text <> ALL (string_to_array(?, ','))
            UNION ALL
            SELECT 'the GitOps mapping of', application_name, jsonb_build_object('project_id', project_id, 'environment', environment)
            FROM gitops_app_mappings WHERE deleted_at IS NULL) AS u
        ON u.scope ->> 'project_id' = e.project_id::text AND coalesce(u.scope ->> 'environment', e.name) = e.name
        WHERE e.id = :id
        UNION ALL
        SELECT 'the Argo CD server', name FROM argocd_endpoints WHERE environment_id = :id AND deleted_at IS NULL
        ORDER BY 1, 2 LIMIT 1)"_s;

    const auto row = tx.queryRow(findUser, {ignoredGrantIds.join(u','), {"id", environmentId}});
    if (!row)
        return std::nullopt;
    return EnvironmentUser{.kind = row->text("kind"_L1), .name = row->text("name"_L1)};
}

} // namespace sb::storage
