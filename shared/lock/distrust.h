// Decides how far a person's machine trusts the server's description of a request. `sbctl` and the
// console only prompt, display and send. `unverified` is what the server claims about the request,
// and nobody has checked it. `kept` is the order that this machine has stored under the request's
// ID.
#pragma once

#include "shared/lock/kept_orders.h"
#include "shared/lock/own_locks.h"

#include <optional>

namespace sb::lock {

/// For the ID that the server has given to a new request. `sent` is its order, if it has one. The
/// values or the receipt of a kept order must not pass for those of another request.
[[nodiscard]] core::Result<void> checkNewId(const std::optional<KeptOrder> &kept,
                                            const std::optional<Order> &sent);

/// After a success, the values open with `kept`, or are plain without it. Returns NotFound if the
/// kept order is a change, and WrapConsumed if its values were revealed.
[[nodiscard]] core::Result<void> checkMayReveal(const OwnLocks &locks,
                                                const std::optional<KeptOrder> &kept,
                                                const api::AccessRequest &unverified);

/// Returns the request to correct or to repeat. For a locked secret, the result takes from the
/// server only the fields that orders don't contain. Only the machine that has the order can
/// correct such a request.
[[nodiscard]] core::Result<api::AccessRequest>
requestAsOrdered(const OwnLocks &locks, const std::optional<KeptOrder> &kept,
                 const api::AccessRequest &unverified);

/// Returns nullopt for a change that needs no order. The person must see any order but a kept one
/// before they sign its undo.
[[nodiscard]] core::Result<std::optional<Order>> orderToUndo(const OwnLocks &locks,
                                                             const std::optional<KeptOrder> &kept,
                                                             const api::AccessRequest &unverified);

} // namespace sb::lock
