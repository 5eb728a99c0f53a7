// Password hashes: Argon2id with three passes over 64 MiB, in libsodium's text format. Passwords
// are normalized, because keyboards produce some characters, such as “é”, as either one or two code
// points.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::crypto {

/// Returns `$argon2id$v=19$m=65536,t=3,p=1$…`. Throws std::bad_alloc if 64 MiB are not available.
[[nodiscard]] QString hashPassword(const core::SecretBytes &password);

/// Returns whether the password matches `hash`. For an empty `hash`, it checks a dummy hash and
/// returns false, so that an unknown account takes as long as an existing one (invariant S10).
[[nodiscard]] bool verifyPassword(const QString &hash, const core::SecretBytes &password);

} // namespace sb::crypto
