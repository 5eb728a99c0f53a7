#include "server/platform/crypto/signed_text.h"

#include "shared/codec/json_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>
#include <cjose/cjose.h>
#include <memory>
#include <sodium.h>
#include <vector>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace sb::crypto {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

struct SignatureAlgorithm
{
    QLatin1StringView name;
    QLatin1StringView keyType;
    /// Empty for RSA.
    QLatin1StringView curve;
};

constexpr std::array acceptedAlgorithms{SignatureAlgorithm{"RS256"_L1, "RSA"_L1, {}},
                                        SignatureAlgorithm{"PS256"_L1, "RSA"_L1, {}},
                                        SignatureAlgorithm{"ES256"_L1, "EC"_L1, "P-256"_L1},
                                        SignatureAlgorithm{"EdDSA"_L1, "OKP"_L1, "Ed25519"_L1}};

using SignedPart = std::unique_ptr<cjose_jws_t, decltype(&cjose_jws_release)>;
using PublicKey = std::unique_ptr<cjose_jwk_t, decltype(&cjose_jwk_release)>;

core::Failure signatureFault(const QString &message, ErrorCode code = ErrorCode::InvalidValue)
{
    return failure(code, message);
}

std::optional<core::SecretBytes> decodedPart(QByteArrayView encoded)
{
    return core::bytesFromBase64Url({encoded.data(), static_cast<std::size_t>(encoded.size())});
}

Result<QJsonObject> jsonPart(QByteArrayView encoded)
{
    const auto bytes = decodedPart(encoded);
    if (!bytes)
        return signatureFault(u"The token is malformed."_s);
    const auto document = codec::JsonDocument::parseObject(core::viewOf(*bytes));
    if (!document)
        return signatureFault(u"The token is malformed."_s);
    return document->root().toQJson().toObject();
}

/// Returns null for `none`, for algorithms with a shared secret and for unknown ones.
const SignatureAlgorithm *algorithmOf(const QJsonObject &head)
{
    const QString name = head.value("alg"_L1).toString();
    const auto found = std::find_if(acceptedAlgorithms.begin(), acceptedAlgorithms.end(),
                                    [&](const auto &known) { return known.name == name; });
    return found == acceptedAlgorithms.end() ? nullptr : &*found;
}

bool isFor(const QJsonObject &key, const SignatureAlgorithm &algorithm)
{
    const auto fits = [&](QLatin1StringView member, QLatin1StringView wanted) {
        const QJsonValue value = key.value(member);
        return value.isUndefined() || value.toString() == wanted;
    };
    return key.value("kty"_L1).toString() == algorithm.keyType && fits("use"_L1, "sig"_L1) &&
           fits("alg"_L1, algorithm.name) &&
           (algorithm.curve.isEmpty() || key.value("crv"_L1).toString() == algorithm.curve);
}

/// Returns the keys that may have signed the token. If the header has no key ID, that's every key
/// that matches the algorithm.
std::vector<QJsonObject> candidatesIn(const QByteArray &keys, const QJsonObject &head,
                                      const SignatureAlgorithm &algorithm)
{
    const QJsonValue keyId = head.value("kid"_L1);
    std::vector<QJsonObject> found;
    const QJsonArray all = QJsonDocument::fromJson(keys).object().value("keys"_L1).toArray();
    for (const QJsonValue &each : all) {
        const QJsonObject key = each.toObject();
        if (isFor(key, algorithm) && (keyId.isUndefined() || key.value("kid"_L1) == keyId))
            found.push_back(key);
    }
    return found;
}

/// Returns null for a key that is incomplete or damaged.
PublicKey joseKeyFrom(const QJsonObject &key)
{
    // cjose aborts on a misplaced `=` in any member that it decodes, so we pass it only the public
    // members, without the padding that some providers add.
    static const QRegularExpression base64Url(uR"(\A([A-Za-z0-9_-]+)={0,2}\z)"_s);
    QJsonObject checked;
    for (const auto name : {"kty"_L1, "crv"_L1, "n"_L1, "e"_L1, "x"_L1, "y"_L1}) {
        if (const auto match = base64Url.match(key.value(name).toString()); match.hasMatch())
            checked.insert(name, match.captured(1));
    }
    const bool isComplete = key.value("kty"_L1) == "RSA"_L1
                                ? checked.contains("n"_L1) && checked.contains("e"_L1)
                                : checked.contains("x"_L1) && checked.contains("y"_L1);
    if (!isComplete)
        return {nullptr, cjose_jwk_release};
    const QByteArray json = QJsonDocument(checked).toJson(QJsonDocument::Compact);
    return {cjose_jwk_import(json.constData(), static_cast<std::size_t>(json.size()), nullptr),
            cjose_jwk_release};
}

