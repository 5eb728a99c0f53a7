// The user's key for signing orders. Only ssh-keygen ever reads the private key.
#pragma once

#include "shared/lock/order_rules.h"

namespace sb::cli {

/// Creates the key, but never replaces an existing one. At a terminal, ssh-keygen asks for a
/// passphrase.
[[nodiscard]] core::Result<void> createSigningKey(bool isHardware);

[[nodiscard]] QString signingKeyPath();

/// Returns the public key. Also fails if ssh-keygen is missing, so that users find out before they
/// type a value.
[[nodiscard]] core::Result<lock::SshKey> ownSigningKey();

/// Signs the order and verifies the signature. ssh-keygen may ask for the passphrase or a touch of
/// the security key. At a terminal, the user can retry after a failure.
[[nodiscard]] core::Result<QString> signOrder(const lock::Order &order, lock::Role role);

} // namespace sb::cli
