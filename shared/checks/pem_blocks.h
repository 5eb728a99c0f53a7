// The value checks for PEM text (RFC 7468).
#pragma once

#include "shared/checks/value_checks.h"

#include <span>

#include <QByteArrayView>

namespace sb::checks {

/// These continue the numbers of Trait. Never change them, because the server stores them.
namespace pem_trait {
inline constexpr Trait cutOff{15};
inline constexpr Trait unreadable{16};
inline constexpr Trait partlyChecked{17};
/// The result's `notAfter` comes from a CA in the chain.
inline constexpr Trait caExpiresFirst{18};
inline constexpr Trait keyMismatch{19};
/// Unlike all other traits, this depends on the change's other values. See findMismatchedKey().
inline constexpr Trait keyMismatchInChange{20};
} // namespace pem_trait

/// Looks for a block whose line breaks were lost or escaped. Only blocks at the start of a line
/// count, because `KEY="-----BEGIN …\n…"` is correct in a .env or YAML file.
void inspectPemLines(QByteArrayView text, CheckResult &result);

/// Reads every block, compares private keys with the certificates, and records the period in which
/// all certificates are valid. Records no period for several CAs without another certificate,
/// because trust stores often include expired roots. Skips blocks inside a configuration file.
void inspectPemBlocks(QByteArrayView text, CheckResult &result);

/// If exactly one of a change's values is a leaf certificate or its chain, and exactly one is a
/// private key, returns the key's index if it matches none of the certificates.
[[nodiscard]] std::optional<std::size_t>
findMismatchedKey(std::span<const core::SecretBytes *const> values);

/// Describes the value that findMismatchedKey() found.
[[nodiscard]] api::ValueFinding mismatchedKeyFinding(const QString &keyName);

} // namespace sb::checks
