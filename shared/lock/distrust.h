// Decides how far a user's machine trusts the server's description of a request. `sbctl` and the
// console leave these decisions to this file, and only prompt, display and send. In all functions,
// `unverified` is what the server claims about the request, and `kept` is the order that this
// machine has stored under the request's ID.
#pragma once

#include "shared/lock/kept_orders.h"
#include "shared/lock/own_locks.h"

#include <optional>

namespace sb::lock {

/// Checks that the ID the server assigned to a new request isn't already used by a different kept
/// order. Otherwise, one request's values or receipt could pass for another's. `sent` is the new
/// request's order, if it has one.
[[nodiscard]] core::Result<void> checkNewId(const std::optional<KeptOrder> &kept,
                                            const std::optional<Order> &sent);

/// Checks that the values may be revealed. If so, the caller decrypts them with the key in `kept`.
/// Without a kept order, they arrive as plaintext. Fails with NotFound if the kept order is a
/// change, and with WrapConsumed if its values were already revealed.
[[nodiscard]] core::Result<void> checkMayReveal(const OwnLocks &locks,
                                                const std::optional<KeptOrder> &kept,
                                                const api::AccessRequest &unverified);

/// Returns the request to use for a correction or a repeat. For a locked secret, it's rebuilt from
/// the order, and only the fields that orders don't contain come from the server. Only the machine
/// that has the order can correct such a request.
[[nodiscard]] core::Result<api::AccessRequest>
requestAsOrdered(const OwnLocks &locks, const std::optional<KeptOrder> &kept,
                 const api::AccessRequest &unverified);

/// Returns the order of the change to undo, or nullopt if the change needs no order. If the result
/// isn't the kept order, the caller must show it to the user before they sign the undo.
[[nodiscard]] core::Result<std::optional<Order>> orderToUndo(const OwnLocks &locks,
                                                             const std::optional<KeptOrder> &kept,
                                                             const api::AccessRequest &unverified);

/// Returns whether the request has plain values to show. A locked secret never does, whatever the
/// server claims, because made-up values could talk someone into signing an order. This reads the
/// machine's lock files and kept orders, and returns false if that fails.
[[nodiscard]] bool showsValues(const api::AccessRequest &unverified);

} // namespace sb::lock
