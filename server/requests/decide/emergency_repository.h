// Table emergencies. For a change, the caller must have locked the request.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/emergency.h"

#include <optional>

namespace sb::storage {

/// SQL column for a row `r` of access_requests. Other requests cost nothing here.
inline const QString emergencyColumn =
    QStringLiteral("CASE WHEN r.is_emergency THEN sb_emergency(r, 8) END AS emergency");

[[nodiscard]] std::optional<api::Emergency> emergencyFrom(const Row &row);

namespace emergencies {

/// Records the emergency, after which the request needs no votes. Approve it in the same
/// transaction. Returns false if the user may not (sb_may_use_emergency).
[[nodiscard]] bool insert(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                          const QString &reason);
/// Queues a message for everyone who may vote, and for the workflow's channels that people read.
/// For these recipients, it replaces the usual approval message.
void notify(Transaction &tx, const QUuid &requestId);
/// Returns whether the user can approve an undo of the request in an emergency, or has done so.
[[nodiscard]] bool isConcernedWithUndo(Transaction &tx, const QUuid &requestId,
                                       const QUuid &userId);
/// Returns false if the user may not (sb_may_review).
[[nodiscard]] bool closeReview(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                               const QString &comment);

} // namespace emergencies

} // namespace sb::storage
