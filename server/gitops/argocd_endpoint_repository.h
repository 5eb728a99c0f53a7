// Queries for the `argocd_endpoints` table. Deleted endpoints keep their rows, but lose their
// tokens.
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

/// Returns false if a live endpoint already has this name. Ignores the timestamps, health and
/// revision in `endpoint`.
[[nodiscard]] bool insert(Transaction &tx, const api::ArgocdEndpoint &endpoint,
                          const SealedToken &token);
/// Returns the endpoint, even if it was deleted.
[[nodiscard]] std::optional<api::ArgocdEndpoint> find(Transaction &tx, const QUuid &id);
/// Like find(), but locks the row.
[[nodiscard]] std::optional<api::ArgocdEndpoint> findForUpdate(Transaction &tx, const QUuid &id);
/// Prevents deletion until the transaction ends. Returns false if the endpoint is not live.
[[nodiscard]] bool lockLive(Transaction &tx, const QUuid &id);
/// Lists live endpoints by name. The cursor identifies the last row of the previous page.
[[nodiscard]] domain::Page<api::ArgocdEndpoint> list(Transaction &tx,
                                                     const domain::PageRequest &page);
/// Returns nullopt for a deleted endpoint.
[[nodiscard]] std::optional<SealedToken> findToken(Transaction &tx, const QUuid &id);

/// Enables or disables the endpoint, and increments its revision.
void setEnabled(Transaction &tx, const QUuid &id, bool enabled);
/// Marks the endpoint as deleted and removes its token.
void remove(Transaction &tx, const QUuid &id);
/// Stores the result of the last call. `error` is empty on success. Ignores deleted endpoints.
void recordHealth(Transaction &tx, const QUuid &id, const QString &error);

} // namespace argocd_endpoints

} // namespace sb::storage