bool isUsableFor(const QJsonObject &key, const SignatureAlgorithm &algorithm)
{
    if (!isFor(key, algorithm))
        return false;
    if (algorithm.name != "EdDSA"_L1)
        return joseKeyFrom(key) != nullptr;
    const auto point = core::bytesFromBase64Url(key.value("x"_L1).toString().toStdString());
    return point && point->size() == crypto_sign_ed25519_PUBLICKEYBYTES;
}

bool hasGoodJoseSignature(QByteArrayView text, const QJsonObject &key)
{
    const PublicKey imported = joseKeyFrom(key);
    const SignedPart part(
        cjose_jws_import(text.data(), static_cast<std::size_t>(text.size()), nullptr),
        cjose_jws_release);
    return imported && part && cjose_jws_verify(part.get(), imported.get(), nullptr);
}

/// Verifies with libsodium, because the cjose in Debian 12 and 13 doesn't support Ed25519 keys.
bool hasGoodEdSignature(QByteArrayView signedPart, QByteArrayView signature, const QJsonObject &key)
{
    const auto point = decodedPart(key.value("x"_L1).toString().toLatin1());
    const auto bytes = decodedPart(signature);
    return point && bytes && point->size() == crypto_sign_ed25519_PUBLICKEYBYTES &&
           bytes->size() == crypto_sign_ed25519_BYTES &&
           crypto_sign_ed25519_verify_detached(
               bytes->data(), reinterpret_cast<const unsigned char *>(signedPart.data()),
               static_cast<unsigned long long>(signedPart.size()), point->data()) == 0;
}

} // namespace

Result<QJsonObject> verifySigned(QByteArrayView text, const QByteArray &keys)
{
    const qsizetype headerEnd = text.indexOf('.');
    const qsizetype payloadEnd = text.lastIndexOf('.');
    const bool hasThreeParts =
        headerEnd > 0 && payloadEnd > headerEnd + 1 &&
        text.sliced(headerEnd + 1).indexOf('.') == payloadEnd - headerEnd - 1;
    if (!hasThreeParts)
        return signatureFault(u"The token is not signed. It may be encrypted, which this server "
                              "does not support."_s);
    const auto head = jsonPart(text.first(headerEnd));
    if (!head)
        return failure(head);
    // cjose aborts on a misplaced `=`, so all three parts must pass our decoder first.
    const auto content = unverifiedContent(text);
    const QByteArrayView signature = text.sliced(payloadEnd + 1);
    if (!content || !decodedPart(signature))
        return signatureFault(u"The token is malformed."_s);
    const SignatureAlgorithm *algorithm = algorithmOf(*head);
    if (!algorithm)
        return signatureFault(
            u"The token is signed with %1. Configure the provider to use RS256, PS256, ES256 or "
            u"EdDSA."_s.arg(core::quoted(head->value("alg"_L1).toString())));
    // `crit` lists extensions that we must understand (RFC 7515, section 4.1.11), and we support
    // none.
    if (head->contains("crit"_L1))
        return signatureFault(u"The token has an unknown critical header."_s);
    const auto candidates = candidatesIn(keys, *head, *algorithm);
    if (candidates.empty())
        return signatureFault(
            u"The provider's key set does not contain the key %1 for %2."_s.arg(
                core::quoted(head->value("kid"_L1).toString()), QString(algorithm->name)),
            ErrorCode::NotFound);
    const bool isEd = algorithm->name == "EdDSA"_L1;
    for (const QJsonObject &key : candidates) {
        if (isEd ? hasGoodEdSignature(text.first(payloadEnd), signature, key)
                 : hasGoodJoseSignature(text, key))
            return content;
    }
    return signatureFault(u"The token's signature is invalid."_s);
}

bool hasUsableKey(const QJsonObject &keys)
{
    const QJsonArray all = keys.value("keys"_L1).toArray();
    return std::any_of(all.begin(), all.end(), [](const QJsonValue &key) {
        return std::ranges::any_of(acceptedAlgorithms, [&](const SignatureAlgorithm &algorithm) {
            return isUsableFor(key.toObject(), algorithm);
        });
    });
}

Result<QJsonObject> unverifiedContent(QByteArrayView text)
{
    const qsizetype headerEnd = text.indexOf('.');
    const qsizetype payloadEnd = text.lastIndexOf('.');
    if (payloadEnd <= headerEnd)
        return signatureFault(u"The token is malformed."_s);
    return jsonPart(text.sliced(headerEnd + 1, payloadEnd - headerEnd - 1));
}

} // namespace sb::crypto
