// Checks CA certificates that users submit to replace the system's root certificates.
#pragma once

#include "shared/core/result.h"

#include <QByteArray>

namespace sb::crypto {

/// Fails with InvalidValue unless the text consists of X.509 certificates in PEM, at most 64 KiB. A
/// private key gets its own message, because sending one is a mistake that exposes it.
[[nodiscard]] core::Result<void> checkCaCertificates(const QByteArray &pem);

} // namespace sb::crypto
