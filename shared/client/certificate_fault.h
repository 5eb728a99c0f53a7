// Explains to users why a server's certificate was rejected.
#pragma once

#include <QList>
#include <QSslError>
#include <QString>

namespace sb::client {

/// The names of this program's settings that can fix the error. A name is empty if the program has
/// no such setting.
struct TlsSettingNames
{
    QString authorities = {};
    QString serverName = {};
};

/// Returns the text that follows `the certificate of https://host`, covering the issuer, names,
/// expiry date and the setting to change. Text from the certificate is untrusted, so it's
/// truncated.
[[nodiscard]] QString certificateFault(const QSslCertificate &shown, const QList<QSslError> &errors,
                                       const TlsSettingNames &settings);

} // namespace sb::client
