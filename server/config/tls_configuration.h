// TLS settings of the listener, loaded from files: certificate chain, key, and issuers of the
// agents' certificates.
#pragma once

#include "server/config/server_config.h"
#include "shared/core/result.h"

#include <QDateTime>
#include <QSslConfiguration>
#include <QString>

namespace sb::config {

struct LoadedTls
{
    /// TLS 1.2 and 1.3 with forward secrecy and authenticated ciphers only, ALPN `http/1.1`, no
    /// renegotiation.
    QSslConfiguration configuration = {};
    QDateTime notAfter = {};
};

/// Returns InvalidValue if a file is unreadable or has the wrong content, if the certificate isn't
/// valid at `now`, or if the key doesn't match it. Returns Forbidden if other users can read the
/// key. The message names the file and what to change.
[[nodiscard]] core::Result<LoadedTls>
loadTls(const TlsSettings &files, const QDateTime &now = QDateTime::currentDateTimeUtc());

} // namespace sb::config
