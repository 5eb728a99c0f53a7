#include "tests/support/fakes/soft_security_key.h"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>

#include <QCryptographicHash>
#include <QUuid>
#include <QtEndian>

namespace sb::test {

namespace {

constexpr qsizetype coordinateSize = 32;
constexpr std::size_t rsaBits = 2048;

QByteArray member(const char *name, const QByteArray &bytes)
{
    return QByteArray("\"") + name + "\":\"" + bytes.toBase64() + '"';
}

unsigned char *writable(QByteArray &bytes)
{
    return reinterpret_cast<unsigned char *>(bytes.data());
}

const unsigned char *readable(const QByteArray &bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.constData());
}

} // namespace

SoftSecurityKey::SoftSecurityKey(QByteArray pageOrigin, QByteArray pageHost, Algorithm algorithm)
    : origin(std::move(pageOrigin)), host(std::move(pageHost)), id(QUuid::createUuid().toRfc4122()),
      m_key(algorithm == Algorithm::Rsa ? EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", rsaBits)
                                        : EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"),
            EVP_PKEY_free)
{
    if (!m_key)
        qFatal("no key");
}

QByteArray SoftSecurityKey::clientData(const QByteArray &type, const QByteArray &challenge) const
{
    return R"({"type":"webauthn.)" + type + R"(","challenge":")" + challenge + R"(","origin":")" +
           origin + R"(","crossOrigin":false})";
}

QByteArray SoftSecurityKey::authenticatorData(unsigned moreFlags) const
{
    const unsigned flags = moreFlags | (isTouched ? 1U : 0U);
    QByteArray count(sizeof signatureCount, '\0');
    qToBigEndian(signatureCount, count.data());
    return QCryptographicHash::hash(host, QCryptographicHash::Sha256) + static_cast<char>(flags) +
           count;
}

QByteArray SoftSecurityKey::publicKey() const
{
    if (EVP_PKEY_is_a(m_key.get(), "RSA")) {
        BIGNUM *modulus = nullptr;
        if (EVP_PKEY_get_bn_param(m_key.get(), OSSL_PKEY_PARAM_RSA_N, &modulus) != 1)
            qFatal("no public key");
        QByteArray bytes(rsaBits / 8, '\0');
        BN_bn2bin(modulus, writable(bytes));
        BN_free(modulus);
        // RFC 8230, section 4. The exponent is 65537.
        return QByteArray::fromHex("a401030339010020590100") + bytes +
               QByteArray::fromHex("2143010001");
    }
    QByteArray point(1 + 2 * coordinateSize, '\0');
    std::size_t size = 0;
    if (EVP_PKEY_get_octet_string_param(m_key.get(), OSSL_PKEY_PARAM_PUB_KEY, writable(point),
                                        static_cast<std::size_t>(point.size()), &size) != 1)
        qFatal("no public key");
    // RFC 9053, section 7.1.1.
    return QByteArray::fromHex("a5010203262001215820") + point.sliced(1, coordinateSize) +
           QByteArray::fromHex("225820") + point.sliced(1 + coordinateSize);
}

QByteArray SoftSecurityKey::added(const QByteArray &challenge) const
{
    constexpr unsigned hasNewKey = 0x40;
    // The key is behind the model of the device and the id.
    const QByteArray made = authenticatorData(hasNewKey) + QByteArray(16, '\0') +
                            static_cast<char>(id.size() / 256) +
                            static_cast<char>(id.size() % 256) + id + publicKey();
    return '{' + member("client_data", clientData("create", challenge)) + ',' +
           member("authenticator_data", made) + '}';
}

QByteArray SoftSecurityKey::signedFor(const QByteArray &challenge) const
{
    const QByteArray data = clientData("get", challenge);
    const QByteArray authData = authenticatorData(0);
    const QByteArray text = authData + QCryptographicHash::hash(data, QCryptographicHash::Sha256);
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                          EVP_MD_CTX_free);
    QByteArray signature(EVP_PKEY_get_size(m_key.get()), '\0');
    auto size = static_cast<std::size_t>(signature.size());
    if (EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, m_key.get()) != 1 ||
        EVP_DigestSign(context.get(), writable(signature), &size, readable(text),
                       static_cast<std::size_t>(text.size())) != 1)
        qFatal("no signature");
    return '{' + member("key_id", id) + ',' + member("client_data", data) + ',' +
           member("authenticator_data", authData) + ',' +
           member("signature", signature.first(static_cast<qsizetype>(size))) + '}';
}

} // namespace sb::test
