// Password hashes: Argon2id with three passes over 64 MiB, in libsodium's text format. Keyboards
// write some characters, such as “é”, as one or as two code points. Both are the same password.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::crypto {

/// Returns `$argon2id$v=19$m=65536,t=3,p=1$…`. Throws std::bad_alloc if 64 MiB are not available.
[[nodiscard]] QString hashPassword(const core::SecretBytes &password);

/// Returns false for an empty `hash`, but first checks the password against a dummy hash. So an
/// unknown account takes as long as an existing one (invariant S10).
[[nodiscard]] bool verifyPassword(const QString &hash, const core::SecretBytes &password);

} // namespace sb::crypto
