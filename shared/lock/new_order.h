// Makes the order for what a person has typed, and seals its values.
#pragma once

#include "shared/client/request_api.h"
#include "shared/crypto/random_source.h"
#include "shared/lock/order_rules.h"
#include "shared/lock/own_locks.h"

namespace sb::lock {

/// What a person asks for, besides the draft. With nothing set, that is a read of all keys.
struct OrderOptions
{
    /// For a patch.
    const std::vector<client::PatchValue> *values = nullptr;
    /// For a read.
    QStringList keys = {};
    /// For an undo: the ID of the order. The draft has the ID of its request in `undoesId`.
    QString undo = {};
};

struct NewOrder
{
    Order order = {};
    /// Opens read values and the receipt. keepOrder() stores it.
    core::SecretBytes down = {};
    /// Lacks only the signature.
    client::SignedDraft draft = {};
};

/// Returns the name that the lock file has for the person's own key. The error has the line that
/// the file lacks.
[[nodiscard]] core::Result<QString> ownNameIn(const LockFile &file, const SshKey &ownKey);

/// Checks that a signature with this key would count, before a person is asked for it.
[[nodiscard]] core::Result<void> checkMaySign(const KnownOrder &known, const SshKey &ownKey,
                                              Role role, core::Timestamp now);

/// Takes everything except the secret from `draft`. Rejects anything that an order can't express,
/// and values that the store can't accept, because the server can't check them.
[[nodiscard]] core::Result<NewOrder> makeOrder(const LockedSecret &locked, const SshKey &ownKey,
                                               const client::RequestDraft &draft,
                                               const OrderOptions &options, core::Timestamp now,
                                               crypto::RandomSource &random);

} // namespace sb::lock
