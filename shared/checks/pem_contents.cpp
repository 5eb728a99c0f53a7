#include "shared/checks/pem_contents.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <ctime>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <optional>

#include <QScopeGuard>

namespace sb::checks {

namespace {

using Der = std::span<const unsigned char>;

enum class Outcome { Read, Unreadable, Skipped };

constexpr std::size_t maxBlocks = 256;
constexpr std::size_t maxKeys = 4;
constexpr std::size_t maxDerBytes = 16 * 1024;

/// Decoding these takes at most one multiplication on a named curve, and RSA takes no arithmetic.
/// DSA and DH are missing because their decoders exponentiate with numbers that the input chooses.
bool isCheapAlgorithm(const ASN1_OBJECT *algorithm)
{
    constexpr std::array cheap{NID_rsaEncryption, NID_rsassaPss, NID_X9_62_id_ecPublicKey,
                               NID_ED25519, NID_ED448};
    return std::ranges::contains(cheap, OBJ_obj2nid(algorithm));
}

/// Looks for the OID of a field type (RFC 3279), which only occurs in explicit curve parameters.
/// Decoding a point on such a curve takes a square root modulo a number that the input chooses.
bool definesOwnCurve(Der der)
{
    const std::string_view bytes(reinterpret_cast<const char *>(der.data()), der.size());
    return bytes.contains("\x2a\x86\x48\xce\x3d\x01\x01") ||
           bytes.contains("\x2a\x86\x48\xce\x3d\x01\x02");
}

template <typename Object>
std::unique_ptr<Object, void (*)(Object *)>
decoded(Der der, Object *(*decode)(Object **, const unsigned char **, long),
        void (*release)(Object *))
{
    const unsigned char *bytes = der.data();
    return {decode(nullptr, &bytes, static_cast<long>(der.size())), release};
}

std::optional<core::Timestamp> timestampOf(const ASN1_TIME *time)
{
    std::tm parts{};
    // Reject the year 0, because a Timestamp in that year can't be formatted.
    if (ASN1_TIME_to_tm(time, &parts) != 1 || parts.tm_year + 1900 < 1)
        return std::nullopt;
    const std::chrono::sys_days day =
        std::chrono::year(parts.tm_year + 1900) / (parts.tm_mon + 1) / parts.tm_mday;
    const std::chrono::seconds sinceEpoch =
        day.time_since_epoch() + std::chrono::hours(parts.tm_hour) +
        std::chrono::minutes(parts.tm_min) + std::chrono::seconds(parts.tm_sec);
    return core::Timestamp::fromSeconds(sinceEpoch.count());
}

Outcome readCertificate(Der der, PemContents &contents)
{
    if (der.size() > maxDerBytes || definesOwnCurve(der))
        return Outcome::Skipped;
    auto x509 = decoded(der, d2i_X509, X509_free);
    if (!x509)
        return Outcome::Unreadable;
    const auto notBefore = timestampOf(X509_get0_notBefore(x509.get()));
    const auto notAfter = timestampOf(X509_get0_notAfter(x509.get()));
    ASN1_OBJECT *algorithm = nullptr;
    X509_PUBKEY_get0_param(&algorithm, nullptr, nullptr, nullptr, X509_get_X509_PUBKEY(x509.get()));
    // Tolerate other algorithms, which the value's consumer may support even if we don't.
    if (!notBefore || !notAfter || (isCheapAlgorithm(algorithm) && !X509_get0_pubkey(x509.get())))
        return Outcome::Unreadable;
    const bool isCa = X509_check_ca(x509.get()) != 0;
    const bool namesHosts = X509_get_ext_by_NID(x509.get(), NID_subject_alt_name, -1) >= 0;
    contents.certificates.push_back({.x509 = std::move(x509),
                                     .notBefore = *notBefore,
                                     .notAfter = *notAfter,
                                     .isCa = isCa,
                                     .isLeaf = !isCa || namesHosts});
    return Outcome::Read;
}

Outcome readPkcs8Key(const PKCS8_PRIV_KEY_INFO &info, PrivateKey &key)
{
    const ASN1_OBJECT *algorithm = nullptr;
    const unsigned char *inner = nullptr;
    int size = 0;
    if (PKCS8_pkey_get0(&algorithm, &inner, &size, nullptr, &info) != 1)
        return Outcome::Unreadable;
    // Search the inner key again, because BER can split it into pieces.
    if (!isCheapAlgorithm(algorithm) || definesOwnCurve({inner, static_cast<std::size_t>(size)}))
        return Outcome::Skipped;
    key.reset(EVP_PKCS82PKEY(&info));
    return key ? Outcome::Read : Outcome::Unreadable;
}

Outcome readPlainKey(std::string_view label, Der der, PrivateKey &key)
{
    if (der.size() > maxDerBytes || definesOwnCurve(der))
        return Outcome::Skipped;
    // Try PKCS #8 whatever the label says. Otherwise d2i_PrivateKey() would, for any algorithm.
    if (const auto info = decoded(der, d2i_PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free))
        return readPkcs8Key(*info, key);
    if (label == PEM_STRING_PKCS8INF)
        return Outcome::Unreadable;
    if (label != PEM_STRING_RSA && label != PEM_STRING_ECPRIVATEKEY)
        return Outcome::Skipped;
    const unsigned char *bytes = der.data();
    key.reset(d2i_PrivateKey(label == PEM_STRING_RSA ? EVP_PKEY_RSA : EVP_PKEY_EC, nullptr, &bytes,
                             static_cast<long>(der.size())));
    return key ? Outcome::Read : Outcome::Unreadable;
}

Outcome readKey(std::string_view label, Der der, bool isEncrypted, PemContents &contents)
{
    PrivateKey &key = contents.keys.emplace_back(nullptr, EVP_PKEY_free);
    if (isEncrypted)
        return Outcome::Read;
    if (label == PEM_STRING_PKCS8)
        return decoded(der, d2i_X509_SIG, X509_SIG_free) ? Outcome::Read : Outcome::Unreadable;
    return contents.keys.size() > maxKeys ? Outcome::Skipped : readPlainKey(label, der, key);
}

Outcome readBlock(std::string_view block, PemContents &contents)
{
    const std::unique_ptr<BIO, decltype(&BIO_free)> source(
        BIO_new_mem_buf(block.data(), static_cast<int>(block.size())), BIO_free);
    char *name = nullptr;
    char *header = nullptr;
    unsigned char *data = nullptr;
    long size = 0;
    // Like PEM_read_bio(), but wipes its buffers.
    if (!source || PEM_read_bio_ex(source.get(), &name, &header, &data, &size,
                                   PEM_FLAG_SECURE | PEM_FLAG_EAY_COMPATIBLE) != 1)
        return Outcome::Unreadable;
    const Der der(data, static_cast<std::size_t>(size));
    const std::string_view label(name);
    const auto release = qScopeGuard([&, headerSize = std::string_view(header).size()] {
        OPENSSL_secure_free(name);
        // After a stray blank line, the header holds a part of the key.
        OPENSSL_secure_clear_free(header, headerSize);
        OPENSSL_secure_clear_free(data, der.size());
    });
    EVP_CIPHER_INFO encryption{};
    if (PEM_get_EVP_CIPHER_INFO(header, &encryption) != 1)
        return Outcome::Unreadable;
    if (label == PEM_STRING_X509 || label == PEM_STRING_X509_OLD ||
        label == PEM_STRING_X509_TRUSTED)
        return encryption.cipher ? Outcome::Unreadable : readCertificate(der, contents);
    constexpr auto keyLabels =
        std::to_array<std::string_view>({PEM_STRING_PKCS8INF, PEM_STRING_PKCS8, PEM_STRING_RSA,
                                         PEM_STRING_DSA, PEM_STRING_ECPRIVATEKEY});
    if (std::ranges::contains(keyLabels, label))
        return readKey(label, der, encryption.cipher != nullptr, contents);
    return Outcome::Read;
}

} // namespace

bool PemContents::hasCertificateFor(const PrivateKey &key) const
{
    const auto clearErrors = qScopeGuard(ERR_clear_error);
    return std::ranges::any_of(certificates, [&](const PemCertificate &certificate) {
        return X509_check_private_key(certificate.x509.get(), key.get()) == 1;
    });
}

PemContents readPemBlocks(std::span<const std::string_view> blocks)
{
    // Errors left in the thread's queue would be blamed on its next TLS call.
    const auto clearErrors = qScopeGuard(ERR_clear_error);
    PemContents contents{.hasSkippedBlock = blocks.size() > maxBlocks};
    for (const std::string_view block : blocks.first(std::min(blocks.size(), maxBlocks))) {
        const Outcome outcome = readBlock(block, contents);
        contents.hasUnreadableBlock |= outcome == Outcome::Unreadable;
        contents.hasSkippedBlock |= outcome == Outcome::Skipped;
    }
    return contents;
}

} // namespace sb::checks
