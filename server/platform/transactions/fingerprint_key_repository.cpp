#include "server/platform/transactions/fingerprint_key_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<WrappedKey> fingerprint_keys::find(Transaction &tx)
{
    static const QString findKey =
        u"SELECT wrapped_key, kms_key_id, sealed_key, nonce FROM fingerprint_keys WHERE id = 1"_s;
    const auto row = tx.queryRow(findKey);
    if (!row)
        return std::nullopt;
    return WrappedKey{.wrapped = row->bytes("wrapped_key"_L1),
                      .kmsKeyId = row->text("kms_key_id"_L1),
                      .sealed = row->bytes("sealed_key"_L1),
                      .nonce = row->bytes("nonce"_L1)};
}

bool fingerprint_keys::insert(Transaction &tx, const WrappedKey &key)
{
    static const QString insertKey = uR"(
        INSERT INTO fingerprint_keys (id, wrapped_key, kms_key_id) VALUES (1, ?, ?)
        ON CONFLICT (id) DO NOTHING)"_s;
    return tx.execute(insertKey, {key.wrapped, key.kmsKeyId}) == 1;
}

bool fingerprint_keys::replace(Transaction &tx, const WrappedKey &key, const QByteArray &before)
{
    static const QString replaceKey = uR"(
        UPDATE fingerprint_keys SET wrapped_key = ?, kms_key_id = ?, sealed_key = ?, nonce = ?
        WHERE id = 1 AND wrapped_key = ?)"_s;
    return tx.execute(replaceKey, {key.wrapped, key.kmsKeyId, key.sealed, key.nonce, before}) == 1;
}

std::optional<QByteArray> fingerprint_keys::findProof(Transaction &tx)
{
    static const QString findProof = u"SELECT proof FROM fingerprint_key_proofs WHERE id = 1"_s;
    const auto row = tx.queryRow(findProof);
    return row ? std::optional(row->bytes("proof"_L1)) : std::nullopt;
}

bool fingerprint_keys::insertProof(Transaction &tx, const QByteArray &proof)
{
    static const QString insertProof = uR"(
        INSERT INTO fingerprint_key_proofs (id, proof) VALUES (1, ?) ON CONFLICT (id) DO NOTHING)"_s;
    return tx.execute(insertProof, {proof}) == 1;
}

} // namespace sb::storage
