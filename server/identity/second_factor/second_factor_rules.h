// Codes of a second factor as people type them, and what an authenticator app reads.
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>
#include <span>

#include <QString>

namespace sb::domain {

/// A person gets this many, for the case that the app is lost.
inline constexpr int recoveryCodeCount = 10;
/// Random bytes of one recovery code.
inline constexpr std::size_t recoveryCodeBytes = 10;

struct SecondFactorCode
{
    /// Otherwise it is a code of an authenticator app.
    bool isRecovery = false;
    /// Without spaces and dashes. Recovery codes are in capital letters.
    core::SecretBytes text = {};
};

/// Reads a code. Spaces, dashes and letter case do not matter. A recovery code may have O for 0,
/// and I or L for 1. Returns nullopt for a text that cannot be a code.
[[nodiscard]] std::optional<SecondFactorCode> secondFactorCodeFrom(const core::SecretBytes &typed);

/// Returns the recovery code that `random` stands for, as people see it: `7K3M-2PQX-W9FT-0HBD`.
[[nodiscard]] core::SecretBytes recoveryCodeOf(std::span<const unsigned char> random);

/// Returns the `otpauth:` URL that apps read from a QR code. `issuer` tells the entries of several
/// servers apart.
[[nodiscard]] core::SecretBytes otpauthUrl(const QString &issuer, const QString &email,
                                           const core::SecretBytes &secretText);

} // namespace sb::domain
