// Table emergencies. The caller must lock the request before making a change.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/emergency.h"

#include <optional>

namespace sb::storage {

/// SQL column for a row `r` of access_requests. Adds no cost for non-emergency requests.
inline const QString emergencyColumn =
    QStringLiteral("CASE WHEN r.is_emergency THEN sb_emergency(r, 8) END AS emergency");

[[nodiscard]] std::optional<api::Emergency> emergencyFrom(const Row &row);

namespace emergencies {

/// Records the emergency, after which the request needs no votes. Approve it in the same
/// transaction. Returns false if the user is not allowed to (sb_may_use_emergency).
[[nodiscard]] bool insert(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                          const QString &reason);
/// Queues a notification for every eligible voter and for the workflow's human-facing channels. For
/// these recipients, it replaces the usual approval notification.
void notify(Transaction &tx, const QUuid &requestId);
/// Returns whether the user can give, or has given, emergency approval to an undo of the request.
[[nodiscard]] bool isConcernedWithUndo(Transaction &tx, const QUuid &requestId,
                                       const QUuid &userId);
/// Returns false if the user is not allowed to close the review (sb_may_review).
[[nodiscard]] bool closeReview(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                               const QString &comment);

} // namespace emergencies

} // namespace sb::storage
