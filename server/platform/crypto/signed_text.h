// Verifies tokens signed by an identity provider: compact JWS (RFC 7515) with a key set (RFC 7517).
#pragma once

#include "shared/core/result.h"

#include <QByteArray>
#include <QJsonObject>

namespace sb::crypto {

/// Verifies the signature and returns the signed JSON object. `keys` is the provider's key set as
/// JSON.
///
/// Accepts only RS256, PS256, ES256 and EdDSA with Ed25519, and only keys that are intended for the
/// algorithm. Fails with NotFound if the set has no suitable key with the token's key ID, and with
/// InvalidValue for any other error. The messages are for an administrator and never quote the
/// token.
[[nodiscard]] core::Result<QJsonObject> verifySigned(QByteArrayView text, const QByteArray &keys);

/// Returns whether the key set contains a key that `verifySigned` could use.
[[nodiscard]] bool hasUsableKey(const QJsonObject &keys);

/// Returns the JSON object without verifying it. Only use it to choose the keys for `verifySigned`.
[[nodiscard]] core::Result<QJsonObject> unverifiedContent(QByteArrayView text);

} // namespace sb::crypto
