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
    /// The application string, such as `ssh:`. Only hardware keys have one.
    QByteArray application = {};

    bool operator==(const SshKey &) const = default;
};

/// Parses a line from a `.pub` file, ignoring any trailing comment.
[[nodiscard]] core::Result<SshKey> sshKeyFrom(const QString &line);
/// Returns `ssh-ed25519 AAAA…`.
[[nodiscard]] QString toText(const SshKey &key);

/// Who made a signature, and for what purpose.
struct SshSigner
{
    SshKey key = {};
    QString nameSpace = {};
};

/// Verifies an armored signature of `message` that uses the `sha512` hash. A hardware key must have
/// been touched. It's up to the caller to decide whether to accept the key and the namespace.
[[nodiscard]] core::Result<SshSigner> verifySshSignature(const QString &armoured,
                                                         QByteArrayView message);

inline constexpr std::size_t signingKeyBytes = 32;

/// `signingKey` is the seed of an Ed25519 key. This function and the next throw
/// std::invalid_argument if it has the wrong size.
[[nodiscard]] SshKey publicKeyOf(const core::SecretBytes &signingKey);
[[nodiscard]] QString makeSshSignature(const core::SecretBytes &signingKey,
                                       const QString &nameSpace, QByteArrayView message);

} // namespace sb::lock
