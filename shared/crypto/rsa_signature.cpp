#include "shared/crypto/rsa_signature.h"

#include <memory>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

namespace sb::crypto {

std::optional<QByteArray> rs256Signature(const core::SecretBytes &pem, QByteArrayView text)
{
    if (pem.isEmpty())
        return std::nullopt;
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(
        BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free);
    const auto withoutPrompt = [](char *, int, int, void *) { return -1; };
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        PEM_read_bio_PrivateKey(source.get(), nullptr, withoutPrompt, nullptr), &EVP_PKEY_free);
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          &EVP_MD_CTX_free);
    QByteArray signature(key ? EVP_PKEY_get_size(key.get()) : 0, '\0');
    auto size = static_cast<std::size_t>(signature.size());
    if (key && context && EVP_PKEY_is_a(key.get(), "RSA") == 1 &&
        EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) == 1 &&
        EVP_DigestSign(context.get(), reinterpret_cast<unsigned char *>(signature.data()), &size,
                       reinterpret_cast<const unsigned char *>(text.data()),
                       static_cast<std::size_t>(text.size())) == 1)
        return signature;
    // Clear the error, or the next TLS call in this thread would report it as its own.
    ERR_clear_error();
    return std::nullopt;
}

} // namespace sb::crypto
