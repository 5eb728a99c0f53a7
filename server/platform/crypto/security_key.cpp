#include "server/platform/crypto/security_key.h"

#include "shared/crypto/sha256.h"

#include <fido.h>
#include <fido/es256.h>
#include <fido/rs256.h>
#include <memory>
#include <new>

#include <QCborStreamReader>
#include <QtEndian>

namespace sb::crypto {

namespace {

/// Frees an object of libfido2.
template <auto free> struct FidoDeleter
{
    template <typename T> void operator()(T *object) const { free(&object); }
};

using FidoCredential = std::unique_ptr<fido_cred_t, FidoDeleter<fido_cred_free>>;
using FidoAssertion = std::unique_ptr<fido_assert_t, FidoDeleter<fido_assert_free>>;
using EllipticKey = std::unique_ptr<es256_pk_t, FidoDeleter<es256_pk_free>>;
using RsaKey = std::unique_ptr<rs256_pk_t, FidoDeleter<rs256_pk_free>>;

constexpr qsizetype ellipticKeySize = 64;

/// Positions in authenticator data (WebAuthn level 2).
constexpr qsizetype flagsOffset = 32;
constexpr qsizetype endOfSignatureCount = 37;
constexpr qsizetype keyIdLengthOffset = 53;
constexpr qsizetype keyIdOffset = 55;

template <typename Owner> Owner made(typename Owner::pointer object)
{
    if (!object)
        throw std::bad_alloc();
    return Owner(object);
}

const unsigned char *startOf(const QByteArray &bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.constData());
}

std::size_t sizeOf(const QByteArray &bytes)
{
    return static_cast<std::size_t>(bytes.size());
}

QByteArray copied(const unsigned char *start, std::size_t size)
{
    return {reinterpret_cast<const char *>(start), static_cast<qsizetype>(size)};
}

/// Checks the host and the user-present flag. libfido2 only checks them together with the
/// manufacturer's attestation certificate, which we don't request.
bool isUserPresentFor(const QByteArray &host, const QByteArray &authenticatorData)
{
    constexpr unsigned userPresent = 1;
    const QByteArray hostHash = sha256(host);
    return authenticatorData.size() > hostHash.size() && authenticatorData.startsWith(hostHash) &&
           (static_cast<unsigned char>(authenticatorData.at(hostHash.size())) & userPresent) != 0;
}

/// Returns the position after the CBOR map at `start`, or std::nullopt if the map is incomplete.
/// Only pass complete maps to libfido2, because it uses libcbor, which allocates memory for as many
/// items as a list claims to have.
std::optional<qsizetype> endOfCborMap(const QByteArray &bytes, qsizetype start)
{
    constexpr int maxDepth = 8;
    QCborStreamReader reader(bytes.mid(start));
    if (!reader.isMap() || !reader.next(maxDepth))
        return std::nullopt;
    return start + reader.currentOffset();
}

/// Returns whether the extensions at `start` are complete, or the flags indicate that there are
/// none.
bool hasWholeExtensions(const QByteArray &authenticatorData, qsizetype start)
{
    constexpr unsigned hasExtensions = 0x80;
    return authenticatorData.size() >= start &&
           ((static_cast<unsigned char>(authenticatorData.at(flagsOffset)) & hasExtensions) == 0 ||
            endOfCborMap(authenticatorData, start));
}

bool hasWholeKeyAndExtensions(const QByteArray &authenticatorData)
{
    if (authenticatorData.size() < keyIdOffset)
        return false;
    const auto idLength = qFromBigEndian<quint16>(authenticatorData.data() + keyIdLengthOffset);
    const auto end = endOfCborMap(authenticatorData, keyIdOffset + idLength);
    return end && hasWholeExtensions(authenticatorData, *end);
}

/// Returns the key in the data, or std::nullopt if it doesn't use `algorithm`.
std::optional<SecurityKey> keyIn(const QByteArray &authenticatorData, int algorithm)
{
    // The limit of WebAuthn level 2.
    constexpr std::size_t maxIdLength = 1023;
    const auto read = made<FidoCredential>(fido_cred_new());
    if (fido_cred_set_type(read.get(), algorithm) != FIDO_OK ||
        fido_cred_set_authdata_raw(read.get(), startOf(authenticatorData),
                                   sizeOf(authenticatorData)) != FIDO_OK ||
        fido_cred_id_len(read.get()) > maxIdLength)
        return std::nullopt;
    return SecurityKey{
        .id = copied(fido_cred_id_ptr(read.get()), fido_cred_id_len(read.get())),
        .publicKey = copied(fido_cred_pubkey_ptr(read.get()), fido_cred_pubkey_len(read.get()))};
}

bool isSignedWith(const QByteArray &publicKey, const fido_assert_t *assertion)
{
    if (publicKey.size() == ellipticKeySize) {
        const auto key = made<EllipticKey>(es256_pk_new());
        return es256_pk_from_ptr(key.get(), publicKey.constData(), sizeOf(publicKey)) == FIDO_OK &&
               fido_assert_verify(assertion, 0, COSE_ES256, key.get()) == FIDO_OK;
    }
    const auto key = made<RsaKey>(rs256_pk_new());
    return rs256_pk_from_ptr(key.get(), publicKey.constData(), sizeOf(publicKey)) == FIDO_OK &&
           fido_assert_verify(assertion, 0, COSE_RS256, key.get()) == FIDO_OK;
}

} // namespace

std::optional<SecurityKey> newSecurityKeyFrom(const QByteArray &authenticatorData,
                                              const QByteArray &host)
{
    if (!isUserPresentFor(host, authenticatorData) || !hasWholeKeyAndExtensions(authenticatorData))
        return std::nullopt;
    auto key = keyIn(authenticatorData, COSE_ES256);
    return key ? key : keyIn(authenticatorData, COSE_RS256);
}

std::optional<std::int64_t> signatureCountOf(const QByteArray &publicKey,
                                             const KeySignature &signature, const QByteArray &host)
{
    const auto read = made<FidoAssertion>(fido_assert_new());
    const QByteArray hash = sha256(signature.clientData);
    const bool isRight =
        hasWholeExtensions(signature.authenticatorData, endOfSignatureCount) &&
        fido_assert_set_clientdata_hash(read.get(), startOf(hash), sizeOf(hash)) == FIDO_OK &&
        fido_assert_set_rp(read.get(), host.constData()) == FIDO_OK &&
        fido_assert_set_up(read.get(), FIDO_OPT_TRUE) == FIDO_OK &&
        fido_assert_set_count(read.get(), 1) == FIDO_OK &&
        fido_assert_set_authdata_raw(read.get(), 0, startOf(signature.authenticatorData),
                                     sizeOf(signature.authenticatorData)) == FIDO_OK &&
        fido_assert_set_sig(read.get(), 0, startOf(signature.signature),
                            sizeOf(signature.signature)) == FIDO_OK &&
        isSignedWith(publicKey, read.get());
    return isRight ? std::optional<std::int64_t>(fido_assert_sigcount(read.get(), 0))
                   : std::nullopt;
}

} // namespace sb::crypto
