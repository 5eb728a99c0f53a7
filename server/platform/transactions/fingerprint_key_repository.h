// Tables fingerprint_keys and fingerprint_key_proofs. All servers of a database compute
// fingerprints with the same key, which the KMS wraps. The proof identifies the right key.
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
    /// The key, encrypted with the wrapped data key. Empty if the data key itself is the key.
    QByteArray sealed = {};
    QByteArray nonce = {};
};

namespace fingerprint_keys {

[[nodiscard]] std::optional<WrappedKey> find(Transaction &tx);
/// Returns false if another server has stored a key before. That key is the valid one.
[[nodiscard]] bool insert(Transaction &tx, const WrappedKey &key);
/// Stores the same key in a newly wrapped form. `before` is the wrapped data key that it was
/// read with. Returns false if another server has replaced it since.
[[nodiscard]] bool replace(Transaction &tx, const WrappedKey &key, const QByteArray &before);
[[nodiscard]] std::optional<QByteArray> findProof(Transaction &tx);
/// Returns false if a proof exists.
[[nodiscard]] bool insertProof(Transaction &tx, const QByteArray &proof);

} // namespace fingerprint_keys

} // namespace sb::storage
