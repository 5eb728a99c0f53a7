#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QString>
#include <QStringList>

namespace sb::domain {

/// Determines who may log in with a password.
struct PasswordLogins
{
    /// False if only emergency accounts may (SB_PASSWORD_LOGIN).
    bool isOn = true;
    bool hasProvider = false;
    /// Normalized email addresses of the accounts that always may (SB_PASSWORD_LOGIN_USERS).
    QStringList emergencyUsers = {};

    /// A linked account must go through the identity provider, which knows whether its owner has
    /// left.
    [[nodiscard]] bool allow(const QString &email, bool isLinked) const
    {
        return emergencyUsers.contains(email) || (isOn && !(hasProvider && isLinked));
    }
};

/// Validates a new UTF-8 password. It must have at least 12 characters and at most 1,024 bytes,
/// must not equal the email address (ignoring case), and must be hard to guess. Fails with 422
/// invalid_value at `pointer`. The message never contains the password.
core::Result<void> checkPassword(const core::SecretBytes &password, const QString &email,
                                 const QString &pointer);

} // namespace sb::domain
