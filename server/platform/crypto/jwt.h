// Login tokens: JWTs signed with HS256. The header must match byte for byte and has no `kid`.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::crypto {

struct JwtClaims
{
    QUuid subject = {};
    std::int64_t issuedAt = 0;
    std::int64_t expiresAt = 0;
    QString email = {};
    QString name = {};
    /// The login session (claim `jti`).
    std::optional<QUuid> sessionId = {};

    bool operator==(const JwtClaims &) const = default;
};

/// Decodes SB_JWT_SECRET. The text is treated as base64, with or without padding, if it decodes to
/// at least 32 bytes and its spare bits are zero. Otherwise, the text itself is the secret. Fails
/// with InvalidValue if the secret is shorter than 32 bytes.
[[nodiscard]] core::Result<core::SecretBytes> jwtSecretFrom(const core::SecretBytes &configured);

class Jwt
{
public:
    /// Tokens signed with `previous` stay valid while the secret is being replaced.
    explicit Jwt(core::SecretBytes secret, std::optional<core::SecretBytes> previous = {});

    [[nodiscard]] QByteArray issue(const JwtClaims &claims) const;
    /// Fails with Unauthenticated unless the server issued the token and it is valid at `now`.
    /// `exp` must not have passed. `iat` may be at most 60 s in the future.
    [[nodiscard]] core::Result<JwtClaims> verify(QByteArrayView token, core::Timestamp now) const;

private:
    core::SecretBytes m_secret;
    std::optional<core::SecretBytes> m_previous;
};

} // namespace sb::crypto
