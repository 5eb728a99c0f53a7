#include "server/maintenance/stored_key_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

api::KeyCounts stored_keys::countWraps(Transaction &tx, const CurrentKey &key)
{
    static const QString count = uR"(
        SELECT count(*) FILTER (WHERE is_current) AS current, count(*) FILTER (WHERE NOT is_current) AS outdated
        FROM (SELECT w.kms_key_id = k.id AND substring(w.data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark
                     AS is_current
              FROM secret_wraps w, (VALUES (?::text, ?::bytea)) AS k (id, mark)
              WHERE w.shredded_at IS NULL) AS stored)"_s;
    return objectFrom<api::KeyCounts>(tx.queryRow(count, {key.keyId, key.mark}).value());
}

api::KeyCounts stored_keys::countTokens(Transaction &tx, const CurrentKey &key)
{
    static const QString count = uR"(
        SELECT count(*) FILTER (WHERE is_current) AS current, count(*) FILTER (WHERE NOT is_current) AS outdated
        FROM (SELECT e.token_kms_key_id = k.id
                     AND substring(e.token_data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark AS is_current
              FROM argocd_endpoints e, (VALUES (?::text, ?::bytea)) AS k (id, mark)
              WHERE e.deleted_at IS NULL) AS stored)"_s;
    return objectFrom<api::KeyCounts>(tx.queryRow(count, {key.keyId, key.mark}).value());
}

api::KeyCounts stored_keys::countSecondFactors(Transaction &tx, const CurrentKey &key)
{
    static const QString count = uR"(
        SELECT count(*) FILTER (WHERE is_current) AS current, count(*) FILTER (WHERE NOT is_current) AS outdated
        FROM (SELECT s.kms_key_id = k.id AND substring(s.data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark
                     AS is_current
              FROM totp_secrets s, (VALUES (?::text, ?::bytea)) AS k (id, mark)) AS stored)"_s;
    return objectFrom<api::KeyCounts>(tx.queryRow(count, {key.keyId, key.mark}).value());
}

api::KeyCounts stored_keys::countIssuedKeys(Transaction &tx, const CurrentKey &key)
{
    // For some issued data keys, the wrapping key wasn't recorded. They count as outdated.
    static const QString count = uR"(
        SELECT count(*) FILTER (WHERE is_current) AS current, count(*) FILTER (WHERE NOT is_current) AS outdated
        FROM (SELECT coalesce(kms_key_id = ? AND kms_mark = ?, false) AS is_current
              FROM issued_deks WHERE spent_at IS NULL AND expires_at > now()) AS issued)"_s;
    return objectFrom<api::KeyCounts>(tx.queryRow(count, {key.keyId, key.mark}).value());
}

QStringList stored_keys::listLocalKeyIds(Transaction &tx)
{
    static const QString listIds = uR"(
        SELECT id FROM (SELECT kms_key_id FROM secret_wraps WHERE shredded_at IS NULL
                        UNION SELECT token_kms_key_id FROM argocd_endpoints WHERE deleted_at IS NULL
                        UNION SELECT kms_key_id FROM totp_secrets) AS used (id)
        WHERE starts_with(id, 'local:') ORDER BY id)"_s;
    QStringList ids;
    for (const Row &row : tx.query(listIds))
        ids.append(row.text("id"_L1));
    return ids;
}

std::vector<domain::SecretWrap> stored_keys::nextWraps(Transaction &tx, const CurrentKey &key,
                                                       const QUuid &after, int limit)
{
    static const QString next = uR"(
        SELECT w.id, w.request_id, w.key_name, w.encrypted_value, w.nonce, w.data_key_ciphertext, w.kms_key_id
        FROM secret_wraps w, (VALUES (?::text, ?::bytea)) AS k (id, mark)
        WHERE w.shredded_at IS NULL AND w.id > ?::uuid
          AND NOT (w.kms_key_id = k.id AND substring(w.data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark)
        ORDER BY w.id LIMIT ?::integer)"_s;
    std::vector<domain::SecretWrap> wraps;
    const auto rows = tx.query(next, {key.keyId, key.mark, after, limit});
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back({.id = row.uuid("id"_L1),
                         .requestId = row.uuid("request_id"_L1),
                         .keyName = row.text("key_name"_L1),
                         .encryptedValue = row.bytes("encrypted_value"_L1),
                         .nonce = row.bytes("nonce"_L1),
                         .dataKeyCiphertext = row.bytes("data_key_ciphertext"_L1),
                         .kmsKeyId = row.text("kms_key_id"_L1)});
    return wraps;
}

