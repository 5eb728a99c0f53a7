#include "server/identity/roles/workflow_ability_repository.h"

#include "server/identity/roles/access_sentences.h"
#include "server/platform/database/json_text.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

QHash<QUuid, WorkflowAbilities> workflowAbilitiesOf(Transaction &tx, const QSet<QUuid> &roleIds)
{
    static const QString listUses = uR"(
        SELECT r.id, r.permissions,
               jsonb_agg(DISTINCT w.name ORDER BY w.name) FILTER (WHERE named.is_emergency) AS emergency_workflows,
               jsonb_agg(DISTINCT w.name ORDER BY w.name) FILTER (WHERE NOT named.is_emergency) AS approver_workflows
        FROM workflow_definitions w
        CROSS JOIN LATERAL (VALUES (w.emergency_role_id, true), (w.approver_role_id, false)
                            UNION ALL SELECT (jsonb_path_query(w.further_groups, '$[*].role_id') #>> '{}')::uuid, false) AS named (role_id, is_emergency)
        JOIN roles r ON r.id = named.role_id
        WHERE w.enabled AND w.min_approvers > 0 AND r.id IN (SELECT jsonb_array_elements_text(?::jsonb)::uuid)
        GROUP BY r.id)"_s;

    QStringList ids;
    for (const QUuid &id : roleIds)
        ids.append(core::toText(id));
    QHash<QUuid, WorkflowAbilities> abilities;
    if (ids.isEmpty())
        return abilities;
    for (const auto rows = tx.query(listUses, {jsonText(ids)}); const Row &row : rows) {
        const domain::RoleInWorkflows role{.permissions = row.textList("permissions"_L1),
                                           .inEmergency = row.textList("emergency_workflows"_L1),
                                           .asApprover = row.textList("approver_workflows"_L1)};
        abilities.insert(row.uuid("id"_L1), {.text = domain::workflowAbilityText(role),
                                             .isEmergencyRole = !role.inEmergency.isEmpty()});
    }
    return abilities;
}

} // namespace sb::storage
