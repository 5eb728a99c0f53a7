// Creates the order for what a user entered, and seals its values.
#pragma once

#include "shared/client/request_api.h"
#include "shared/crypto/random_source.h"
#include "shared/lock/order_rules.h"
#include "shared/lock/own_locks.h"

namespace sb::lock {

/// What the user asks for in addition to the draft. If nothing is set, the order reads all keys.
struct OrderOptions
{
    /// For a patch.
    const std::vector<client::PatchValue> *values = nullptr;
    /// For a read.
    QStringList keys = {};
    /// For an undo: the ID of the order to undo. The ID of that order's request is in the draft's
    /// `undoesId`.
    QString undo = {};
};

struct NewOrder
{
    Order order = {};
    /// The key that opens read values and the receipt. Store it with keepOrder().
    core::SecretBytes down = {};
    /// The body to submit. Only the signature is still missing.
    client::SignedDraft draft = {};
};

/// Returns the name under which the lock file lists the user's own key. If it isn't listed, the
/// error includes the line to add.
[[nodiscard]] core::Result<QString> ownNameIn(const LockFile &file, const SshKey &ownKey);

/// Checks that a signature with this key would count. Call it before asking the user to sign.
[[nodiscard]] core::Result<void> checkMaySign(const KnownOrder &known, const SshKey &ownKey,
                                              Role role, core::Timestamp now);

/// Creates an order. The secret comes from `locked`, and everything else from `draft` and
/// `options`. Rejects anything that an order can't express. Also rejects values that the store
/// can't accept, because the server can't check sealed values.
[[nodiscard]] core::Result<NewOrder> makeOrder(const LockedSecret &locked, const SshKey &ownKey,
                                               const client::RequestDraft &draft,
                                               const OrderOptions &options, core::Timestamp now,
                                               crypto::RandomSource &random);

} // namespace sb::lock