std::vector<SealedTotpSecret> stored_keys::nextSecondFactors(Transaction &tx, const CurrentKey &key,
                                                             const QUuid &after, int limit)
{
    static const QString next = uR"(
        SELECT s.id, s.user_id, s.ciphertext, s.nonce, s.data_key_ciphertext, s.kms_key_id
        FROM totp_secrets s, (VALUES (?::text, ?::bytea)) AS k (id, mark)
        WHERE s.id > ?::uuid
          AND NOT (s.kms_key_id = k.id AND substring(s.data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark)
        ORDER BY s.id LIMIT ?::integer)"_s;
    std::vector<SealedTotpSecret> secrets;
    const auto rows = tx.query(next, {key.keyId, key.mark, after, limit});
    secrets.reserve(rows.size());
    for (const Row &row : rows)
        secrets.push_back({.id = row.uuid("id"_L1),
                           .userId = row.uuid("user_id"_L1),
                           .ciphertext = row.bytes("ciphertext"_L1),
                           .nonce = row.bytes("nonce"_L1),
                           .wrappedKey = row.bytes("data_key_ciphertext"_L1),
                           .kmsKeyId = row.text("kms_key_id"_L1)});
    return secrets;
}

std::vector<QUuid> stored_keys::outdatedTokens(Transaction &tx, const CurrentKey &key)
{
    static const QString outdated = uR"(
        SELECT e.id FROM argocd_endpoints e, (VALUES (?::text, ?::bytea)) AS k (id, mark)
        WHERE e.deleted_at IS NULL
          AND NOT (e.token_kms_key_id = k.id
                   AND substring(e.token_data_key_ciphertext FROM 1 FOR length(k.mark)) = k.mark)
        ORDER BY e.id)"_s;
    std::vector<QUuid> ids;
    const auto rows = tx.query(outdated, {key.keyId, key.mark});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

bool stored_keys::replaceWrap(Transaction &tx, const domain::SecretWrap &wrap,
                              const QByteArray &before)
{
    static const QString replace = uR"(
        UPDATE secret_wraps SET encrypted_value = ?, nonce = ?, data_key_ciphertext = ?, kms_key_id = ?
        WHERE id = (SELECT id FROM secret_wraps
                    WHERE id = ? AND data_key_ciphertext = ? AND encrypted_value IS NOT NULL
                    FOR UPDATE SKIP LOCKED))"_s;
    return tx.execute(replace, {wrap.encryptedValue, wrap.nonce, wrap.dataKeyCiphertext,
                                wrap.kmsKeyId, wrap.id, before}) == 1;
}

bool stored_keys::replaceSecondFactor(Transaction &tx, const SealedTotpSecret &secret,
                                      const QByteArray &before)
{
    static const QString replace = uR"(
        UPDATE totp_secrets SET ciphertext = ?, nonce = ?, data_key_ciphertext = ?, kms_key_id = ?
        WHERE id = (SELECT id FROM totp_secrets WHERE id = ? AND data_key_ciphertext = ? FOR UPDATE SKIP LOCKED))"_s;
    return tx.execute(replace, {secret.ciphertext, secret.nonce, secret.wrappedKey, secret.kmsKeyId,
                                secret.id, before}) == 1;
}

bool stored_keys::replaceToken(Transaction &tx, const QUuid &endpointId, const SealedToken &token,
                               const QByteArray &before)
{
    static const QString replace = uR"(
        UPDATE argocd_endpoints
        SET token_ciphertext = ?, token_nonce = ?, token_data_key_ciphertext = ?, token_kms_key_id = ?
        WHERE id = (SELECT id FROM argocd_endpoints
                    WHERE id = ? AND token_data_key_ciphertext = ? AND deleted_at IS NULL
                    FOR UPDATE SKIP LOCKED))"_s;
    return tx.execute(replace, {token.ciphertext, token.nonce, token.wrappedKey, token.kmsKeyId,
                                endpointId, before}) == 1;
}

} // namespace sb::storage
