// Public keys and signatures in the formats of OpenSSH (PROTOCOL.sshsig and PROTOCOL.u2f).
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QByteArray>
#include <QString>

namespace sb::lock {

/// A key of the type `ssh-ed25519` or `sk-ssh-ed25519@openssh.com`.
struct SshKey
{
    /// The Ed25519 key, 32 bytes.
    QByteArray point = {};
    /// Only hardware keys have one, such as `ssh:`.
    QByteArray application = {};

    bool operator==(const SshKey &) const = default;
};

/// Reads a line of a `.pub` file. A comment at its end does not count.
[[nodiscard]] core::Result<SshKey> sshKeyFrom(const QString &line);
/// Returns `ssh-ed25519 AAAA…`.
[[nodiscard]] QString toText(const SshKey &key);

/// Who has signed, and for which purpose.
struct SshSigner
{
    SshKey key = {};
    QString nameSpace = {};
};

/// Checks an armoured signature of `message` with the hash `sha512`. A hardware key must have been
/// touched. The caller decides whether the key and the namespace count.
[[nodiscard]] core::Result<SshSigner> verifySshSignature(const QString &armoured,
                                                         QByteArrayView message);

inline constexpr std::size_t signingKeyBytes = 32;

/// `signingKey` is the seed of an Ed25519 key. Both throw std::invalid_argument for another size.
[[nodiscard]] SshKey publicKeyOf(const core::SecretBytes &signingKey);
[[nodiscard]] QString makeSshSignature(const core::SecretBytes &signingKey,
                                       const QString &nameSpace, QByteArrayView message);

} // namespace sb::lock
