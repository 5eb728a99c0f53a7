// The key with which this console signs orders. Its private part is only ever in the keychain.
#pragma once

#include "shared/lock/ssh_signature.h"

#include <functional>
#include <optional>

#include <QObject>

namespace sb::console {

/// Does not ask the keychain. Returns nullopt until a key has been made.
[[nodiscard]] core::Result<std::optional<lock::SshKey>> findOwnKey();
/// The same, but the lack of a key is an error that says what to do.
[[nodiscard]] core::Result<lock::SshKey> ownKey();

using SigningKeyCallback = std::function<void(const core::Result<core::SecretBytes> &)>;

/// Both may call back at once, and never do after `context` is destroyed.
void readSigningKey(QObject *context, const SigningKeyCallback &done);
void readOrMakeSigningKey(QObject *context, const SigningKeyCallback &done);

} // namespace sb::console
