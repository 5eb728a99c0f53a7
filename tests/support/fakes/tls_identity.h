// Creates a server's key and self-signed certificate with openssl.
#pragma once

#include <QByteArray>
#include <QSslConfiguration>
#include <QString>

namespace sb::test {

struct TlsIdentity
{
    QSslConfiguration configuration = {};
    /// Also the root certificate, because it is self-signed.
    QByteArray certificatePem = {};
};

/// `host` is the name in the certificate. An error ends the test program.
[[nodiscard]] TlsIdentity makeTlsIdentity(const QString &host);

} // namespace sb::test
