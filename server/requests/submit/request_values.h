// What is the same for the new values of a request, whoever enters them.
#pragma once

#include "server/platform/crypto/kms.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "server/requests/values/secret_wrap.h"

namespace sb::services {

/// The Retry-After for a value without room.
inline constexpr int secondsUntilRoom = 60;

/// Encrypts a value for its key and request. Returns Unavailable when the KMS is.
[[nodiscard]] core::Result<domain::SecretWrap> sealValue(crypto::Kms &kms, const QUuid &requestId,
                                                         const QString &keyName,
                                                         const core::SecretBytes &value);

/// Limits what one requester stores to 64 MiB, so that nobody can fill the database for all.
[[nodiscard]] bool hasRoomFor(storage::Transaction &tx, const QUuid &requesterId, qint64 bytes);

[[nodiscard]] AuditEvent wrapCreated(const domain::SecretWrap &wrap, qint64 ttlSeconds);

/// For a request whose workflow needs no approver.
[[nodiscard]] AuditEvent approvedWithoutVotes(const QUuid &requestId);

} // namespace sb::services
