// The value checks for PEM text (RFC 7468).
#pragma once

#include "shared/checks/value_checks.h"

#include <span>

#include <QByteArrayView>

namespace sb::checks {

/// Looks for a block whose line breaks were lost or escaped. Only blocks at the start of a line
/// count, because `KEY="-----BEGIN …\n…"` is correct in a .env or YAML file.
void inspectPemLines(QByteArrayView text, CheckResult &result);

/// Reads every block, compares private keys with the certificates, and records the period in which
/// all certificates are valid. Records no period for several CAs without another certificate,
/// because trust stores often include expired roots. In a configuration file, it only reads
/// the first certificate.
void inspectPemBlocks(QByteArrayView text, CheckResult &result);

/// If exactly one of a change's values is a leaf certificate or its chain, and exactly one is a
/// private key, returns the key's index if it matches none of the certificates.
[[nodiscard]] std::optional<std::size_t>
findMismatchedKey(std::span<const core::SecretBytes *const> values);

/// Describes the value that findMismatchedKey() found.
[[nodiscard]] api::ValueFinding mismatchedKeyFinding(const QString &keyName);

} // namespace sb::checks
