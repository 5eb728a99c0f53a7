// Compares a correction's private key or certificate with the rest of its set.
#pragma once

#include "server/requests/submit/request_submission.h"

namespace sb::services {

/// Returns whether a correction's only value makes a private key and a certificate in its set
/// mismatch. The caller must be allowed to correct the request. Call this before the transaction,
/// because it decrypts the other members' values. Returns Unavailable if the KMS is unavailable.
[[nodiscard]] core::Result<bool> mismatchesRestOfSet(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                                                     const domain::CallContext &call,
                                                     const QUuid &correctedId,
                                                     const core::SecretBytes &value);

} // namespace sb::services
