#include "server/platform/transactions/idempotency_key_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

LockedKey idempotency_keys::lock(Transaction &tx, const IdempotencyKey &key, int waitMilliseconds)
{
    static const QString lockKey = uR"(
        SELECT fingerprint, status, answer, resource_id, entity_tag FROM sb_lock_idempotency_key(?, ?, ?, ?, ?))"_s;

    std::optional<Row> row;
    try {
        row = tx.queryRow(lockKey, {key.identity, key.method, key.path, key.key, waitMilliseconds});
    } catch (const StorageError &error) {
        if (error.sqlState() != "55P03"_L1)
            throw;
        return {.isTimeout = true};
    }
    if (!row)
        return {};
    return {.response = KeptResponse{.fingerprint = row->bytes("fingerprint"_L1),
                                     .status = static_cast<int>(row->integer("status"_L1)),
                                     .body = row->optionalText("answer"_L1),
                                     .resourceId = row->text("resource_id"_L1),
                                     .entityTag = row->text("entity_tag"_L1)}};
}

void idempotency_keys::keep(Transaction &tx, const IdempotencyKey &key,
                            const KeptResponse &response, int seconds)
{
    // Upsert, because an expired row with the same key may still exist.
    static const QString keepResponse = uR"(
        INSERT INTO idempotency_keys (identity, method, path, key, fingerprint, status, answer,
                                      resource_id, entity_tag, expires_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, now() + ? * interval '1 second')
        ON CONFLICT (identity, method, path, key) DO UPDATE SET
            fingerprint = excluded.fingerprint, status = excluded.status, answer = excluded.answer,
            resource_id = excluded.resource_id, entity_tag = excluded.entity_tag,
            expires_at = excluded.expires_at)"_s;

    tx.send(keepResponse,
            {key.identity, key.method, key.path, key.key, response.fingerprint, response.status,
             response.body, response.resourceId, response.entityTag, seconds});
}

} // namespace sb::storage
