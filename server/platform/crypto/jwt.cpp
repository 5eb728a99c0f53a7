#include "server/platform/crypto/jwt.h"

#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/core/base64_text.h"
#include "shared/crypto/constant_time.h"
#include "shared/crypto/sha256.h"

#include <algorithm>

namespace sb::crypto {

using namespace Qt::StringLiterals;
using core::failure;

namespace {

constexpr char header[] = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9";
const QString issuer = u"secrets-bridge"_s;
constexpr std::size_t minSecretLength = 32;
constexpr std::int64_t clockSkewSeconds = 60;
/// The server never issues tokens longer than this.
constexpr qsizetype maxTokenLength = 4096;

core::Failure invalid(const QString &why)
{
    return failure(
        core::Error{.code = core::ErrorCode::Unauthenticated,
                    .message = u"Your login or API token is invalid, has expired or was revoked."_s,
                    .internal = why});
}

QByteArray signatureOf(const core::SecretBytes &secret, QByteArrayView signedPart)
{
    return core::toBase64Url(hmacSha256(secret.span(), signedPart));
}

/// Adds the missing `=` padding.
core::SecretBytes padded(const core::SecretBytes &text)
{
    core::SecretBytes whole((text.size() + 3) / 4 * 4);
    std::fill(std::copy(text.span().begin(), text.span().end(), whole.span().begin()),
              whole.span().end(), static_cast<unsigned char>('='));
    return whole;
}

core::Result<JwtClaims> claimsFrom(QByteArrayView payload)
{
    const auto document = codec::JsonDocument::parseObject(payload);
    if (!document)
        return invalid(u"the payload is not a JSON object"_s);
    codec::ObjectReader reader(document->root(), codec::Strictness::Lenient);
    const QString iss = reader.requiredText(u"iss");
    JwtClaims claims{.subject = reader.requiredUuid(u"sub"),
                     .issuedAt = reader.requiredInteger(u"iat"),
                     .expiresAt = reader.requiredInteger(u"exp"),
                     .email = reader.text(u"email").value_or(QString()),
                     .name = reader.text(u"name").value_or(QString()),
                     .sessionId = reader.uuid(u"jti")};
    if (!reader.finish() || iss != issuer)
        return invalid(u"a claim is missing or unexpected"_s);
    return claims;
}

} // namespace

core::Result<core::SecretBytes> jwtSecretFrom(const core::SecretBytes &configured)
{
    if (auto decoded = core::bytesFromBase64(padded(configured).view());
        decoded && decoded->size() >= minSecretLength)
        return std::move(*decoded);
    if (configured.size() < minSecretLength)
        return failure(core::ErrorCode::InvalidValue,
                       u"must be at least %1 bytes, as text or base64"_s.arg(minSecretLength));
    return configured.clone();
}

Jwt::Jwt(core::SecretBytes secret, std::optional<core::SecretBytes> previous)
    : m_secret(std::move(secret)), m_previous(std::move(previous))
{}

QByteArray Jwt::issue(const JwtClaims &claims) const
{
    codec::JsonWriter json;
    json.beginObject()
        .field(u"iss", issuer)
        .field(u"sub", claims.subject)
        .field(u"iat", claims.issuedAt)
        .field(u"exp", claims.expiresAt)
        .fieldIfPresent(u"email", claims.email)
        .fieldIfPresent(u"name", claims.name)
        .fieldIfPresent(u"jti", claims.sessionId)
        .endObject();
    const QByteArray signedPart = QByteArray(header) + '.' + core::toBase64Url(json.take());
    return signedPart + '.' + signatureOf(m_secret, signedPart);
}

core::Result<JwtClaims> Jwt::verify(QByteArrayView token, core::Timestamp now) const
{
    if (token.size() > maxTokenLength)
        return invalid(u"too long"_s);
    const QByteArrayView prefix(header);
    if (!token.startsWith(prefix) || token.size() <= prefix.size() || token[prefix.size()] != '.')
        return invalid(u"unexpected header"_s);
    const qsizetype lastDot = token.lastIndexOf('.');
    if (lastDot <= prefix.size())
        return invalid(u"not three parts"_s);
    const QByteArrayView signedPart = token.first(lastDot);
    const QByteArrayView signature = token.sliced(lastDot + 1);
    const bool isOurs =
        equalInConstantTime(signatureOf(m_secret, signedPart), signature) ||
        (m_previous && equalInConstantTime(signatureOf(*m_previous, signedPart), signature));
    if (!isOurs)
        return invalid(u"invalid signature"_s);

    // The claims aren't secret, so we skip locked memory, which costs two system calls.
    const QByteArray encoded = signedPart.sliced(prefix.size() + 1).toByteArray();
    const auto payload = QByteArray::fromBase64Encoding(
        encoded, QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    // RFC 7515, section 2: the encoding has no padding.
    if (!payload || encoded.contains('='))
        return invalid(u"the payload is not valid base64url"_s);
    auto claims = claimsFrom(*payload);
    if (!claims)
        return claims;
    if (now.seconds() > claims->expiresAt)
        return invalid(u"expired"_s);
    if (claims->issuedAt > now.seconds() + clockSkewSeconds)
        return invalid(u"issued in the future"_s);
    return claims;
}

} // namespace sb::crypto
