#include "shared/crypto/sha256.h"

#include <openssl/evp.h>
#include <openssl/sha.h>
#include <sodium.h>
#include <stdexcept>

namespace sb::crypto {

namespace {

std::span<const unsigned char> spanOf(QByteArrayView bytes)
{
    return {reinterpret_cast<const unsigned char *>(bytes.data()),
            static_cast<std::size_t>(bytes.size())};
}

/// Cached, because looking up the algorithm takes longer than hashing a token with it.
const EVP_MD *algorithm()
{
    static const EVP_MD *const found = EVP_MD_fetch(nullptr, "SHA256", nullptr);
    return found;
}

} // namespace

QByteArray sha256(std::span<const unsigned char> bytes)
{
    QByteArray digest(SHA256_DIGEST_LENGTH, Qt::Uninitialized);
    if (EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char *>(digest.data()),
                   nullptr, algorithm(), nullptr) != 1)
        throw std::runtime_error("OpenSSL refused SHA-256");
    return digest;
}

QByteArray sha256(const QByteArray &bytes)
{
    return sha256(spanOf(bytes));
}

QByteArray hmacSha256(std::span<const unsigned char> key, QByteArrayView message)
{
    QByteArray digest(SHA256_DIGEST_LENGTH, Qt::Uninitialized);
    // An empty key is valid, but libsodium requires a non-null pointer.
    static const unsigned char none = 0;
    // We use libsodium because every API call is authenticated with this function, and OpenSSL's
    // HMAC takes several times as long to set up.
    crypto_auth_hmacsha256_state state;
    crypto_auth_hmacsha256_init(&state, key.empty() ? &none : key.data(), key.size());
    crypto_auth_hmacsha256_update(&state, spanOf(message).data(), spanOf(message).size());
    crypto_auth_hmacsha256_final(&state, reinterpret_cast<unsigned char *>(digest.data()));
    sodium_memzero(&state, sizeof state);
    return digest;
}

} // namespace sb::crypto
