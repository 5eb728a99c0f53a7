// Queries the data that is encrypted with the key service's data keys, in order to re-encrypt it
// under the current key. A row is outdated if its data key was wrapped by a different key, or by a
// different version of the current key.
#pragma once

#include "server/gitops/argocd_endpoint_repository.h"
#include "server/identity/second_factor/second_factor_repository.h"
#include "server/platform/database/transaction.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/kms.h"

#include <vector>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::storage {

struct CurrentKey
{
    QString keyId = {};
    /// Common prefix of all data keys wrapped with this version of the key. Empty if `keyId`
    /// already identifies the version.
    QByteArray mark = {};
};

namespace stored_keys {

/// Counts the wraps that still have their value.
[[nodiscard]] api::KeyCounts countWraps(Transaction &tx, const CurrentKey &key);
/// Counts the tokens of Argo CD endpoints that haven't been deleted.
[[nodiscard]] api::KeyCounts countTokens(Transaction &tx, const CurrentKey &key);
/// Counts the secrets of authenticator apps.
[[nodiscard]] api::KeyCounts countSecondFactors(Transaction &tx, const CurrentKey &key);
/// Counts the data keys that agents have received and may still use.
[[nodiscard]] api::KeyCounts countIssuedKeys(Transaction &tx, const CurrentKey &key);
/// Returns the IDs of the master keys (`local:…`) that wraps, tokens and second factors need.
[[nodiscard]] QStringList listLocalKeyIds(Transaction &tx);
/// Returns the next `limit` outdated wraps after `after`, ordered by ID. The rows are not locked.
[[nodiscard]] std::vector<domain::SecretWrap> nextWraps(Transaction &tx, const CurrentKey &key,
                                                        const QUuid &after, int limit);
/// Like nextWraps(), but for the secrets of authenticator apps.
[[nodiscard]] std::vector<SealedTotpSecret>
nextSecondFactors(Transaction &tx, const CurrentKey &key, const QUuid &after, int limit);
/// Lists the endpoints with an outdated token, excluding deleted ones.
[[nodiscard]] std::vector<QUuid> outdatedTokens(Transaction &tx, const CurrentKey &key);
/// Stores the same value under another data key. `wrap` holds the new ciphertext, and `before` is
/// the wrapped data key that the row had when it was read. Returns false without waiting if another
/// transaction has changed or locked the wrap.
[[nodiscard]] bool replaceWrap(Transaction &tx, const domain::SecretWrap &wrap,
                               const QByteArray &before);
/// Like replaceWrap(), but for the secret of an authenticator app.
[[nodiscard]] bool replaceSecondFactor(Transaction &tx, const SealedTotpSecret &secret,
                                       const QByteArray &before);
/// Like replaceWrap(), but for an endpoint's token. This doesn't count as an edit, so the revision
/// stays the same.
[[nodiscard]] bool replaceToken(Transaction &tx, const QUuid &endpointId, const SealedToken &token,
                                const QByteArray &before);

} // namespace stored_keys

} // namespace sb::storage
