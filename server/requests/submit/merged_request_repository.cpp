#include "server/requests/submit/merged_request_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<QUuid> merged_requests::list(Transaction &tx, const QUuid &storeId)
{
    static const QString listRequests = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.store_id = ? AND r.status IN ('pending', 'approved')
          AND (SELECT j.status = 'queued' AND NOT j.handed_out FROM sync_jobs j WHERE j.id = r.job_id) IS NOT FALSE
        ORDER BY r.created_at)"_s;

    std::vector<QUuid> found;
    const auto rows = tx.query(listRequests, {storeId});
    found.reserve(rows.size());
    for (const Row &row : rows)
        found.push_back(row.uuid("id"_L1));
    return found;
}

void merged_requests::save(Transaction &tx, const domain::AccessRequest &request)
{
    static const QString savePlace = uR"(
        WITH placed AS (
            UPDATE access_requests SET kv_mount = ?, is_default_mount = ?, secret_id = ? WHERE id = ?
            RETURNING job_id, cluster_name, kv_mount, secret_id)
        UPDATE sync_jobs j
        SET secret_id = r.secret_id, scope_cluster = r.cluster_name,
            agent_scope = j.agent_scope || jsonb_strip_nulls(jsonb_build_object('cluster_name', r.cluster_name)),
            payload = CASE WHEN r.kv_mount IS NULL THEN j.payload
                           ELSE jsonb_set(j.payload, '{target_provider_config,kvMount}', to_jsonb(r.kv_mount)) END
        FROM placed r WHERE j.id = r.job_id)"_s;

    tx.execute(savePlace, {request.kvMount, request.isDefaultMount, request.secretId, request.id});
}

} // namespace sb::storage
