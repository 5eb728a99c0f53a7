#include "server/platform/crypto/agent_secret.h"

#include "shared/core/base64_text.h"
#include "shared/crypto/sha256.h"

#include <span>

namespace sb::crypto {

namespace {

constexpr std::size_t secretBytes = 32;
constexpr qsizetype secretCharacters = 43;
constexpr char tokenPrefix[] = "sbt_";
constexpr char scimTokenPrefix[] = "sbs_";

QByteArray drawText(RandomSource &random)
{
    const core::SecretBytes drawn = random.bytes(secretBytes);
    return core::toBase64Url(QByteArrayView(drawn.data(), static_cast<qsizetype>(drawn.size())));
}

core::SecretBytes drawToken(const char *prefix, RandomSource &random)
{
    QByteArray drawn = drawText(random);
    QByteArray token = prefix + drawn;
    core::wipe(drawn);
    return core::SecretBytes::takeFrom(token);
}

/// Avoids a QByteArray, which would leave a copy of the credential on the heap.
std::span<const unsigned char> spanOf(QByteArrayView text)
{
    return {reinterpret_cast<const unsigned char *>(text.data()),
            static_cast<std::size_t>(text.size())};
}

bool isToken(const QByteArray &prefix, QByteArrayView bearer)
{
    return bearer.startsWith(prefix) && bearer.size() == prefix.size() + secretCharacters;
}

} // namespace

core::SecretBytes makeAgentSecret(RandomSource &random)
{
    QByteArray text = drawText(random);
    return core::SecretBytes::takeFrom(text);
}

QByteArray hashAgentSecret(const core::SecretBytes &secret)
{
    return sha256(secret.span());
}

QByteArray hashAgentSecret(QByteArrayView secret)
{
    return sha256(spanOf(secret));
}

core::SecretBytes makeEnrollmentToken(RandomSource &random)
{
    return drawToken("sbe_", random);
}

core::SecretBytes makeApiToken(RandomSource &random)
{
    return drawToken(tokenPrefix, random);
}

QByteArray hashApiToken(QByteArrayView token)
{
    return sha256(spanOf(token));
}

bool isApiToken(QByteArrayView bearer)
{
    return isToken(tokenPrefix, bearer);
}

core::SecretBytes makeScimToken(RandomSource &random)
{
    return drawToken(scimTokenPrefix, random);
}

bool isScimToken(QByteArrayView bearer)
{
    return isToken(scimTokenPrefix, bearer);
}

} // namespace sb::crypto
