#include "server/audit/named_object_repository.h"

#include "server/platform/database/id_array.h"
#include "server/projects/secret_name_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

domain::NamedObjects named_objects::find(Transaction &tx, const QSet<QUuid> &ids, NameRights rights)
{
    static const QString withWanted = u"WITH wanted (id) AS (SELECT unnest(?::uuid[])) "_s;
    // These names need no permission check. The audit trail and the access report already show the
    // names of all users, agents and SCIM tokens, and anyone with an unscoped grant may list the
    // other objects.
    static const QString findNames = withWanted + uR"(
        SELECT id, 'user' AS kind, display_name AS name, email AS address FROM users WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'agent', name, '' FROM agents WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'scim_token', name, '' FROM scim_tokens WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'role', name, '' FROM roles WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'workflow', name, '' FROM workflow_definitions WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'policy', name, '' FROM policy_rules WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'project', name, '' FROM projects WHERE id = ANY (ARRAY(TABLE wanted))
        UNION ALL SELECT id, 'argocd_endpoint', name, '' FROM argocd_endpoints WHERE id = ANY (ARRAY(TABLE wanted)) AND deleted_at IS NULL
        UNION ALL SELECT e.id, 'environment', p.name || '/' || e.name, ''
                  FROM environments e JOIN projects p ON p.id = e.project_id WHERE e.id = ANY (ARRAY(TABLE wanted)))"_s;
    // A wrap's or job's request is taken from its own row rather than from the event's correlation
    // ID, which the caller can choose.
    static const QString findSecrets =
        withWanted + u"SELECT found.*, "_s + secret_names::column(u"found.store_id"_s) + uR"(
        FROM (SELECT part.*, jsonb_build_object('request_type', r.type, 'deletes_secret', r.deletes_secret,
                                                'restores_secret', r.restores_secret) AS request,
                     r.target_provider_type AS provider_type, r.cluster_name, r.kv_mount, r.effective_ref, r.store_id
              FROM (SELECT id, 'request' AS kind, '' AS key_name, id AS request_id FROM wanted
                    UNION ALL SELECT id, 'wrap', key_name, request_id FROM secret_wraps WHERE id = ANY (ARRAY(TABLE wanted))
                    UNION ALL SELECT id, 'job', '', request_id FROM sync_jobs WHERE id = ANY (ARRAY(TABLE wanted))) part
              CROSS JOIN LATERAL (SELECT * FROM access_requests WHERE id = part.request_id OFFSET 0) r
              WHERE ?::boolean
              UNION ALL
              SELECT id, 'secret', '', NULL, '{}', provider_type, nullif(cluster_name, ''), nullif(kv_mount, ''), secret_ref, store_id
              FROM secrets WHERE id = ANY (ARRAY(TABLE wanted)) AND ?::boolean) found)"_s;

    const QString wanted = arrayOf(ids);
    domain::NamedObjects found;
    for (const auto result = tx.query(findNames, {wanted}); const Row &row : result)
        found.insert(row.uuid("id"_L1), {.kind = row.text("kind"_L1),
                                         .name = row.text("name"_L1),
                                         .address = row.text("address"_L1)});
    const auto rows = tx.query(findSecrets, {wanted, rights.requests, rights.secrets});
    const api::SecretNames names = secret_names::from(rows);
    for (const Row &row : rows)
        found.insert(row.uuid("id"_L1),
                     {.kind = row.text("kind"_L1),
                      .name = secret_names::ofRequest(names, row),
                      .keyName = row.text("key_name"_L1),
                      .requestId = row.optionalUuid("request_id"_L1).value_or(QUuid()),
                      .request = row.jsonObject("request"_L1)});
    return found;
}

} // namespace sb::storage
