#include "tests/support/fakes/token_signer.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rsa.h>

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;

Key keyOf(EVP_PKEY *made)
{
    if (!made)
        qFatal("OpenSSL makes no key");
    return {made, EVP_PKEY_free};
}

/// Three primes are found much faster than two, and the public key looks the same.
Key rsaKey()
{
    const std::unique_ptr<EVP_PKEY_CTX, decltype(&EVP_PKEY_CTX_free)> context(
        EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr), EVP_PKEY_CTX_free);
    EVP_PKEY *made = nullptr;
    if (context && EVP_PKEY_keygen_init(context.get()) == 1 &&
        EVP_PKEY_CTX_set_rsa_keygen_bits(context.get(), 2048) == 1 &&
        EVP_PKEY_CTX_set_rsa_keygen_primes(context.get(), 3) == 1)
        EVP_PKEY_keygen(context.get(), &made);
    return keyOf(made);
}

QByteArray encoded(const QByteArray &bytes)
{
    return bytes.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
}

QByteArray encoded(const QJsonObject &object)
{
    return encoded(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

/// Returns a number of the public key as unsigned bytes, filled up to `size`.
QString number(const Key &key, const char *name, int size = 0)
{
    BIGNUM *value = nullptr;
    if (EVP_PKEY_get_bn_param(key.get(), name, &value) != 1)
        qFatal("the key has no %s", name);
    QByteArray bytes(std::max(size, BN_num_bytes(value)), '\0');
    BN_bn2binpad(value, reinterpret_cast<unsigned char *>(bytes.data()),
                 static_cast<int>(bytes.size()));
    BN_free(value);
    return QString::fromLatin1(encoded(bytes));
}

QByteArray signature(const Key &key, const QByteArray &text, bool isPss)
{
    const bool isEd = EVP_PKEY_is_a(key.get(), "ED25519") == 1;
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free);
    EVP_PKEY_CTX *options = nullptr;
    EVP_DigestSignInit(context.get(), &options, isEd ? nullptr : EVP_sha256(), nullptr, key.get());
    if (isPss) {
        EVP_PKEY_CTX_set_rsa_padding(options, RSA_PKCS1_PSS_PADDING);
        EVP_PKEY_CTX_set_rsa_pss_saltlen(options, RSA_PSS_SALTLEN_DIGEST);
    }
    const auto *bytes = reinterpret_cast<const unsigned char *>(text.constData());
    const auto size = static_cast<std::size_t>(text.size());
    std::size_t length = 0;
    EVP_DigestSign(context.get(), nullptr, &length, bytes, size);
    QByteArray made(static_cast<qsizetype>(length), '\0');
    if (EVP_DigestSign(context.get(), reinterpret_cast<unsigned char *>(made.data()), &length,
                       bytes, size) != 1)
        qFatal("OpenSSL does not sign");
    made.truncate(static_cast<qsizetype>(length));
    return made;
}

/// JWS has the two numbers one after the other (RFC 7518, section 3.4), OpenSSL has them in DER.
QByteArray withoutDer(const QByteArray &der)
{
    const auto *at = reinterpret_cast<const unsigned char *>(der.constData());
    const std::unique_ptr<ECDSA_SIG, decltype(&ECDSA_SIG_free)> parsed(
        d2i_ECDSA_SIG(nullptr, &at, der.size()), ECDSA_SIG_free);
    QByteArray raw(64, '\0');
    auto *out = reinterpret_cast<unsigned char *>(raw.data());
    BN_bn2binpad(ECDSA_SIG_get0_r(parsed.get()), out, 32);
    BN_bn2binpad(ECDSA_SIG_get0_s(parsed.get()), out + 32, 32);
    return raw;
}

} // namespace

struct TokenSigner::Keys
{
    Key rsa = rsaKey();
    Key ec = keyOf(EVP_EC_gen("P-256"));
    Key ed = keyOf(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
};

TokenSigner::TokenSigner(const QString &id) : m_id(id), m_keys(std::make_unique<Keys>())
{}

TokenSigner::~TokenSigner() = default;

QByteArray TokenSigner::keySet() const
{
    const auto named = [this](const QString &algorithm, QJsonObject key) {
        key.insert(u"kid"_s, m_id + u'-' + algorithm);
        key.insert(u"alg"_s, algorithm);
        key.insert(u"use"_s, u"sig"_s);
        return key;
    };
    const QJsonObject rsa{{u"kty"_s, u"RSA"_s},
                          {u"n"_s, number(m_keys->rsa, OSSL_PKEY_PARAM_RSA_N)},
                          {u"e"_s, number(m_keys->rsa, OSSL_PKEY_PARAM_RSA_E)}};
    const QJsonObject ec{{u"kty"_s, u"EC"_s},
                         {u"crv"_s, u"P-256"_s},
                         {u"x"_s, number(m_keys->ec, OSSL_PKEY_PARAM_EC_PUB_X, 32)},
                         {u"y"_s, number(m_keys->ec, OSSL_PKEY_PARAM_EC_PUB_Y, 32)}};
    QByteArray point(32, '\0');
    std::size_t size = 32;
    EVP_PKEY_get_raw_public_key(m_keys->ed.get(), reinterpret_cast<unsigned char *>(point.data()),
                                &size);
    const QJsonObject ed{{u"kty"_s, u"OKP"_s},
                         {u"crv"_s, u"Ed25519"_s},
                         {u"x"_s, QString::fromLatin1(encoded(point))}};
    const QJsonArray all{named(u"RS256"_s, rsa), named(u"PS256"_s, rsa), named(u"ES256"_s, ec),
                         named(u"EdDSA"_s, ed)};
    return QJsonDocument(QJsonObject{{u"keys"_s, all}}).toJson(QJsonDocument::Compact);
}

QByteArray TokenSigner::sign(const QJsonObject &claims, const QString &algorithm,
                             const QJsonObject &header) const
{
    QJsonObject wholeHeader{
        {u"alg"_s, algorithm}, {u"typ"_s, u"JWT"_s}, {u"kid"_s, m_id + u'-' + algorithm}};
    for (auto each = header.begin(); each != header.end(); ++each) {
        wholeHeader.remove(each.key());
        if (!each.value().isNull())
            wholeHeader.insert(each.key(), each.value());
    }
    const QByteArray text = encoded(wholeHeader) + '.' + encoded(claims);
    if (algorithm == "none"_L1)
        return text + '.';
    if (algorithm == "HS256"_L1) {
        const QByteArray secret = keySet();
        QByteArray code(EVP_MAX_MD_SIZE, '\0');
        unsigned length = 0;
        HMAC(EVP_sha256(), secret.constData(), static_cast<int>(secret.size()),
             reinterpret_cast<const unsigned char *>(text.constData()),
             static_cast<std::size_t>(text.size()), reinterpret_cast<unsigned char *>(code.data()),
             &length);
        return text + '.' + encoded(code.first(static_cast<qsizetype>(length)));
    }
    if (algorithm == "ES256"_L1)
        return text + '.' + encoded(withoutDer(signature(m_keys->ec, text, false)));
    if (algorithm == "EdDSA"_L1)
        return text + '.' + encoded(signature(m_keys->ed, text, false));
    return text + '.' + encoded(signature(m_keys->rsa, text, algorithm == "PS256"_L1));
}

} // namespace sb::test
