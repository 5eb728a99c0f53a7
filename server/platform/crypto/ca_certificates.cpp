#include "server/platform/crypto/ca_certificates.h"

#include <memory>
#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

namespace sb::crypto {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

constexpr qsizetype largestPem = 64 * 1024;
constexpr char blockBegin[] = "-----BEGIN ";

struct BioDeleter
{
    void operator()(BIO *bio) const { BIO_free(bio); }
};

struct CertificateDeleter
{
    void operator()(X509 *certificate) const { X509_free(certificate); }
};

/// Without this callback, OpenSSL would wait for a passphrase on the server's terminal or standard
/// input if a block claims to be encrypted.
int refusePassphrase(char *, int, int, void *)
{
    return -1;
}

/// Returns the number of certificates that can be parsed in sequence.
qsizetype readableCertificates(const QByteArray &pem)
{
    const std::unique_ptr<BIO, BioDeleter> source(
        BIO_new_mem_buf(pem.constData(), static_cast<int>(pem.size())));
    qsizetype count = 0;
    if (!source)
        return count;
    for (;;) {
        const std::unique_ptr<X509, CertificateDeleter> certificate(
            PEM_read_bio_X509(source.get(), nullptr, refusePassphrase, nullptr));
        if (!certificate)
            break;
        ++count;
    }
    // OpenSSL reports the end of the text as an error.
    ERR_clear_error();
    return count;
}

} // namespace

core::Result<void> checkCaCertificates(const QByteArray &pem)
{
    if (pem.size() > largestPem)
        return failure(ErrorCode::InvalidValue, u"must be at most 64 KiB"_s);
    if (pem.contains("PRIVATE KEY-----"))
        return failure(ErrorCode::InvalidValue,
                       u"contains a private key; send only certificates"_s);
    const qsizetype blocks = pem.count(blockBegin);
    if (blocks == 0 || readableCertificates(pem) != blocks)
        return failure(ErrorCode::InvalidValue, u"must be X.509 certificates in PEM format"_s);
    return {};
}

} // namespace sb::crypto
