// Checks what a browser reports about the page that used a security key (client data in WebAuthn
// Level 2).
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

class QUrl;

namespace sb::domain {

enum class KeyUse { Create, LogIn };

/// Returns a URL's origin as browsers serialize it, without the path or a default port.
[[nodiscard]] QString originOf(const QUrl &address);

/// Returns the challenge that the page passed to the key. Returns nullopt if the data is malformed,
/// is for a different `use`, or comes from another origin.
[[nodiscard]] std::optional<QByteArray> challengeIn(const QByteArray &clientData, KeyUse use,
                                                    const QString &origin);

} // namespace sb::domain
