// The key with which this console signs orders. The private key is stored only in the keychain.
#pragma once

#include "shared/lock/ssh_signature.h"

#include <functional>
#include <optional>

#include <QObject>

namespace sb::console {

/// Returns the public key without accessing the keychain, or std::nullopt if no key has been
/// created yet.
[[nodiscard]] core::Result<std::optional<lock::SshKey>> findOwnKey();
/// Like findOwnKey(), but a missing key is an error that tells the user what to do.
[[nodiscard]] core::Result<lock::SshKey> ownKey();

using SigningKeyCallback = std::function<void(const core::Result<core::SecretBytes> &)>;

/// Both functions may call `done` synchronously, and never call it after `context` is destroyed.
void readSigningKey(QObject *context, const SigningKeyCallback &done);
void readOrMakeSigningKey(QObject *context, const SigningKeyCallback &done);

} // namespace sb::console
