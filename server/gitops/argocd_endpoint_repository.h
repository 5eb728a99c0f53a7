// Table argocd_endpoints. Rows of deleted endpoints remain, without their token.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/argocd.h"

#include <optional>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// Token in its encrypted form.
struct SealedToken
{
    QByteArray ciphertext = {};
    QByteArray nonce = {};
    QByteArray wrappedKey = {};
    QString kmsKeyId = {};
};

namespace argocd_endpoints {

/// Returns false if a live endpoint has the name. Ignores times, health and revision of
/// `endpoint`.
[[nodiscard]] bool insert(Transaction &tx, const api::ArgocdEndpoint &endpoint,
                          const SealedToken &token);
/// Also returns deleted endpoints.
[[nodiscard]] std::optional<api::ArgocdEndpoint> find(Transaction &tx, const QUuid &id);
/// Also returns deleted endpoints. Locks the row.
[[nodiscard]] std::optional<api::ArgocdEndpoint> findForUpdate(Transaction &tx, const QUuid &id);
/// Prevents deletion until the transaction ends. Returns false if the endpoint is not live.
[[nodiscard]] bool lockLive(Transaction &tx, const QUuid &id);
/// Lists live endpoints by name. The cursor identifies the last row of the previous page.
[[nodiscard]] domain::Page<api::ArgocdEndpoint> list(Transaction &tx,
                                                     const domain::PageRequest &page);
/// Returns nullopt for a deleted endpoint.
[[nodiscard]] std::optional<SealedToken> findToken(Transaction &tx, const QUuid &id);

/// Increases the revision.
void setEnabled(Transaction &tx, const QUuid &id, bool enabled);
/// Marks the endpoint as deleted and removes its token.
void remove(Transaction &tx, const QUuid &id);
/// Stores the result of the last call. `error` is empty on success. Ignores deleted endpoints.
void recordHealth(Transaction &tx, const QUuid &id, const QString &error);

} // namespace argocd_endpoints

} // namespace sb::storage
