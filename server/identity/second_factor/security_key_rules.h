// What a browser tells about a page that used a security key (WebAuthn level 2, client data).
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

class QUrl;

namespace sb::domain {

enum class KeyUse { Create, LogIn };

/// Returns the origin of an address as browsers write it: without path and usual port.
[[nodiscard]] QString originOf(const QUrl &address);

/// Returns the challenge that the page gave to the key. Returns nullopt for malformed data, another
/// use, or a page of another origin.
[[nodiscard]] std::optional<QByteArray> challengeIn(const QByteArray &clientData, KeyUse use,
                                                    const QString &origin);

} // namespace sb::domain
