// Keeps new values out of a request's reason, which approvers and auditors can read.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::checks {

/// Fails with InvalidValue at `/justification` if the reason contains the value. Ignores values
/// that could appear in any sentence: those under 8 bytes, and single words of fewer than 16
/// letters.
///
/// The server checks each request. The requests of a set share one reason, so a client must check
/// all their values before it sends the first.
[[nodiscard]] core::Result<void> checkReason(const QString &reason, const core::SecretBytes &value);

} // namespace sb::checks
