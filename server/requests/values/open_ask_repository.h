// Table open_asks: the values that requests still wait for, and their links.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/access_request.h"

namespace sb::storage {

namespace open_asks {

/// Adds the missing values of a new request.
void insert(Transaction &tx, const api::AccessRequest &request);
/// Returns what pending requests want from this user, oldest first.
[[nodiscard]] std::vector<api::WantedValue> listFor(Transaction &tx, const QUuid &userId);
/// Returns nothing if the link is unknown, used, replaced or expired, or its request has ended.
[[nodiscard]] std::optional<api::WantedValue> findByLink(Transaction &tx,
                                                         const QByteArray &linkHash);
/// Replaces the link of a key, and returns when the new one expires. Returns nothing unless the
/// request waits for that key from a link. The caller must lock the request.
[[nodiscard]] std::optional<core::Timestamp> setLink(Transaction &tx, const QUuid &requestId,
                                                     const QString &keyName,
                                                     const QByteArray &linkHash, qint64 seconds);
/// Ends the wait for a key, if it is for this user or for this link. Returns false otherwise,
/// also to the second of two callers. The caller must lock the request.
[[nodiscard]] bool take(Transaction &tx, const QUuid &requestId, const QString &keyName,
                        const QUuid &userId, const QByteArray &linkHash);
/// Ends the links of a user that still work, and returns their number. The caller must lock
/// the user's open requests.
[[nodiscard]] int endLinksOf(Transaction &tx, const QUuid &requesterId);
/// Stores the request's `askedValues`.
void noteEntered(Transaction &tx, const api::AccessRequest &request);
/// Queues the messages that the request needs approval, which were left out at its submission.
void notifyApprovers(Transaction &tx, const QUuid &requestId);

} // namespace open_asks

} // namespace sb::storage
