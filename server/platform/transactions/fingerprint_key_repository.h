// Tables fingerprint_keys and fingerprint_key_proofs. All servers that share a database compute
// fingerprints with the same key, which is wrapped by the KMS. The proof is used to verify that a
// key is the right one.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::storage {

struct WrappedKey
{
    QByteArray wrapped = {};
    QString kmsKeyId = {};
    /// The fingerprint key, encrypted with the data key in `wrapped`. Empty if that data key is
    /// itself the fingerprint key.
    QByteArray sealed = {};
    QByteArray nonce = {};
};

namespace fingerprint_keys {

[[nodiscard]] std::optional<WrappedKey> find(Transaction &tx);
/// Returns false if another server has already stored a key, in which case that key wins.
[[nodiscard]] bool insert(Transaction &tx, const WrappedKey &key);
/// Stores a rewrapped version of the same key. `before` is the wrapped data key that the caller
/// originally read. Returns false if another server has replaced it in the meantime.
[[nodiscard]] bool replace(Transaction &tx, const WrappedKey &key, const QByteArray &before);
[[nodiscard]] std::optional<QByteArray> findProof(Transaction &tx);
/// Stores the proof. Returns false if one already exists.
[[nodiscard]] bool insertProof(Transaction &tx, const QByteArray &proof);

} // namespace fingerprint_keys

} // namespace sb::storage
