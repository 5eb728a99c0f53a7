// Encrypts, limits and audits the new values of a request, no matter who enters them.
#pragma once

#include "server/platform/crypto/storage_envelope.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "server/requests/values/secret_wrap.h"
#include "shared/api/access_request.h"

#include <chrono>
#include <span>

namespace sb::services {

struct Submission;
struct SubmittedValue;
class ValueChecker;

/// The Retry-After value to send when `hasRoomFor` returns false.
inline constexpr int secondsUntilRoom = 60;

/// Much longer than comparing a key with a certificate takes. The caller may not know the stored
/// values, and shouldn't learn from the call's duration whether one is a key or a certificate.
inline constexpr std::chrono::milliseconds paddedKeyMatchTime{100};

/// Encrypts a value for its key and request. Returns Unavailable when the KMS is unavailable.
[[nodiscard]] core::Result<domain::SecretWrap> sealValue(crypto::WrapSealer &sealer,
                                                         const QUuid &requestId,
                                                         const QString &keyName,
                                                         const core::SecretBytes &value);

/// Decrypts a wrap that was loaded with its ciphertext. Fails like crypto::openFromStorage.
[[nodiscard]] core::Result<core::SecretBytes> openValue(crypto::WrapOpener &opener,
                                                        const domain::SecretWrap &wrap);

/// If `submission.refusesProblems` is set, returns PreconditionFailed for values that look like
/// mistakes. Kept values aren't checked, because the caller may not know them.
/// `isMismatchedInSet` means that the value is a key that doesn't match its set's certificate.
[[nodiscard]] core::Result<void> refuseProblemValues(const ValueChecker &checker,
                                                     const Submission &submission,
                                                     bool isMismatchedInSet = false);

/// Records in the wraps' check results whether the change's private key matches its certificate,
/// replacing the verdict that a kept value had in the corrected request. `wraps` holds the kept
/// values, followed by the entered ones.
void recordKeyMatch(const ValueChecker &checker, std::span<domain::SecretWrap> wraps,
                    std::span<const SubmittedValue> kept, const Submission &submission);

/// Marks a wrap whose private key or certificate doesn't match its counterpart in another request
/// of its set. The value must have been checked.
void recordMismatchInSet(const ValueChecker &checker, domain::SecretWrap &wrap,
                         const core::SecretBytes &value);

/// Limits each requester to 64 MiB of stored values, so that nobody can fill the database. New
/// values totaling 64 KiB or less are always accepted.
[[nodiscard]] bool hasRoomFor(storage::Transaction &tx, const QUuid &requesterId, qint64 bytes);
/// Like `hasRoomFor`, for a submission. Returns RateLimited.
[[nodiscard]] core::Result<void> checkRoomFor(storage::Transaction &tx, const QUuid &requesterId,
                                              qint64 bytes);
/// Returns how much the request's values count toward that limit.
[[nodiscard]] qint64 countedBytesOf(const api::AccessRequest &request,
                                    const std::vector<domain::SecretWrap> &wraps);

[[nodiscard]] AuditEvent wrapCreated(const domain::SecretWrap &wrap, qint64 ttlSeconds);

/// Returns the `request.approve` event for a request whose workflow needs no approver.
[[nodiscard]] AuditEvent approvedWithoutVotes(const api::AccessRequest &request);

} // namespace sb::services
