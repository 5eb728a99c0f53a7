#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>

namespace sb::domain {

/// Clients ask for Strong when a person chooses their own password. Scripts get Any.
enum class PasswordStrength { Any, Strong };

/// Checks a new password in UTF-8: at least 12 characters, at most 1,024 bytes, and not the e-mail
/// address in any case. A strong one must also be hard to guess. Fails with 422 invalid_value at
/// `pointer`. The message never contains the password.
core::Result<void> checkPassword(const core::SecretBytes &password, const QString &email,
                                 const QString &pointer,
                                 PasswordStrength strength = PasswordStrength::Any);

} // namespace sb::domain
