// Parses and formats second-factor codes, and builds the URL that an authenticator app reads.
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>
#include <span>

#include <QString>

namespace sb::domain {

/// How many recovery codes a person gets, in case they lose their app.
inline constexpr int recoveryCodeCount = 10;
/// Random bytes of one recovery code.
inline constexpr std::size_t recoveryCodeBytes = 10;

struct SecondFactorCode
{
    /// True for a recovery code, false for a code from an authenticator app.
    bool isRecovery = false;
    /// Without spaces and dashes. Recovery codes are in capital letters.
    core::SecretBytes text = {};
};

/// Parses a code, ignoring spaces, dashes and case. In a recovery code, O is accepted for 0, and I
/// or L for 1. Returns nullopt if the input can't be a code.
[[nodiscard]] std::optional<SecondFactorCode> secondFactorCodeFrom(const core::SecretBytes &typed);

/// Formats `random` as a recovery code, such as `7K3M-2PQX-W9FT-0HBD`.
[[nodiscard]] core::SecretBytes recoveryCodeOf(std::span<const unsigned char> random);

/// Returns the `otpauth:` URL that apps read from a QR code. `issuer` distinguishes the entries for
/// different servers.
[[nodiscard]] core::SecretBytes otpauthUrl(const QString &issuer, const QString &email,
                                           const core::SecretBytes &secretText);

} // namespace sb::domain
