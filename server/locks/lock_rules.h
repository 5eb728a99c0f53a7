// Checks that let the server reject requests for locked secrets early. The agent doesn't rely on
// any of them.
#pragma once

#include "shared/api/access_request.h"
#include "shared/lock/lock_file.h"

namespace sb::domain {

/// The text that replaces an order when its justification is removed. This placeholder can't be
/// signed or executed.
inline constexpr QStringView removedOrder = u"removed";

/// Returns the people who have a key in `file` that they don't have in `other`.
[[nodiscard]] QStringList peopleWithOtherKeys(const lock::LockFile &file,
                                              const lock::LockFile &other);

/// Returns the error for a call without a signature. Set `hasValues` if the call contained
/// plaintext values.
[[nodiscard]] core::Error signatureRequired(bool hasValues = false);

/// Returns Conflict if the workflow needs fewer approvals than the lock file, because the request
/// would then be approved before the agent accepts its order.
[[nodiscard]] core::Result<void> checkEnoughApprovals(int ofWorkflow, int ofLock);

/// Shortens a lifetime of `seconds` so that it doesn't outlast the request's order. The lifetime
/// starts now, or at the request's `notBefore` time if that's later.
[[nodiscard]] qint64 secondsWithinOrder(const api::AccessRequest &request, qint64 seconds,
                                        core::Timestamp now);

/// Returns how many bytes sealing adds to each of the request's stored values.
[[nodiscard]] std::size_t sealBytesOf(const api::AccessRequest &request);

} // namespace sb::domain
