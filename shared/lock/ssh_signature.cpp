#include "shared/lock/ssh_signature.h"

#include "shared/core/base64_text.h"
#include "shared/crypto/sha256.h"

#include <initializer_list>
#include <optional>
#include <sodium.h>
#include <stdexcept>

#include <QStringList>
#include <QtEndian>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QByteArray plainKeyType = "ssh-ed25519"_ba;
const QByteArray hardwareKeyType = "sk-ssh-ed25519@openssh.com"_ba;
const QByteArray sshPreamble = "SSHSIG"_ba;
const QByteArray sshVersion = "\0\0\0\1"_ba;
const QByteArray sshHashName = "sha512"_ba;
const QString armourBegin = u"-----BEGIN SSH SIGNATURE-----"_s;
const QString armourEnd = u"-----END SSH SIGNATURE-----"_s;
constexpr qsizetype sshLengthBytes = 4;

/// Reads the wire format of RFC 4251. After an error, every further read returns an empty array.
class SshReader
{
public:
    explicit SshReader(QByteArray bytes) : m_rest(std::move(bytes)) {}

    QByteArray take(qint64 size)
    {
        m_isBroken = m_isBroken || size > m_rest.size();
        if (m_isBroken)
            return {};
        QByteArray part = m_rest.first(size);
        m_rest.remove(0, size);
        return part;
    }

    QByteArray string()
    {
        const QByteArray size = take(sshLengthBytes);
        return m_isBroken ? QByteArray() : take(qFromBigEndian<quint32>(size.constData()));
    }

    /// True if all bytes were consumed, and no read went past the end.
    [[nodiscard]] bool isDone() const { return !m_isBroken && m_rest.isEmpty(); }

private:
    QByteArray m_rest;
    bool m_isBroken = false;
};

QByteArray sshStrings(std::initializer_list<QByteArray> parts)
{
    QByteArray bytes;
    for (const QByteArray &part : parts) {
        QByteArray size(sshLengthBytes, '\0');
        qToBigEndian(static_cast<quint32>(part.size()), size.data());
        bytes += size + part;
    }
    return bytes;
}

const unsigned char *unsignedOf(QByteArrayView bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.data());
}

unsigned char *writableOf(QByteArray &bytes)
{
    return reinterpret_cast<unsigned char *>(bytes.data());
}

void startSodium()
{
    if (sodium_init() < 0)
        throw std::runtime_error("libsodium cannot be initialised");
}

/// Decodes base64. Returns an empty array for invalid input.
QByteArray sshBytesOf(const QString &base64)
{
    const auto bytes = core::bytesFromBase64(base64.toStdString());
    return bytes ? viewOf(*bytes).toByteArray() : QByteArray();
}

QByteArray typeOf(const SshKey &key)
{
    return key.application.isEmpty() ? plainKeyType : hardwareKeyType;
}

QByteArray blobOf(const SshKey &key)
{
    return key.application.isEmpty() ? sshStrings({plainKeyType, key.point})
                                     : sshStrings({hardwareKeyType, key.point, key.application});
}

std::optional<SshKey> keyInBlob(const QByteArray &blob)
{
    SshReader reader(blob);
    const bool isHardware = reader.string() == hardwareKeyType;
    SshKey key{.point = reader.string()};
    if (isHardware)
        key.application = reader.string();
    const bool isValid = key.point.size() == crypto_sign_PUBLICKEYBYTES && blobOf(key) == blob;
    return isValid ? std::optional(key) : std::nullopt;
}

QByteArray signedDataOf(const QByteArray &nameSpace, QByteArrayView message)
{
    QByteArray hash(crypto_hash_sha512_BYTES, '\0');
    crypto_hash_sha512(writableOf(hash), unsignedOf(message),
                       static_cast<std::size_t>(message.size()));
    return sshPreamble + sshStrings({nameSpace, {}, sshHashName, hash});
}

/// Strips the armor and decodes the contents. Returns an empty array if the armor is missing.
QByteArray withoutArmour(const QString &armoured)
{
    constexpr qsizetype maxLength = 4096;
    const QString text = armoured.trimmed();
    if (text.size() > maxLength || text.size() < armourBegin.size() + armourEnd.size() ||
        !text.startsWith(armourBegin) || !text.endsWith(armourEnd))
        return {};
    return sshBytesOf(
        text.sliced(armourBegin.size()).chopped(armourEnd.size()).remove(u'\r').remove(u'\n'));
}

