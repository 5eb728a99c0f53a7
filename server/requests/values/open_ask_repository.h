// Table open_asks: the values that requests are still waiting for, and their links.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"

namespace sb::storage {

namespace open_asks {

/// Adds the missing values of a new request.
void insert(Transaction &tx, const api::AccessRequest &request);
/// Returns the values that pending requests need from this user, oldest first.
[[nodiscard]] std::vector<api::WantedValue> listFor(Transaction &tx, const QUuid &userId);
/// Returns the value that the link asks for. Returns nullopt if the link is unknown, used, replaced
/// or expired, or its request has ended.
[[nodiscard]] std::optional<api::WantedValue> findByLink(Transaction &tx,
                                                         const QByteArray &linkHash);
/// Replaces the link for a key and returns the new link's expiry. Returns nullopt unless the
/// request is waiting for that key to be entered through a link. The caller must lock the request.
[[nodiscard]] std::optional<core::Timestamp> setLink(Transaction &tx, const QUuid &requestId,
                                                     const QString &keyName,
                                                     const QByteArray &linkHash, qint64 seconds);
/// Marks a key as no longer awaited, if its value was requested from this user or through this
/// link. Returns false if it wasn't, or if another caller got there first. The caller must lock the
/// request.
[[nodiscard]] bool take(Transaction &tx, const QUuid &requestId, const QString &keyName,
                        const QUuid &userId, const QByteArray &linkHash);
/// Revokes a user's active links and returns how many there were. The caller must lock the user's
/// open requests.
[[nodiscard]] int endLinksOf(Transaction &tx, const QUuid &requesterId);
/// Stores the request's `askedValues`.
void noteEntered(Transaction &tx, const api::AccessRequest &request);
/// Queues the “needs approval” notifications that were skipped when the request was submitted.
void notifyApprovers(Transaction &tx, const QUuid &requestId);

} // namespace open_asks

} // namespace sb::storage
