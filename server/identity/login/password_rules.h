#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::domain {

/// Clients ask for `Strong` when a person chooses their own password. `Any` applies to scripts.
enum class PasswordStrength { Any, Strong };

/// Validates a new UTF-8 password. It must have at least 12 characters and at most 1,024 bytes, and
/// must not equal the email address (ignoring case). A strong password must also be hard to guess.
/// Fails with 422 invalid_value at `pointer`. The message never contains the password.
core::Result<void> checkPassword(const core::SecretBytes &password, const QString &email,
                                 const QString &pointer,
                                 PasswordStrength strength = PasswordStrength::Any);

} // namespace sb::domain