/// Returns the secret key in libsodium's format, and stores the public key in `key`.
core::SecretBytes expandSigningKey(const core::SecretBytes &signingKey, SshKey &key)
{
    startSodium();
    if (signingKey.size() != signingKeyBytes)
        throw std::invalid_argument("A signing key must have 32 bytes");
    core::SecretBytes secret(crypto_sign_SECRETKEYBYTES);
    key.point.resize(crypto_sign_PUBLICKEYBYTES);
    crypto_sign_seed_keypair(writableOf(key.point), secret.data(), signingKey.data());
    return secret;
}

} // namespace

Result<SshKey> sshKeyFrom(const QString &line)
{
    const QStringList words = line.simplified().split(u' ');
    const auto key = keyInBlob(sshBytesOf(words.value(1)));
    if (!key || words.front().toUtf8() != typeOf(*key))
        return failure(
            ErrorCode::InvalidValue,
            u"must be a complete public key of type ssh-ed25519 or sk-ssh-ed25519@openssh.com"_s);
    return *key;
}

QString toText(const SshKey &key)
{
    return QString::fromLatin1(typeOf(key) + ' ' + core::toBase64(blobOf(key)));
}

Result<SshSigner> verifySshSignature(const QString &armoured, QByteArrayView message)
{
    constexpr qsizetype counterBytes = 4;
    constexpr char touchFlag = 0x01;
    SshReader outer(withoutArmour(armoured));
    const QByteArray head = outer.take(sshPreamble.size() + sshVersion.size());
    const auto key = keyInBlob(outer.string());
    const QByteArray nameSpace = outer.string();
    const QByteArray reserved = outer.string();
    const QByteArray hashName = outer.string();
    SshReader inner(outer.string());
    const QByteArray type = inner.string();
    const QByteArray signature = inner.string();
    const bool isHardware = type == hardwareKeyType;
    const QByteArray flagsAndCounter = inner.take(isHardware ? 1 + counterBytes : 0);
    if (!outer.isDone() || !inner.isDone() || head != sshPreamble + sshVersion || !key ||
        !reserved.isEmpty() || hashName != sshHashName || type != typeOf(*key) ||
        signature.size() != crypto_sign_BYTES)
        return failure(
            ErrorCode::InvalidValue,
            u"The signature is not an SSH signature that uses an Ed25519 key and sha512."_s);
    if (isHardware && (flagsAndCounter.front() & touchFlag) == 0)
        return failure(ErrorCode::InvalidValue, u"The security key was not touched."_s);
    QByteArray data = signedDataOf(nameSpace, message);
    if (isHardware)
        data = crypto::sha256(key->application) + flagsAndCounter + crypto::sha256(data);
    startSodium();
    if (crypto_sign_verify_detached(unsignedOf(signature), unsignedOf(data),
                                    static_cast<std::size_t>(data.size()),
                                    unsignedOf(key->point)) != 0)
        return failure(ErrorCode::InvalidValue, u"The signature does not match this order."_s);
    return SshSigner{.key = *key, .nameSpace = QString::fromLatin1(nameSpace)};
}

SshKey publicKeyOf(const core::SecretBytes &signingKey)
{
    SshKey key;
    expandSigningKey(signingKey, key);
    return key;
}

QString makeSshSignature(const core::SecretBytes &signingKey, const QString &nameSpace,
                         QByteArrayView message)
{
    constexpr qsizetype lineLength = 70;
    SshKey key;
    const core::SecretBytes secret = expandSigningKey(signingKey, key);
    const QByteArray data = signedDataOf(nameSpace.toLatin1(), message);
    QByteArray signature(crypto_sign_BYTES, '\0');
    crypto_sign_detached(writableOf(signature), nullptr, unsignedOf(data),
                         static_cast<std::size_t>(data.size()), secret.data());
    const QString text = QString::fromLatin1(
        core::toBase64(QByteArray(sshPreamble + sshVersion +
                                  sshStrings({blobOf(key),
                                              nameSpace.toLatin1(),
                                              {},
                                              sshHashName,
                                              sshStrings({plainKeyType, signature})}))));
    QString armoured = armourBegin + u'\n';
    for (qsizetype at = 0; at < text.size(); at += lineLength)
        armoured += text.mid(at, lineLength) + u'\n';
    return armoured + armourEnd + u'\n';
}

} // namespace sb::lock
