// The value checks for PEM text (RFC 7468). They never decode a private key.
#pragma once

#include "shared/checks/value_checks.h"

#include <QByteArrayView>

namespace sb::checks {

/// Looks for a block whose line breaks were lost or escaped. Only blocks at the start of a line
/// count, because `KEY="-----BEGIN …\n…"` is correct in a .env or YAML file.
void inspectPemLines(QByteArrayView text, CheckResult &result);

/// Records the validity period of the first certificate. Skips a certificate that is unreadable or
/// larger than 16 KiB. Also skips a bundle that starts with a CA, because trust stores often
/// include expired roots.
void inspectCertificate(QByteArrayView text, CheckResult &result);

} // namespace sb::checks
