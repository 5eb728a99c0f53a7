// Connection settings of one server: name, address, trusted certificates and kind of environment.
#pragma once

#include "shared/core/result.h"

#include <QByteArray>
#include <QString>
#include <QUrl>

namespace sb::console {

enum class EnvironmentKind { Production, Staging, Development, Other };

struct ConnectionProfile
{
    /// Generated once, never displayed.
    QString id = {};
    QString name = {};
    QUrl server = {};
    EnvironmentKind environment = EnvironmentKind::Other;
    /// A PEM file to use instead of the system's root certificates. If empty, the system's are
    /// used.
    QString caFile = {};
    /// SHA-256 of the server's certificate (DER) in 64 lower-case hexadecimal digits, or empty. If
    /// set, any other certificate is rejected, even one with a valid signature.
    QString pinnedCertificate = {};
    /// Allows plain http to another machine. The network can then read passwords, tokens and
    /// values.
    bool allowsPlainHttp = false;
    /// Last account that signed in.
    QString email = {};
    /// Keeps the login in the system's keychain.
    bool isLoginRemembered = false;

    bool operator==(const ConnectionProfile &) const = default;

    [[nodiscard]] QString title() const { return name.isEmpty() ? server.host() : name; }
};

/// Parses a typed address: `broker.example.org`, `http://127.0.0.1:8080`. The default scheme is
/// https. Returns InvalidValue with the reason for an invalid address.
[[nodiscard]] core::Result<QUrl> serverFrom(const QString &text);

/// Returns `production`, `staging`, `development` or `other`.
[[nodiscard]] QString environmentKindName(EnvironmentKind kind);
[[nodiscard]] EnvironmentKind environmentKindFromName(const QString &name);

} // namespace sb::console
