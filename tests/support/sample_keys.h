// Fresh private keys and their certificates. Users must link OpenSSL::Crypto.
#pragma once

#include <memory>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <QByteArray>

namespace sb::test {

class SampleKey
{
public:
    enum class Usage { Leaf, Ca, SelfSignedServer };

    explicit SampleKey(EVP_PKEY *owned = EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"))
        : m_key(owned, EVP_PKEY_free)
    {}

    /// PKCS #8. The passphrase is only used with a `cipher`.
    [[nodiscard]] QByteArray pem(const EVP_CIPHER *cipher = nullptr) const
    {
        return written([&](BIO *text) {
            return PEM_write_bio_PKCS8PrivateKey(text, m_key.get(), cipher, "pass", 4, nullptr,
                                                 nullptr);
        });
    }

    /// The algorithm's own format, such as `RSA PRIVATE KEY`.
    [[nodiscard]] QByteArray traditionalPem(const EVP_CIPHER *cipher = nullptr) const
    {
        return written([&](BIO *text) {
            return PEM_write_bio_PrivateKey_traditional(
                text, m_key.get(), cipher, reinterpret_cast<const unsigned char *>("pass"), 4,
                nullptr, nullptr);
        });
    }

    /// Valid from 1970 to 2099.
    [[nodiscard]] QByteArray certificate(Usage usage = Usage::Leaf) const
    {
        static const SampleKey issuer;
        const std::unique_ptr<X509, decltype(&X509_free)> made(X509_new(), X509_free);
        const auto addExtension = [&](int id, const char *text) {
            X509_EXTENSION *extension = X509V3_EXT_conf_nid(nullptr, nullptr, id, text);
            X509_add_ext(made.get(), extension, -1);
            X509_EXTENSION_free(extension);
        };
        X509_set_version(made.get(), X509_VERSION_3);
        X509_set_pubkey(made.get(), m_key.get());
        ASN1_TIME_set(X509_getm_notBefore(made.get()), 0);
        ASN1_TIME_set(X509_getm_notAfter(made.get()), 4'100'000'000);
        addExtension(NID_basic_constraints, usage == Usage::Leaf ? "CA:FALSE" : "CA:TRUE");
        if (usage == Usage::SelfSignedServer)
            addExtension(NID_subject_alt_name, "DNS:example.org");
        X509_sign(made.get(), issuer.m_key.get(), EVP_sha256());
        return written([&](BIO *text) { return PEM_write_bio_X509(text, made.get()); });
    }

private:
    template <typename Write> static QByteArray written(Write write)
    {
        const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new(BIO_s_mem()), BIO_free);
        if (write(text.get()) != 1)
            qFatal("cannot write a PEM block");
        char *bytes = nullptr;
        const long size = BIO_get_mem_data(text.get(), &bytes);
        return {bytes, size};
    }

    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> m_key;
};

} // namespace sb::test
