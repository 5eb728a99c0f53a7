// Certificates with chosen dates, for tests of the value checks. Users must link OpenSSL::Crypto.
#pragma once

#include <ctime>
#include <memory>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <QByteArray>

namespace sb::test {

struct SampleCertificate
{
    /// In seconds since 1970.
    qint64 notBefore = 0;
    qint64 notAfter = 0;
    bool isCa = false;
    /// The size of a comment that makes the certificate larger.
    int padding = 0;
};

/// Returns a self-signed certificate as PEM.
inline QByteArray pemOf(const SampleCertificate &sample)
{
    static const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free);
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(X509_new(), X509_free);
    const auto addExtension = [&](int id, const QByteArray &text) {
        X509_EXTENSION *extension = X509V3_EXT_conf_nid(nullptr, nullptr, id, text.constData());
        X509_add_ext(certificate.get(), extension, -1);
        X509_EXTENSION_free(extension);
    };
    X509_set_version(certificate.get(), X509_VERSION_3);
    X509_set_pubkey(certificate.get(), key.get());
    ASN1_TIME_set(X509_getm_notBefore(certificate.get()), sample.notBefore);
    ASN1_TIME_set(X509_getm_notAfter(certificate.get()), sample.notAfter);
    addExtension(NID_basic_constraints, sample.isCa ? "CA:TRUE" : "CA:FALSE");
    if (sample.padding > 0)
        addExtension(NID_netscape_comment, QByteArray(sample.padding, 'a'));
    const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new(BIO_s_mem()), BIO_free);
    if (X509_sign(certificate.get(), key.get(), nullptr) == 0 ||
        PEM_write_bio_X509(text.get(), certificate.get()) != 1)
        qFatal("cannot create a certificate");
    char *bytes = nullptr;
    const long size = BIO_get_mem_data(text.get(), &bytes);
    return {bytes, size};
}

/// Returns a certificate that expired on 2020-03-01.
inline QByteArray expiredCertificate()
{
    return pemOf({.notBefore = 1'551'441'600, .notAfter = 1'583'064'000});
}

} // namespace sb::test
