#include "server/requests/submit/placement_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<QUuid> placements::list(Transaction &tx)
{
    static const QString listRequests = uR"(
        SELECT r.id
        FROM access_requests r CROSS JOIN LATERAL (
            SELECT coalesce((SELECT s.store_id FROM secrets s WHERE s.id = r.secret_id), sb_store_called(r.target_provider_type, r.cluster_name))
                AS store_id OFFSET 0) AS found
        WHERE r.store_id IS NULL AND r.status IN ('pending', 'approved')
          AND r.target_provider_type IN (SELECT provider_type FROM stores WHERE NOT is_forgotten)
          AND (found.store_id IS NOT NULL OR r.cluster_name IS NULL)
          AND (SELECT j.status FROM sync_jobs j WHERE j.id = r.job_id) IS DISTINCT FROM 'claimed'
        ORDER BY r.created_at)"_s;

    std::vector<QUuid> found;
    for (const Row &row : tx.query(listRequests))
        found.push_back(row.uuid("id"_L1));
    return found;
}

std::optional<QUuid> placements::findStoreOfSecret(Transaction &tx,
                                                   const domain::AccessRequest &request)
{
    static const QString findStore =
        u"SELECT (SELECT store_id FROM secrets WHERE id = ?) AS store_id"_s;

    return tx.queryRow(findStore, {request.secretId}).value().optionalUuid("store_id"_L1);
}

void placements::save(Transaction &tx, const domain::AccessRequest &request)
{
    static const QString savePlace = uR"(
        WITH placed AS (
            UPDATE access_requests SET store_id = ?, cluster_name = ?, kv_mount = ?, is_default_mount = ?, secret_id = ? WHERE id = ?
            RETURNING job_id, store_id, cluster_name, kv_mount, secret_id)
        UPDATE sync_jobs j
        SET store_id = r.store_id, secret_id = r.secret_id, scope_cluster = r.cluster_name,
            agent_scope = j.agent_scope || jsonb_strip_nulls(jsonb_build_object('cluster_name', r.cluster_name)),
            payload = CASE WHEN r.kv_mount IS NULL THEN j.payload
                           ELSE jsonb_set(j.payload, '{target_provider_config,kvMount}', to_jsonb(r.kv_mount)) END
        FROM placed r WHERE j.id = r.job_id)"_s;

    tx.execute(savePlace, {request.storeId, request.clusterName, request.kvMount,
                           request.isDefaultMount, request.secretId, request.id});
}

} // namespace sb::storage
