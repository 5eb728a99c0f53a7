#pragma once

#include <QByteArrayView>

namespace sb::crypto {

/// True if the private key matches the certificate. Both must be PEM, and the key must not have a
/// passphrase. If there are several certificates, only the first is checked. Returns false for
/// anything that isn't PEM.
[[nodiscard]] bool isKeyOfCertificate(QByteArrayView key, QByteArrayView certificate);

} // namespace sb::crypto
