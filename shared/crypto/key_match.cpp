#include "shared/crypto/key_match.h"

#include <memory>
#include <openssl/pem.h>
#include <openssl/x509.h>

namespace sb::crypto {

namespace {

using Source = std::unique_ptr<BIO, decltype(&BIO_free)>;

Source sourceOf(QByteArrayView pem)
{
    return {BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), &BIO_free};
}

/// Prevents a passphrase prompt for encrypted keys.
int noPassphrase(char *, int, int, void *)
{
    return -1;
}

} // namespace

bool isKeyOfCertificate(QByteArrayView key, QByteArrayView certificate)
{
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> readKey(
        PEM_read_bio_PrivateKey(sourceOf(key).get(), nullptr, noPassphrase, nullptr),
        &EVP_PKEY_free);
    const std::unique_ptr<X509, decltype(&X509_free)> leaf(
        PEM_read_bio_X509(sourceOf(certificate).get(), nullptr, noPassphrase, nullptr), &X509_free);
    return readKey && leaf && X509_check_private_key(leaf.get(), readKey.get()) == 1;
}

} // namespace sb::crypto
